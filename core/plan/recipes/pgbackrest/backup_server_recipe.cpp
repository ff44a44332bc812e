#include "core/plan/recipes/pgbackrest/backup_server_recipe.h"

#include "core/base/task_table.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/pgbackrest/repository_change.h"
#include "core/plan/recipes/service_recipe.h"
#include "core/project/backup_host.h"
#include "core/project/backup_options.h"
#include "core/project/network_address.h"
#include "core/project/tls_names.h"
#include "core/render/text_template.h"
#include "core/resource/act.h"
#include "core/tls/certificate.h"
#include "core/tls/cluster_certificates.h"

#include <QCryptographicHash>

namespace howdah {

namespace {

/// `after`: a former backup host serves until no member archives to it.
void removeBackupServer(const PlanContext &context, const Host &host, const QStringList &after, PlanBuilder &plan)
{
    const HostFacts &facts = context.factsOf(host);
    StepBuilder step(stepId(host, "backup-server"), facts,
                     PlanText::tr("Remove %1").arg(titleOf(clusterService(ServiceId::BackupServer))));
    step.needs(after);
    if (isServiceInstalled(ServiceId::BackupServer, context.project, facts))
        removeService(ServiceId::BackupServer, context.project, facts, step);
    QStringList keys = backupTlsFiles(context.project.cluster);
    keys.removeIf([&](const QString &path) { return facts.file(path).kind != FileKind::File; });
    if (!keys.isEmpty())
        step.add(Act::always(PlanText::tr("Remove %1").arg(keys.join(QStringLiteral(", "))),
                             {Command::program(QStringList{QStringLiteral("rm"), QStringLiteral("-f")} + keys)}));
    if (step.changes())
        plan.add(std::move(step));
}

} // namespace

QString memberCommonName(const PlanContext &context, const Host &member)
{
    const Secret certificate = context.inputs.secrets.value(secret_name::hostCertificate(member.name));
    return readCertificate(certificate.reveal()).value_or(CertificateInfo()).commonName;
}

void refuseUnusableBackupServer(const PlanContext &context, const Host &member, StepBuilder &step)
{
    // pgBackRest reads no revocation list, so a member's name must be one that no revoked certificate has.
    const QByteArray revoked = context.inputs.secrets.value(QLatin1String(secret_name::revoked)).reveal();
    if (memberCommonName(context, member) == member.name.left(64) && !revokedSerials(revoked).isEmpty())
        step.refuse(refusal(
            "outdated-secrets",
            PlanText::tr("the backup server would admit a revoked certificate that has the name %1").arg(member.name),
            advise(PlanText::tr("run %1 with backup.from_replica set, which gives the members' certificates new names"),
                   {taskCommand(TaskId::Renew, "PROJECT")})));
}

Files backupServerFiles(const PlanContext &context, const Host &host, const QStringList &admitted)
{
    const Project &project = context.project;
    const bool isMember = host.has(Role::Postgres);
    const QString service = isMember ? QStringLiteral("postgres") : QString(backupTlsService);
    const QString &address = host.memberAddress();
    const QString everyAddress = address.contains(u':') ? QStringLiteral("::") : QStringLiteral("*");
    const QByteArray certificates =
        context.inputs.secrets.value(QLatin1String(secret_name::authority)).reveal()
        + identityOf(context.inputs.secrets, isMember ? host.name : backupHolder(host.name)).certificate;
    const QStringList paths = clusterService(ServiceId::BackupServer).files(project);
    QStringList directories;
    for (const Repository &repository : repositoriesOn(project, host))
        directories << repository.path;
    TemplateValues values;
    values.flags = {
        {QStringLiteral("member"), isMember},
        {QStringLiteral("backup_host"), !isMember},
        // pgBackRest sets that priority itself, and cannot raise one.
        {QStringLiteral("lowers_priority"),
         isMember && backupOption(project, QStringLiteral("backup"), QStringLiteral("priority")).isEmpty()}};
    values.text = {
        {QStringLiteral("address"), context.factsOf(host).addresses.contains(address) ? address : everyAddress},
        {QStringLiteral("port"), QString::number(project.backup.serverPort)},
        {QStringLiteral("authority"), tlsAuthorityFile(project.cluster)},
        {QStringLiteral("certificate"), tlsCertificateFile(project.cluster, service)},
        {QStringLiteral("key"), tlsKeyFile(project.cluster, service)},
        {QStringLiteral("digest"),
         QString::fromLatin1(QCryptographicHash::hash(certificates, QCryptographicHash::Sha256).toHex().left(16))},
        // Some commands that read a repository name no stanza.
        {QStringLiteral("stanza"), isMember ? project.cluster : QStringLiteral("*")},
        {QStringLiteral("cluster"), project.cluster},
        {QStringLiteral("config"), paths.first()},
        {QStringLiteral("account"), isMember ? service : backupAccount(project)},
        {QStringLiteral("directories"), directories.join(u' ')},
        {QStringLiteral("data_parent"), context.dataParent(host)},
        {QStringLiteral("pg_port"), QString::number(project.postgres.port)}};
    for (const QString &name : admitted)
        values.lists[QStringLiteral("members")].push_back({{QStringLiteral("name"), name}});
    return {{{paths.first(), Secret(renderTemplate(QStringLiteral("pgbackrest-server.conf"), values))},
             {paths.last(), Secret(renderTemplate(QStringLiteral("pgbackrest_server_CLUSTER.service"), values))}}};
}

void planBackupServers(const PlanContext &context, PlanBuilder &plan)
{
    const Project &project = context.project;
    const ClusterService &service = clusterService(ServiceId::BackupServer);
    QStringList admitted;
    QStringList reconfigured;
    for (const Host *member : project.withRole(Role::Postgres)) {
        admitted << memberCommonName(context, *member);
        reconfigured << stepId(*member, "patroni");
    }
    for (const Host &host : project.hosts) {
        if (!service.runsOn(project, host))
            removeBackupServer(context, host, host.has(Role::Postgres) ? QStringList() : reconfigured, plan);
        if (!service.runsOn(project, host) || !host.has(Role::Postgres))
            continue;
        const HostFacts &facts = context.factsOf(host);
        StepBuilder step(stepId(host, "backup-server"), facts, PlanText::tr("Set up the backup server"));
        step.needs({stepId(host, "patroni"), stepId(host, "backup-schedule")});
        refuseUnusableBackupServer(context, host, step);
        // A restart would end a running backup.
        runBackgroundService(service.units(project).first(), backupServerFiles(context, host, admitted), facts, step,
                             OnChange::Reload);
        plan.add(std::move(step));
    }
}

QJsonObject backupReplicas(const PlanContext &context, const Host &host)
{
    const Project &project = context.project;
    QJsonObject replicas;
    for (const Host *member : project.withRole(Role::Postgres)) {
        if (member != &host && clusterService(ServiceId::BackupServer).runsOn(project, *member))
            replicas.insert(member->name,
                            QJsonObject{{QStringLiteral("host"), member->memberAddress()},
                                        {QStringLiteral("host-port"), QString::number(project.backup.serverPort)},
                                        {QStringLiteral("path"), context.dataDirectory(*member)},
                                        {QStringLiteral("socket-path"), QStringLiteral("/var/run/postgresql")}});
    }
    return replicas;
}

} // namespace howdah
