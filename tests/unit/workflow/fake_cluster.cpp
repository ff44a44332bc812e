#include "tests/unit/workflow/fake_cluster.h"

#include "core/facts/gather.h"
#include "core/project/required_secrets.h"
#include "core/run/engine/detached_script.h"

#include <gtest/gtest.h>

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace howdah::test {

namespace {

QByteArray httpAnswer(const QJsonObject &body)
{
    return "HTTP/1.0 200 OK\r\n\r\n" + QJsonDocument(body).toJson();
}

QJsonObject listedMembers(const Project &project, const ClusterState &state)
{
    QJsonArray members;
    for (const Host &member : project.hosts) {
        const bool isLeader = member.name == state.leader;
        members.append(QJsonObject{{"name", member.name},
                                   {"role", isLeader ? "leader" : "replica"},
                                   {"state", state.states.value(member.name, isLeader ? "running" : "streaming")},
                                   {"lag", 0},
                                   {"timeline", state.timeline}});
    }
    return {{"members", members}, {"pause", state.paused}};
}

QByteArray listedBackups(const ClusterState &state)
{
    QJsonArray backups;
    for (const QString &label : state.backups)
        backups.append(QJsonObject{{"label", label},
                                   {"type", "full"},
                                   {"timestamp", QJsonObject{{"stop", QDateTime::currentSecsSinceEpoch() - 36'000}}}});
    return QJsonDocument(QJsonArray{QJsonObject{{"name", "demo"}, {"backup", backups}}}).toJson();
}

bool hasSameScript(const Command &a, const Command &b)
{
    return a.argv().value(3) == b.argv().value(3);
}

} // namespace

class FakeCluster::Connection final : public Transport {
public:
    Connection(FakeCluster &cluster, QString host) : cluster_(cluster), host_(std::move(host)) {}

    Result<CommandOutput> run(const Command &command, std::stop_token stop, const OutputSink &sink) override
    {
        const bool isQuery = command.label() == factCommand({}).label();
        const ClusterState state = cluster_.stateOf(host_, isQuery);
        if (state.dead.contains(host_))
            return fail(ErrorKind::Connect, host_ + " does not answer");
        if (isQuery)
            return answered("facts", cluster_.factOutput(host_, state, command.input()));
        if (hasSameScript(command, takeRunLock({}, {}, {})))
            return answered("lock", cluster_.lockHolder == host_ ? "busy\n" : "taken\n");
        if (hasSameScript(command, releaseRunLock({}, {})))
            return answered("unlock", {});
        if (hasSameScript(command, markRunLock({}, {}, {})))
            return answered("interrupts " + command.argv().last().toUtf8(), {});
        if (hasSameScript(command, collectCommand({})))
            return CommandOutput();
        if (hasSameScript(command, followCommand({}, command, 0)))
            return follow(command.argv().value(5), stop, sink);
        if (!FakeHost::isHistoryCommand(command))
            cluster_.record(host_ + ": " + command.display());
        return cluster_.host(host_).answer(command, stop, sink);
    }

    Result<> reconnect(std::chrono::seconds, std::stop_token) override
    {
        if (cluster_.stateOf(host_, false).dead.contains(host_))
            return fail(ErrorKind::Connect, host_ + " does not answer");
        return {};
    }

private:
    CommandOutput answered(const QByteArray &entry, const QByteArray &out)
    {
        cluster_.record(host_ + ": " + entry);
        return {0, out, {}};
    }

    Result<CommandOutput> follow(const QString &unit, const std::stop_token &stop, const OutputSink &sink)
    {
        const Result<CommandOutput> ended = run(Command::program({"detached", unit}), stop, {});
        if (!ended)
            return ended;
        sink(Stream::Out, "howdah started 1\n" + ended->out + ended->err);
        sink(Stream::Err, "howdah ended exit-code 1 " + QByteArray::number(ended->status) + " 0\n");
        return CommandOutput();
    }

    FakeCluster &cluster_;
    const QString host_;
};

FakeCluster::FakeCluster() : project(newProject())
{
    qputenv("XDG_DATA_HOME", data_.path().toUtf8());
    project.cluster = "demo";
    project.patroni.synchronousMode = SynchronousMode::Off; // as the roles of its members say
    project.backup.type = RepositoryType::Posix;
    project.backup.path = "/srv/backups";
    for (const char *name : {"pg1", "pg2", "pg3"}) {
        Host member;
        member.name = name;
        member.address = name;
        member.roles = {Role::Postgres, Role::Etcd};
        project.hosts.push_back(member);
        hosts_.insert(name, std::make_shared<FakeHost>(name));
    }
    options.events = events.sink();
    options.limits.pollInterval = std::chrono::milliseconds(1);
}

FakeCluster::~FakeCluster()
{
    session_.reset();
    qputenv("XDG_DATA_HOME", previousData_);
}

void FakeCluster::show(std::vector<ClusterState> states)
{
    const std::lock_guard lock(mutex_);
    states_ = std::move(states);
    queries_.clear();
}

std::function<Result<CommandOutput>(const Command &)> FakeCluster::thenShow(std::vector<ClusterState> states,
                                                                            CommandOutput output)
{
    return [this, states = std::move(states), output = std::move(output)](const Command &) {
        show(states);
        return output;
    };
}

ClusterState FakeCluster::stateOf(const QString &host, bool advance)
{
    const std::lock_guard lock(mutex_);
    const std::size_t index = advance ? queries_[host]++ : queries_[host];
    // A wait that is never met would otherwise last for its whole limit.
    if (index == 200) {
        ADD_FAILURE() << host.toStdString() << " was polled 200 times";
        stopSource.request_stop();
    }
    return states_[std::min(index, states_.size() - 1)];
}

QByteArray FakeCluster::factOutput(const QString &host, const ClusterState &state, const QByteArray &script) const
{
    QByteArray output = "\nhowdah-facts 1 mark\n";
    const auto add = [&](const char *section, const QByteArray &body) {
        output += "\n== mark " + QByteArray(section) + '\n' + body;
    };
    add("control", QByteArrayList{"/data1/data_demo", "17", "Database system identifier: 7711\n", ""}.join('\0'));
    if (!state.oldCopies.isEmpty())
        add("old-copies", state.oldCopies.join('\0') + '\0');
    if (state.healthyEtcd.contains(host))
        add("etcd-health", httpAnswer({{"health", "true"}}));
    if (state.patroniRuns) {
        add("patroni", httpAnswer({{"state", state.states.value(host, "running")},
                                   {"role", host == state.leader ? "primary" : "replica"},
                                   {"timeline", state.timeline}}));
        add("patroni-cluster", httpAnswer(listedMembers(project, state)));
    }
    if (script.contains("\nstanza=demo\n"))
        add("pgbackrest", listedBackups(state));
    if (script.contains("\nsettings=1\n") && !state.unloggedTable.isEmpty())
        add("member", "unlogged\t" + state.unloggedTable + "\ncomplete\n");
    add("end", {});
    return output;
}

ClusterFacts FakeCluster::factsOf(const ClusterState &state) const
{
    ClusterFacts facts;
    for (const Host &member : project.hosts) {
        if (!state.dead.contains(member.name))
            facts.insert(member.name,
                         parseFacts(member.name, factOutput(member.name, state, "\nstanza=demo\n")).value());
    }
    return facts;
}

ClusterSession &FakeCluster::session()
{
    const TransportFactory connect = [this](const HostAddress &address,
                                            const std::stop_token &) -> Result<std::unique_ptr<Transport>> {
        std::unique_ptr<Transport> connection = std::make_unique<Connection>(*this, address.name);
        if (const Result<> connected = connection->reconnect({}, {}); !connected)
            return fail(connected.error());
        return connection;
    };
    return session_ ? *session_ : session_.emplace(project, ClusterSession::Options{connect});
}

Prepared FakeCluster::prepare(Workflow &workflow, bool lock)
{
    const auto inputs = [this] {
        record("inputs");
        return PlanInputs{{{secret_name::restApi, Secret(QByteArray(storedSecret))}}, {}, {}};
    };
    Result<Prepared> prepared = prepareWorkflow(workflow, session(), {inputs, lock}, stopSource.get_token());
    if (prepared)
        return *prepared;
    Prepared refused;
    refused.plan.blocked.push_back(prepared.error());
    return refused;
}

Outcome FakeCluster::run(Workflow &workflow, const Prepared &reviewed, const QString &typed)
{
    const Consent consent = Consent::typed(reviewed.forecast.peril, typed).value_or(Consent());
    return runWorkflow(workflow, reviewed, consent, session(), options, stopSource.get_token());
}

QStringList FakeCluster::trace() const
{
    const std::lock_guard lock(mutex_);
    return trace_;
}

void FakeCluster::record(const QString &entry)
{
    const std::lock_guard lock(mutex_);
    trace_ << entry;
}

Result<Survey> FixedWorkflow::survey(ClusterSession &session, const std::stop_token &stop) const
{
    return surveyError ? fail(*surveyError) : session.survey({.live = true}, stop);
}

Plan FixedWorkflow::plan(const Snapshot &) const
{
    cluster_.record("plan");
    return steps;
}

Result<> FixedWorkflow::beforeRun(const Prepared &)
{
    cluster_.record("store");
    return stored;
}

Outcome FixedWorkflow::verify(const Prepared &, const RunReport &report, ClusterSession &, const std::stop_token &)
{
    cluster_.record("verify");
    const std::optional<Error> failure = failureOf(report);
    return failure ? Outcome{failure} : verified;
}

std::string errorOf(const Outcome &outcome)
{
    return outcome.error ? describe(*outcome.error).toStdString() : std::string();
}

std::optional<ErrorKind> errorKindOf(const Outcome &outcome)
{
    return outcome.error ? std::optional(outcome.error->kind) : std::nullopt;
}

} // namespace howdah::test
