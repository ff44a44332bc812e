#include "core/workflow/deploy/record_deployment.h"

#include "core/plan/out_of_service.h"
#include "core/plan/plan_builder.h"
#include "core/plan/recipes/etcd/former_certificates.h"
#include "core/plan/recipes/patroni/managed_settings.h"
#include "core/plan/recipes/stale_files.h"
#include "core/record/local_origin.h"
#include "core/tools/host_script.h"
#include "core/workflow/workflow_text.h"

#include <QCryptographicHash>
#include <QUuid>

namespace howdah {

namespace {

Result<> writeRecordOn(const QString &host, const Command &command, const ClusterSession &session,
                       const std::stop_token &stop)
{
    const std::shared_ptr<Transport> transport = session.transports().value(host);
    const Result<CommandOutput> output =
        transport ? transport->run(command, stop)
                  : fail(ErrorKind::Connect, WorkflowText::tr("%1 is not connected").arg(host));
    if (!output)
        return fail(output.error());
    if (output->status != 0)
        return fail(ErrorKind::RemoteExit, WorkflowText::tr("could not write the deployment record on %1").arg(host),
                    WorkflowText::tr("Check that /var/lib is writable and has free space, then deploy again."),
                    shortLine(QString::fromUtf8(output->err).trimmed()));
    return {};
}

/// Returns the id of the latest revision if any member has it now.
std::optional<QString> recordState(const Snapshot &snapshot, const DeployedState &state, bool finished,
                                   const ClusterSession &session, const std::stop_token &stop)
{
    const Project &project = snapshot.project;
    const ClusterRecord record = withState(recordIn(snapshot.facts, project.cluster).record, state,
                                           {0, QUuid::createUuid().toString(QUuid::Id128), whoIsHere(),
                                            snapshot.inputs.origin.author, QDateTime::currentDateTimeUtc(), finished});
    const QByteArray text = formatRecord(record);
    const QString file = recordFile(project.cluster);
    std::optional<QString> revision;
    const QStringList outOfService = hostsOutOfService(project, snapshot.facts);
    for (const Host *member : project.withRole(Role::Postgres)) {
        if (outOfService.contains(member->name) && !session.transports().contains(member->name))
            continue;
        const FileFact present = snapshot.facts.value(member->name).file(file);
        const Result<> written =
            present.content == Secret(text)
                ? Result<>()
                : writeRecordOn(member->name, writeRecordCommand(file, present, text), session, stop);
        if (!written && written.error().kind != ErrorKind::Cancelled)
            session.notify(describe(written.error()));
        else if (written)
            revision = record.latest().id;
    }
    return revision;
}

} // namespace

Command writeRecordCommand(const QString &file, const FileFact &present, const QByteArray &record)
{
    const QByteArray checksum =
        present.content ? QCryptographicHash::hash(present.content->reveal(), QCryptographicHash::Sha256).toHex()
                        : QByteArray();
    return Command::script(hostScript("write_record.sh"), {file, QString::fromLatin1(checksum)})
        .withInput(record)
        .shownAs(WorkflowText::tr("write %1").arg(file));
}

void recordDeployment(const Snapshot &snapshot, bool finished, const ClusterSession &session,
                      const std::stop_token &stop)
{
    DeployedState state = deployedState(snapshot.project, snapshot.inputs);
    PlanBuilder unused;
    if (const std::optional<PlanContext> context =
            learnContext(snapshot.project, snapshot.facts, snapshot.inputs, unused)) {
        // Until the deployment has finished, the cluster can have the former values or the new ones.
        QStringList entries = wantedEntries(*context) + (finished ? QStringList() : managedEntries(*context));
        entries.removeDuplicates();
        state.managed = entries;
        state.certificates = issuedCertificates(snapshot.project, snapshot.facts, snapshot.inputs.secrets);
    }
    if (const std::optional<QString> revision = recordState(snapshot, state, finished, session, stop))
        rememberRevision(snapshot.project.id, snapshot.inputs.origin.file, *revision);
}

void recordPostgresVersion(const Snapshot &snapshot, int version, const ClusterSession &session)
{
    const FoundRecord found = recordIn(snapshot.facts, snapshot.project.cluster);
    if (!found.record || found.problem || found.record->project.postgres.version == version)
        return;
    DeployedState state{found.record->project, {}};
    state.project.postgres.version = version;
    recordState(snapshot, state, true, session, {});
}

} // namespace howdah
