#include "core/plan/recipes/pgbackrest/backup_server_recipe.h"

#include "core/base/task_table.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/pgbackrest/repository_change.h"
#include "core/plan/recipes/service_recipe.h"
#include "core/project/backup_options.h"
#include "core/project/network_address.h"
#include "core/project/tls_names.h"
#include "core/render/text_template.h"
#include "core/tls/certificate.h"

#include <QCryptographicHash>

namespace howdah {

namespace {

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

QByteArray backupServerConfig(const PlanContext &context, const Host &host)
{
    const Project &project = context.project;
    const QString postgres = QStringLiteral("postgres");
    const QString &address = host.memberAddress();
    const QString everyAddress = address.contains(u':') ? QStringLiteral("::") : QStringLiteral("*");
    const QByteArray certificates = context.inputs.secrets.value(QLatin1String(secret_name::authority)).reveal()
                                    + context.inputs.secrets.value(secret_name::hostCertificate(host.name)).reveal();
    TemplateValues values;
    values.text = {
        {QStringLiteral("address"), context.factsOf(host).addresses.contains(address) ? address : everyAddress},
        {QStringLiteral("port"), QString::number(project.backup.serverPort)},
        {QStringLiteral("authority"), tlsAuthorityFile(project.cluster)},
        {QStringLiteral("certificate"), tlsCertificateFile(project.cluster, postgres)},
        {QStringLiteral("key"), tlsKeyFile(project.cluster, postgres)},
        {QStringLiteral("digest"),
         QString::fromLatin1(QCryptographicHash::hash(certificates, QCryptographicHash::Sha256).toHex().left(16))},
        {QStringLiteral("stanza"), project.cluster}};
    for (const Host *member : project.withRole(Role::Postgres))
        values.lists[QStringLiteral("members")].push_back(
            {{QStringLiteral("name"), memberCommonName(context, *member)}});
    return renderTemplate(QStringLiteral("pgbackrest-server.conf"), values);
}

} // namespace

void planBackupServers(const PlanContext &context, PlanBuilder &plan)
{
    const Project &project = context.project;
    const ClusterService &service = clusterService(ServiceId::BackupServer);
    const QStringList paths = service.files(project);
    for (const Host &host : project.hosts) {
        if (!service.runsOn(project, host)) {
            planServiceRemoval(service.id, context, host, "backup-server", {}, plan);
            continue;
        }
        const HostFacts &facts = context.factsOf(host);
        StepBuilder step(stepId(host, "backup-server"), facts, PlanText::tr("Set up the backup server"));
        step.needs({stepId(host, "patroni"), stepId(host, "backup-schedule")});
        refuseUnusableBackupServer(context, host, step);
        TemplateValues values;
        values.text = {{QStringLiteral("cluster"), project.cluster},
                       {QStringLiteral("config"), paths.first()},
                       {QStringLiteral("data_parent"), context.dataParent(host)},
                       {QStringLiteral("pg_port"), QString::number(project.postgres.port)}};
        // pgBackRest sets that priority itself, and cannot raise one.
        values.flags.insert(QStringLiteral("lowers_priority"),
                            backupOption(project, QStringLiteral("backup"), QStringLiteral("priority")).isEmpty());
        const QByteArray unit = renderTemplate(QStringLiteral("pgbackrest_server_CLUSTER.service"), values);
        // A restart would end a running backup.
        runBackgroundService(
            service.units(project).first(),
            Files{{{paths.first(), Secret(backupServerConfig(context, host))}, {paths.last(), Secret(unit)}}}, facts,
            step, OnChange::Reload);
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
