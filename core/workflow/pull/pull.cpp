#include "core/workflow/pull/pull.h"

#include "core/base/task_table.h"
#include "core/facts/gather.h"
#include "core/plan/recipes/former_values.h"
#include "core/platform/platform.h"
#include "core/project/secret_parameters.h"
#include "core/record/shared_project.h"
#include "core/run/survey/survey.h"
#include "core/tools/host_script.h"
#include "core/workflow/cluster_session.h"
#include "core/workflow/pull/pulled_files.h"
#include "core/workflow/workflow_text.h"

#include <QRegularExpression>

namespace howdah {

namespace {

Result<QStringList> recordedClusters(const QString &host, Transport &transport, const std::stop_token &stop)
{
    const Command list = Command::script(hostScript("list_records.sh"), {QLatin1String(recordsDirectory)})
                             .shownAs(WorkflowText::tr("list the deployment records"));
    const Result<CommandOutput> output = transport.run(list, stop);
    if (!output)
        return fail(output.error());
    if (output->status != 0)
        return fail(ErrorKind::RemoteExit, WorkflowText::tr("could not list the deployment records on %1").arg(host),
                    {}, shortLine(QString::fromUtf8(output->err)));
    static const QRegularExpression line(QStringLiteral("^howdah-record ([a-z][a-z0-9_-]{0,39})$"),
                                         QRegularExpression::MultilineOption);
    QStringList clusters;
    for (auto found = line.globalMatch(QString::fromUtf8(output->out)); found.hasNext();)
        clusters << found.next().captured(1);
    return clusters;
}

SshAccess accessOf(const HostAddress &host)
{
    return {host.user, host.port, host.keyFile, host.jumpHost};
}

/// etcd's cluster token contains the start of the project's id. With another token, the next deployment would restart etcd.
void takeEtcdToken(const HostFacts &member, Project &project)
{
    const QRegularExpression token(QStringLiteral(R"(\nETCD_INITIAL_CLUSTER_TOKEN=%1-([0-9a-f]{8})\n)")
                                       .arg(QRegularExpression::escape(project.cluster)));
    for (const FileFact &file : member.files) {
        if (const auto match = token.match(QString::fromUtf8(file.content.value_or(Secret()).reveal()));
            match.hasMatch())
            project.id.replace(0, 8, match.captured(1));
    }
}

Result<RunningCluster> discoverCluster(const PullSource &source, Transport &transport, const std::stop_token &stop)
{
    const HostAddress &host = source.member;
    const Result<HostFacts> facts = gatherFacts(host.name, memberRequest(source.restPort), transport, stop);
    if (!facts)
        return fail(facts.error());
    Result<RunningCluster> running = projectFromMembers(*facts, host.address, accessOf(host), source.restPort);
    if (!running)
        return running;
    const QString patroni = ClusterPaths(running->project.cluster).patroniConfig();
    const QString pgbackrest = QLatin1String(ClusterPaths::pgbackrestConfig);
    FactRequest request;
    const QString packagedPgbackrest = QStringLiteral("/etc/pgbackrest/pgbackrest.conf"); // pgBackRest prefers it
    request.foreign = true;
    request.files << patroni << pgbackrest << packagedPgbackrest << allPlatforms(running->project).etcdEnvironmentFiles
                  << pulledFilePaths(running->project);
    request.postgresPort = running->project.postgres.port;
    const Result<HostFacts> files = gatherFacts(host.name, request, transport, stop);
    if (!files)
        return fail(files.error());
    takeMemberFiles(*running, files->file(patroni),
                    files->file(files->file(packagedPgbackrest).content ? packagedPgbackrest : pgbackrest), *files);
    if (running->project.isForeign())
        return running;
    takeEtcdToken(*files, running->project);
    const Result<QStringList> notes =
        pullFiles(running->project, nameRepositoryCas(running->project, *files), {{host.name, *files}});
    if (!notes)
        return fail(notes.error());
    running->notes << WorkflowText::tr(
        "The hosts have no deployment record, so the project was derived from the running cluster. It lacks PostgreSQL "
        "parameters, access rules and schedules of your own. Compare it with the hosts and add them before you "
        "deploy.");
    return running;
}

/// Queries the hosts of the project, and reads the newest record among them.
Result<> surveyForPull(Pulled &pulled, const TransportFactory &connect, const QString &knownHostsFile,
                       const std::stop_token &stop)
{
    const Survey found =
        survey(pulled.project, connect, {}, {.knownHostsFile = knownHostsFile, .timeSync = false}, {}, stop);
    if (stop.stop_requested())
        return fail(ErrorKind::Cancelled, WorkflowText::tr("stopped; nothing was changed"));
    pulled.facts = found.facts;
    pulled.failures = found.failures;
    const FoundRecord newest = recordIn(found.facts, pulled.project.cluster);
    if (newest.problem)
        return fail(*newest.problem);
    if (newest.record && (!pulled.record || newest.record->latest().number > pulled.record->latest().number))
        pulled.record = newest.record;
    return {};
}

/// Somebody has typed them into another copy of the project. The cluster keeps them. `own` are those that this copy had.
void leaveOutSecretParameters(Pulled &pulled, const QMap<QString, QString> &own = {})
{
    PostgresSettings &postgres = pulled.project.postgres;
    QStringList names = postgres.parameters.keys();
    names.removeIf([&](const QString &name) {
        const QString value = postgres.parameters.value(name);
        return value == own.value(name) || !looksSecret(name, value);
    });
    if (names.isEmpty())
        return;
    for (const QString &name : std::as_const(names))
        postgres.parameters.remove(name);
    postgres.unmanagedParameters += names;
    postgres.unmanagedParameters.removeDuplicates();
    pulled.notes << secretParametersNote(names) + u' ' + WorkflowText::tr("The cluster keeps the values that it has.");
}

Result<Pulled> withFilesAndNotes(Pulled pulled, const QStringList &fileKeys, const ClusterFacts &further = {})
{
    ClusterFacts facts = pulled.facts;
    facts.insert(further);
    const Result<QStringList> notes = pullFiles(pulled.project, fileKeys, facts);
    if (!notes)
        return fail(notes.error());
    pulled.notes += *notes;
    for (auto failure = pulled.failures.cbegin(); failure != pulled.failures.cend(); ++failure)
        pulled.notes << WorkflowText::tr("Nothing was read from %1: %2. If this computer needs another address or "
                                         "other SSH settings for it, put them in ~/.ssh/config and pull again.")
                            .arg(failure.key(), failure->what);
    return pulled;
}

Result<ClusterRecord> readRecord(const PullSource &source, const QString &cluster, Transport &transport,
                                 const std::stop_token &stop)
{
    FactRequest request;
    request.files << recordFile(cluster);
    const Result<HostFacts> facts = gatherFacts(source.member.name, request, transport, stop);
    if (!facts)
        return fail(facts.error());
    const FoundRecord own = recordIn({{source.member.name, *facts}}, cluster);
    if (!own.record)
        return fail(own.problem.value_or(
            Error{ErrorKind::Usage,
                  WorkflowText::tr("%1 has no deployment record of cluster %2").arg(source.member.name, cluster),
                  WorkflowText::tr("Check the cluster name, or name another PostgreSQL host."),
                  {}}));
    return *own.record;
}

Result<Pulled> pullRecord(const PullSource &source, ClusterRecord record, Transport &transport,
                          const TransportFactory &connect, const std::stop_token &stop)
{
    Pulled pulled;
    // The member may be behind the others, whose record may name further hosts.
    for (int round = 0; round < 3; ++round) {
        pulled.record = record;
        pulled.project = record.project;
        pulled.project.ssh = accessOf(source.member);
        if (const Result<> found = surveyForPull(pulled, connect, source.member.knownHostsFile, stop); !found)
            return fail(found.error());
        if (pulled.record == record)
            break;
        record = pulled.record.value_or(record);
    }
    pulled.notes << WorkflowText::tr("The project is %1.").arg(revisionText(record.latest()));
    leaveOutSecretParameters(pulled);
    QStringList keys;
    for (const LocalFile &file : localFilesOf(pulled.project))
        keys << file.key;
    // The only host that answers, if this computer reaches the members at other addresses.
    FactRequest request;
    request.files = pulledFilePaths(pulled.project);
    const HostFacts files = gatherFacts(source.member.name, request, transport, stop).value_or(HostFacts());
    return withFilesAndNotes(std::move(pulled), keys, {{source.member.name, files}});
}

Pulled withFormerValues(Pulled pulled, bool keepsDefaults)
{
    QStringList kept;
    for (const FormerValue &former : formerValues(pulled.project, pulled.facts)) {
        if (!former.isSetByHand() && !keepsDefaults)
            continue;
        former.keep(pulled.project);
        kept << former.setting();
    }
    if (!kept.isEmpty())
        pulled.notes << WorkflowText::tr("The project now keeps these values of the cluster: %1").arg(kept.join(u", "));
    return pulled;
}

} // namespace

QString Pulled::baseRevision() const
{
    return record && staleness.of(MissedChange::Kind::Conflict).empty() ? record->latest().id : staleness.base;
}

Result<Pulled> pullProject(const PullSource &source, const TransportFactory &connect, const std::stop_token &stop)
{
    const Result<std::unique_ptr<Transport>> transport = connect(source.member, stop);
    if (!transport)
        return fail(transport.error());
    const Result<QStringList> clusters = source.cluster.isEmpty()
                                             ? recordedClusters(source.member.name, **transport, stop)
                                             : Result<QStringList>(QStringList{source.cluster});
    if (!clusters)
        return fail(clusters.error());
    if (clusters->size() > 1)
        return fail({ErrorKind::Usage,
                     WorkflowText::tr("%1 has deployment records of several clusters: %2")
                         .arg(source.member.name, clusters->join(QStringLiteral(", "))),
                     advise(WorkflowText::tr("Choose one with %1."), {taskCommand(TaskId::Pull, "--cluster")}),
                     {}});
    if (clusters->size() == 1) {
        const Result<ClusterRecord> record = readRecord(source, clusters->first(), **transport, stop);
        return record ? pullRecord(source, *record, **transport, connect, stop) : fail(record.error());
    }
    const Result<RunningCluster> running = discoverCluster(source, **transport, stop);
    if (!running)
        return fail(running.error());
    Pulled pulled{*running};
    if (!source.withSecrets || pulled.project.isForeign())
        return pulled;
    if (const Result<> found = surveyForPull(pulled, connect, source.member.knownHostsFile, stop); !found)
        return fail(found.error());
    // This member has no record yet, but another one has.
    if (pulled.record)
        return pullRecord(source, *pulled.record, **transport, connect, stop);
    return withFilesAndNotes(std::move(pulled), {});
}

Result<Pulled> mergeProject(const Project &project, const ProjectOrigin &origin, const TransportFactory &connect,
                            const QString &knownHostsFile, const std::stop_token &stop, bool keepsFormerDefaults)
{
    if (const std::optional<Error> foreign = refusalOfForeign(project))
        return fail(*foreign);
    Pulled pulled{{project, {}}};
    if (const Result<> found = surveyForPull(pulled, connect, knownHostsFile, stop); !found)
        return fail(found.error());
    if (const Result<Survey> any = requireAnyHost(project, Survey{pulled.facts, {}, pulled.failures}); !any)
        return fail(any.error());
    if (!pulled.record)
        pulled.notes << WorkflowText::tr(
            "The hosts have no deployment record, so no settings were merged. The next deployment creates one.");
    // A file that this computer lacks is taken from the hosts.
    const Result<Pulled> complete = withFilesAndNotes(pulled, missingFiles(project));
    if (!complete)
        return complete;
    if (!complete->record)
        return withFormerValues(*complete, keepsFormerDefaults);
    const ClusterRecord &record = *complete->record;
    // A copy that was never deployed or pulled also lacks the changes that this user deployed from another one.
    ProjectOrigin known = origin;
    if (known.seenRevision.isEmpty())
        known.author.clear();
    pulled.staleness =
        stalenessOf(record, {sharedProject(complete->project, readLocalFiles(complete->project)), {}}, known);
    QStringList keys;
    for (const MissedChange &change : pulled.staleness.of(MissedChange::Kind::Setting))
        keys << change.key;
    const Result<Project> merged = takeSettings(complete->project, record.project, keys);
    if (!merged)
        return fail(merged.error());
    pulled.project = *merged;
    leaveOutSecretParameters(pulled, project.postgres.parameters);
    // Their hosts and repositories may hold further secrets.
    if (const Result<> found = keys.isEmpty() ? Result<>() : surveyForPull(pulled, connect, knownHostsFile, stop);
        !found)
        return fail(found.error());
    if (pulled.record.value_or(record).latest().id != record.latest().id)
        return fail(refusal(
            "stale-files",
            WorkflowText::tr("cluster %1 has a newer revision on a host that the project does not list yet")
                .arg(project.cluster),
            advise(WorkflowText::tr("Pull into a new project file with %1."), {taskCommand(TaskId::Pull, "--from")})));
    keys += missingFiles(pulled.project);
    return withFilesAndNotes(withFormerValues(std::move(pulled), keepsFormerDefaults), keys);
}

} // namespace howdah
