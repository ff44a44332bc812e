#pragma once

#include "tests/unit/plan/plan_fixture.h"

namespace howdah::test {

[[nodiscard]] FileFact directoryOf(const QString &owner, const QString &group, int mode, bool empty);

/// The version in which a package is installed.
[[nodiscard]] inline QString simulatedVersion(const QString &package)
{
    static const QMap<QString, QString> versions{
        {"pgbackrest", "2.55.1"}, {"patroni", "4.0.7"}, {"vendor-patroni", "4.0.7"}, {"pgbouncer", "1.24.1-1"}};
    return versions.value(package, "1.0");
}

/// Hosts that do what the commands of a plan say, as far as facts can tell. A command that it does not know fails the test:
/// what a plan does must be visible to the next one, or that one could never be empty.
class Simulation {
public:
    explicit Simulation(const Project &wanted, Release release = Release::Debian13);
    Simulation(Project project, ClusterFacts facts);

    Project project;
    ClusterFacts facts;
    PlanInputs inputs;

    [[nodiscard]] Plan plan() const { return howdah::plan(project, facts, inputs); }

    /// Runs the steps of one plan in their order, of those that `chosen` takes; the rest was never reached.
    void run(const std::function<bool(const Step &)> &chosen = [](const Step &) { return true; });

    void run(
        const Plan &whole, const std::function<bool(const Step &)> &chosen = [](const Step &) { return true; });

    /// Another member takes over; the one that led becomes its replica.
    void switchover(const QString &leader);

private:
    QJsonArray voters_; ///< as the running etcd lists them

    void carryOut(const Step &step, const Command &command);
    bool usesRepository(const Step &step, const Command &command, const QStringList &args);
    void runScript(const Step &step, const Command &command);
    void runProgram(const Step &step, const Command &command);
    void aptInstall(HostFacts &host, const QString &shown, const QStringList &args) const;
    static void dnf(HostFacts &host, const QStringList &argv);
    void writeFiles(HostFacts &host, const Command &command);
    void makeDirectory(HostFacts &host, const Command &command);
    void systemctl(HostFacts &host, const QStringList &words);
    void changeUnit(HostFacts &host, const QString &verb, const QString &name);
    void format(HostFacts &host, const QStringList &args);
    void mount(HostFacts &host, const QStringList &args);
    void memberRuns(const Host &host);
    void etcdServes(HostFacts &host);
    void startEtcd(HostFacts &host) const;
    void restore(HostFacts &host, const QStringList &args);
    void changeVoters(const Step &step, const QString &shown, const QStringList &args);
    void setConfig(const QJsonObject &config);
    void pgbackrest(const QStringList &argv);
    void psql(const QStringList &argv, const QByteArray &sql);
};

} // namespace howdah::test
