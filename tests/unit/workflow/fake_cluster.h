#pragma once

#include "core/workflow/runner.h"
#include "tests/support/fake_transport.h"
#include "tests/unit/run/plans.h"

#include <QTemporaryDir>

namespace howdah::test {

/// What the hosts of a FakeCluster report.
struct ClusterState {
    QString leader = QStringLiteral("pg1");
    QMap<QString, QString> states{}; ///< of the members that are not running or streaming
    bool patroniRuns = true;
    QStringList healthyEtcd{"pg1", "pg2", "pg3"};
    int timeline = 4;
    bool paused = false;
    QStringList backups{"20261122-020000F"}; ///< each ended ten hours ago
    QByteArray unloggedTable{};
    QStringList dead{}; ///< hosts that do not answer
    QByteArrayList oldCopies{};
};

/// Cluster "demo" on pg1, pg2 and pg3, behind a real ClusterSession. It answers the fact script and the host locks by itself. Every other
/// command goes to the host's FakeHost; a detached one arrives there as "detached UNIT". Logs go to a temporary folder.
class FakeCluster {
public:
    static constexpr auto storedSecret = "fake-stored-secret"; ///< the REST API password

    FakeCluster();
    ~FakeCluster();

    [[nodiscard]] FakeHost &host(const QString &name) const { return *hosts_.value(name); }
    /// Each host reports the next state at each query, and the last one from then on.
    void show(std::vector<ClusterState> states);
    /// An answer for ExpectedCommand that calls show().
    [[nodiscard]] std::function<Result<CommandOutput>(const Command &)> thenShow(std::vector<ClusterState> states,
                                                                                 CommandOutput output = {});
    [[nodiscard]] ClusterFacts factsOf(const ClusterState &state) const;

    /// Plans without locking the hosts, so that run() plans again.
    [[nodiscard]] Prepared prepare(Workflow &workflow, bool lock = false);
    [[nodiscard]] Outcome run(Workflow &workflow, const Prepared &reviewed, const QString &typed = {});
    [[nodiscard]] Outcome run(Workflow &workflow) { return run(workflow, prepare(workflow)); }

    /// "pg1: lock", "pg1: facts", "pg1: unlock", "pg1: " and a command, and whatever was passed to record().
    [[nodiscard]] QStringList trace() const;
    void record(const QString &entry);
    [[nodiscard]] ClusterSession &session();

    Project project;
    QString lockHolder; ///< a host that another run has locked
    RunOptions options;
    EventLog events;
    std::stop_source stopSource;

private:
    class Connection;

    [[nodiscard]] ClusterState stateOf(const QString &host, bool advance);
    [[nodiscard]] QByteArray factOutput(const QString &host, const ClusterState &state, const QByteArray &script) const;

    QTemporaryDir data_;
    const QByteArray previousData_ = qgetenv("XDG_DATA_HOME");
    QMap<QString, std::shared_ptr<FakeHost>> hosts_;
    mutable std::mutex mutex_;
    std::vector<ClusterState> states_{{}};
    QMap<QString, std::size_t> queries_;
    QStringList trace_;
    std::optional<ClusterSession> session_;
};

/// Runs a given plan, and records the runner's calls in the cluster's trace.
class FixedWorkflow final : public Workflow {
public:
    FixedWorkflow(FakeCluster &cluster, Plan plan) : steps(std::move(plan)), cluster_(cluster) {}

    [[nodiscard]] WorkflowInfo info(const Project &) const override { return kind; }
    [[nodiscard]] Result<Survey> survey(ClusterSession &session, const std::stop_token &stop) const override;
    [[nodiscard]] Plan plan(const Snapshot &) const override;
    [[nodiscard]] Result<> beforeRun(const Prepared &) override;
    [[nodiscard]] Outcome verify(const Prepared &, const RunReport &report, ClusterSession &,
                                 const std::stop_token &) override;

    Plan steps;
    WorkflowInfo kind{QStringLiteral("fixed"), QStringLiteral("tests")};
    Result<> stored;
    Outcome verified{std::nullopt, QStringLiteral("done")};
    std::optional<Error> surveyError;

private:
    FakeCluster &cluster_;
};

/// The whole error of an outcome; "" = success.
[[nodiscard]] std::string errorOf(const Outcome &outcome);
/// Absent for a success.
[[nodiscard]] std::optional<ErrorKind> errorKindOf(const Outcome &outcome);

} // namespace howdah::test
