#include "core/plan/planner.h"

#include "core/base/home_path.h"
#include "core/base/task_table.h"
#include "core/facts/host/haproxy_instance.h"
#include "core/facts/postgres/role_specific_keys.h"
#include "core/plan/context.h"
#include "core/plan/member_check/member_check_recipe.h"
#include "core/plan/new_access/new_access.h"
#include "core/plan/out_of_service.h"
#include "core/plan/package_folder.h"
#include "core/plan/plan_builder.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/adoption/take_over.h"
#include "core/plan/recipes/alerting/alerting_recipe.h"
#include "core/plan/recipes/company_ca_recipe.h"
#include "core/plan/recipes/former_values.h"
#include "core/plan/recipes/layout/layout_recipe.h"
#include "core/plan/recipes/metrics/metrics_recipe.h"
#include "core/plan/recipes/os/disk_move.h"
#include "core/plan/recipes/os/huge_pages_recipe.h"
#include "core/plan/recipes/os/locale.h"
#include "core/plan/recipes/os/other_updaters.h"
#include "core/plan/recipes/packages/required_versions.h"
#include "core/plan/recipes/patroni/await_member.h"
#include "core/plan/recipes/patroni/leader_lock_fix.h"
#include "core/plan/recipes/patroni/managed_settings.h"
#include "core/plan/recipes/patroni/removed_member.h"
#include "core/plan/recipes/patroni/settings_safety.h"
#include "core/plan/recipes/patroni/slot_removal.h"
#include "core/plan/recipes/pgbackrest/backup_host_recipe.h"
#include "core/plan/recipes/pgbackrest/backup_server_recipe.h"
#include "core/plan/recipes/pgbackrest/existing_pgbackrest.h"
#include "core/plan/recipes/pgbackrest/former_ciphers.h"
#include "core/plan/recipes/pgbackrest/repository_change.h"
#include "core/plan/recipes/pgbackrest/repository_config.h"
#include "core/plan/recipes/pgbackrest/shared_directory.h"
#include "core/plan/recipes/pooler/pooler_recipe.h"
#include "core/plan/recipes/port_changes.h"
#include "core/plan/recipes/postgres/requirements_recipe.h"
#include "core/plan/recipes/postgres/role_sql.h"
#include "core/plan/recipes/recipes.h"
#include "core/plan/recipes/round_trip.h"
#include "core/plan/recipes/service_recipe.h"
#include "core/plan/recipes/stale_files.h"
#include "core/plan/recipes/unread_settings.h"
#include "core/plan/recipes/unusable_secrets.h"
#include "core/plan/recipes/users/ldap_files.h"
#include "core/plan/recipes/users/users_recipe.h"
#include "core/plan/recipes/virtual_ip/virtual_ip_recipe.h"
#include "core/plan/restore/clone_recipe.h"
#include "core/plan/restore/restore_test_files.h"
#include "core/plan/restore/verified_restore.h"
#include "core/plan/site/site_recipe.h"
#include "core/plan/upgrade_state.h"
#include "core/project/access/users.h"
#include "core/project/layout/disk_layout.h"
#include "core/project/local_files.h"
#include "core/project/tls_names.h"
#include "core/record/local_origin.h"
#include "core/resource/firewall_access.h"

#include <QDir>
#include <algorithm>

namespace howdah {

namespace {

/// Replicas are copies of the leader's files, so all members run one major version.
void refuseMixedVersions(const PlanContext &context, PlanBuilder &builder)
{
    const std::vector<const Host *> members = context.project.withRole(Role::Postgres);
    for (const Host *member : members) {
        const int first = context.platformOf(*members.front()).postgresVersion;
        const int own = context.platformOf(*member).postgresVersion;
        if (own != first)
            builder.refuse(refusal(
                "version-mismatch",
                PlanText::tr(
                    "%1 would run PostgreSQL %2, but %3 would run PostgreSQL %4; all members must run the same version")
                    .arg(members.front()->name)
                    .arg(first)
                    .arg(member->name)
                    .arg(own),
                context.initialized
                    ? advise(
                        PlanText::tr(
                            "set postgres.version to the cluster's version, and choose a package source that has it "
                            "for every member, such as pgdg; or deploy a new cluster and move the databases with %1"),
                        {taskCommand(TaskId::Migrate)})
                    : Advice(
                        PlanText::tr("use the same OS release on all members, or set packages.source to pgdg and set "
                                     "postgres.version"))));
    }
}

bool isNewMember(const PlanContext &context, const Host &host)
{
    return !context.factsOf(host).control.contains(context.dataDirectory(host)) || mayBeIncomplete(context, host);
}

/// An index on text is sorted as the C library of its leader has it, and another version of that sorts otherwise: rows that are there would not
/// be found. Members that have their data already are told by the preflight instead.
void refuseMixedSorting(const PlanContext &context, PlanBuilder &builder)
{
    const std::vector<const Host *> members = context.project.withRole(Role::Postgres);
    const auto first =
        std::find_if(members.begin(), members.end(), [&](const Host *host) { return !isNewMember(context, *host); });
    const Host *model = first == members.end() ? context.leader : *first;
    if (context.leader != nullptr && !isNewMember(context, *context.leader))
        model = context.leader;
    if (model == nullptr)
        return;
    const HostFacts &expected = context.factsOf(*model);
    const MemberFacts needs = expected.member.value_or(MemberFacts());
    QStringList locales{context.project.postgres.locale};
    for (const Requirement &used : needs.requirements) {
        if (used.kind == u"collation")
            locales << used.name;
    }
    for (const Host *member : members) {
        const QString &libc = context.factsOf(*member).libc;
        const auto locale = std::ranges::find_if(
            locales, [&](const QString &name) { return maySortDifferently(name, libc, expected.libc); });
        if (locale == locales.end() || !isNewMember(context, *member) || context.outOfService.contains(member->name))
            continue;
        builder.refuse(
            refusal("version-mismatch",
                    PlanText::tr("%1 has %2 and %3 has %4, which can sort locale %5 differently; after a "
                                 "switchover, index scans could miss existing rows")
                        .arg(model->name, expected.libc, member->name, libc, *locale),
                    context.initialized
                        ? advise(PlanText::tr("use the OS release of %1; to change the release, deploy a new cluster "
                                              "and move the databases with %2"),
                                 {model->name, taskCommand(TaskId::Migrate)})
                        : Advice(PlanText::tr("use the same OS release on all members, or set postgres.locale to C"))));
    }
}

void warnOfRoleSpecificKeys(const PlanContext &context, PlanBuilder &builder)
{
    const QStringList keys = roleSpecificKeys(presentConfig(context).value_or(QJsonObject()));
    if (!keys.isEmpty())
        builder.warn(
            {PlanText::tr("neither tries nor changes these keys of Patroni's dynamic configuration, which "
                          "override the project's parameters and access rules with Patroni 5: %1")
                 .arg(keys.join(QStringLiteral(", "))),
             PlanText::tr("move their values into the project, and remove the keys with pc edit-config on a member")});
}

/// Also of a project without TLS: the hosts may have it.
QStringList tlsRequest(const Project &project, const Host &host)
{
    QStringList files{tlsAuthorityFile(project.cluster)};
    for (const auto &[role, service] : {std::pair{Role::Postgres, "postgres"}, std::pair{Role::Etcd, "etcd"}}) {
        if (host.has(role))
            files << tlsCertificateFile(project.cluster, QLatin1String(service))
                  << tlsKeyFile(project.cluster, QLatin1String(service));
    }
    if (host.has(Role::Etcd))
        files << tlsRevokedFile(project.cluster) << tlsUnrevokedFile(project.cluster);
    return files;
}

} // namespace

Result<PlanInputs> readPlanInputs(const Project &project, Secrets secrets)
{
    PlanInputs inputs{std::move(secrets), {}, {}};
    inputs.origin = originOf(project.id, {});
    if (!project.packages.folder.isEmpty()) {
        Result<std::vector<CarriedFile>> packages = readPackageFolder(expandHome(project.packages.folder));
        if (!packages)
            return fail(packages.error());
        inputs.packages = std::move(*packages);
    }
    for (const Repository &repository : repositoriesOf(project)) {
        if (caFileOf(repository).isEmpty())
            continue;
        const QString key = repository.key(repository.type == RepositoryType::S3 ? "s3.ca_file" : "azure.ca_file");
        Result<QByteArray> text = readLocalFile(caFileOf(repository), key);
        if (!text)
            return fail(text.error());
        (repository.number == 2 ? inputs.secondBackupCa : inputs.backupCa) = *text;
    }
    // Only the first deployment of a clone needs it, and refuses to go without.
    if (const QString ca = caFileOf(project.backup.source.repository); !ca.isEmpty())
        inputs.sourceCa = readLocalFile(ca, QStringLiteral("backup.source")).value_or(QByteArray());
    if (project.monitoring.prometheus && !project.monitoring.caFile.isEmpty()) {
        Result<QByteArray> text = readLocalFile(project.monitoring.caFile, QStringLiteral("monitoring.ca_file"));
        if (!text)
            return fail(text.error());
        inputs.receiverCa = *text;
    }
    if (usesLdap(project) && !project.postgres.ldap.caFile.isEmpty()) {
        Result<QByteArray> text = readLocalFile(project.postgres.ldap.caFile, QStringLiteral("postgres.ldap.ca_file"));
        if (!text)
            return fail(text.error());
        inputs.ldapCa = *text;
    }
    if (project.packages.source == PackageSource::Custom && !project.packages.repository.keyFile.isEmpty()) {
        Result<QByteArray> text =
            readLocalFile(project.packages.repository.keyFile, QStringLiteral("packages.repository.key_file"));
        if (!text)
            return fail(text.error());
        inputs.repositoryKey = *text;
    }
    return inputs;
}

namespace {

void askForBackups(const Project &project, FactRequest &request)
{
    const ClusterPaths paths(project.cluster);
    // Also of a project without backups: it may have had some.
    for (const QString &timer : backupTimers(project)) {
        request.files << ClusterPaths::unitFile(timer);
        request.units << timer;
    }
    if (project.backup.type != RepositoryType::None) {
        request.files << QLatin1String(ClusterPaths::pgbackrestConfig) << QLatin1String(ClusterPaths::pgbackrestHere)
                      << QLatin1String(ClusterPaths::spareWal) << QLatin1String(ClusterPaths::leadsHere)
                      << QLatin1String(ClusterPaths::maintenanceSession) << paths.backupLogRotation()
                      << formerCipherIndex(project.cluster);
        for (const Repository &repository : {repositoryOf(project, 1), repositoryOf(project, 2)}) {
            request.files << repositoryFilePaths(repository)
                          << ClusterPaths::unitFile(repository.service(project.cluster));
            if (repository.type == RepositoryType::Posix)
                request.directories << repository.path;
        }
        if (project.backup.startFromBackup)
            request.files << incompleteRestoreFile(project);
        askForExistingPgbackrest(request);
        request.stanza = project.cluster;
    }
}

} // namespace

FactRequest factRequest(const Project &project, const Host &host)
{
    const PlatformUnion platforms = allPlatforms(project);
    const ClusterPaths paths(project.cluster);
    FactRequest request;
    request.packages = platforms.packages + project.packages.extra
                       + QStringList{QStringLiteral("ca-certificates"), QStringLiteral("openssl")};
    request.upgrades = project.os.upgrade;
    request.units = platforms.units;
    request.files = platforms.files + QStringList{QStringLiteral("/etc/fstab")};
    request.directories = platforms.directories;
    askForOtherUpdaters(request);
    askForOutOfService(project, request);
    askForServices(project, host, request);
    request.users = {QStringLiteral("postgres"), QStringLiteral("etcd"), QStringLiteral("haproxy")};
    askForMetrics(project, host, request);
    askForPooler(project, host, request);
    askForBackupHost(project, host, request);
    askForCompanyCa(project, host, request);
    request.files << tlsRequest(project, host);
    request.tlsDirectory = tlsDirectory(project.cluster);
    request.firewall = firewallMark(project.cluster);
    request.units << QStringLiteral("nftables.service");
    request.files << nftablesScript(project.cluster) << nftablesDropIn(project.cluster)
                  << firewalldPolicyFile(project.cluster);
    if (host.has(Role::Haproxy))
        askForHaproxy(project.cluster, request);
    for (const QString &unit :
         {paths.patroniUnit(), project.etcdUnit(), packagedHaproxy().unit, separateHaproxy(project.cluster).unit})
        request.files << UnreadSettings::markOf(unit) << UnreadSettings::markOf(unit, UnreadSettings::Of::Program);
    if (host.has(Role::Etcd)) {
        const QString parent = etcdDataParent(project);
        const QString data = paths.etcdData(parent);
        request.directories << parent << data << data + QLatin1String(ClusterPaths::etcdLog);
        request.etcdClientPort = project.etcd.clientPort;
        request.etcdUnit = project.etcdUnit();
        request.scope = project.cluster;
    }
    if (host.has(Role::Postgres)) {
        const QStringList homes = platforms.postgresHomes;
        const QStringList parents =
            project.postgres.dataParent.isEmpty() ? homes : QStringList{project.postgres.dataParent};
        for (const QString &parent : parents) {
            request.directories << parent << paths.dataDirectory(parent) << paths.backupLogs(parent);
            request.dataDirectories << paths.dataDirectory(parent);
        }
        request.directories << removalNote(project.cluster);
        askForTakeOver(project, host, request);
        askForLayout(project, request);
        request.files << leaderLockFixFile;
        for (const QString &home : homes) {
            request.files << home + QStringLiteral("/hba_proto.txt") << home + QStringLiteral("/.ldaprc");
            request.directories << paths.pgpass(home);
        }
        request.directories << project.disks.mountPoints << QLatin1String(ClusterPaths::watchdog);
        request.files << QLatin1String(ClusterPaths::copyLeader) << QLatin1String(ClusterPaths::pc);
        request.files << recordFile(project.cluster) << upgradeStateFile(project.cluster)
                      << ldapOptionsFile(project.cluster);
        request.units << paths.patroniUnit();
        request.restPort = project.patroni.restPort;
        request.patroniUnit = project.patroniUnit();
        request.postgresPort = project.postgres.port;
        request.settings = true;
        request.databases.emplace();
        for (const Database &database : deployedDatabases(project.postgres)) {
            if (!database.extensions.isEmpty())
                *request.databases << database.name;
        }
        for (const PasswordRole &account : passwordRoles(project))
            request.passwordsOf << account.role;
        request.binDir = project.packages.repository.binDir;
        if (!request.binDir.isEmpty()) {
            for (const char *program : {"patroni", "patronictl", "pgbackrest"})
                request.directories << QStringLiteral("/usr/bin/") + QLatin1String(program);
        }
        askForMemberCheck(project, request);
        askForBackups(project, request);
        askForClone(project, request);
        askForPeerSite(project, request);
        askForRestoreTests(project, request);
    }
    askForVirtualIp(project, host, request);
    askForAlerting(project, host, request);
    for (QStringList *list :
         {&request.packages, &request.files, &request.directories, &request.units, &request.dataDirectories}) {
        list->removeDuplicates();
        list->removeAll(QString());
    }
    return request;
}

QMap<QString, QString> deployedParameters(const Project &project, const ClusterFacts &facts)
{
    for (const Host *member : project.withRole(Role::Postgres)) {
        if (!facts.contains(member->name))
            return {};
    }
    const PlanInputs none;
    return wantedParameters({project, facts, none, {}, ClusterPaths(project.cluster), false, nullptr});
}

Plan plan(const Project &project, const ClusterFacts &facts, const PlanInputs &inputs, const PlanOptions &options)
{
    if (const std::optional<Error> interrupted = refusalOfInterruptedUpgrade(project, facts))
        return {{}, {*interrupted}};
    PlanBuilder builder;
    const Redactor redactor(inputs.secrets);

    std::optional<PlanContext> known = learnContext(project, facts, inputs, builder);
    if (!known)
        return builder.finish(redactor);
    known->outOfService.removeAll(options.returningHost);
    const PlanContext &context = *known;
    builder.leaveOut(context.outOfService);
    for (const Host *member : project.withRole(Role::Postgres)) {
        if (!context.initialized && context.outOfService.contains(member->name))
            return {{}, {refusalOfOutOfService(member->name, PlanText::tr("no other member has the cluster’s data"))}};
    }

    refuseRemovedMembers(context, builder);
    refuseStaleFiles(context, builder);
    refuseMixedVersions(context, builder);
    refuseMixedSorting(context, builder);
    refuseUnusableSecrets(context, builder);
    refuseUnusableLdapSecrets(context, builder);
    refuseUnsafeChanges(context, builder);
    refuseFixedSettings(context, builder);
    refuseUnusablePorts(context, builder);
    refuseToReplaceLostCluster(context, builder);
    refuseUnusableVirtualIp(context, builder);
    refuseUnsupportedVersions(context, builder);
    refuseUnsafeTakeOver(context, builder);
    warnOfRoleSpecificKeys(context, builder);
    planAlertingRemoval(context, builder);
    planTakeOver(context, builder);
    planOperatingSystem(context, builder);
    planFirewall(context, builder);
    planPackages(context, builder);
    planVersionChecks(context, builder);
    planDisks(context, builder);
    planLayout(context, builder);
    planBackupHosts(context, builder);
    planEtcd(context, builder);
    planRevocation(context, builder);
    planStartFromBackup(context, builder);
    planClone(context, builder);
    planPasswords(context, builder);
    planOtherServers(context, builder);
    planRequirements(context, builder);
    planWatchdog(context, builder);
    planHugePages(context, builder);
    planSharedDirectories(context, builder);
    planRepositoryChange(context, builder);
    planPeerSite(context, builder);
    planMemberChecks(context, builder);
    planLdap(context, builder);
    planServerFiles(context, builder);
    planTrials(context, builder);
    planRoundTripTrials(context, builder);
    planSlotRemoval(context, builder);
    planSettingsRepair(context, builder);
    planPatroni(context, builder);
    const bool runsSql = !mayBeStandbySite(context);
    if (runsSql)
        planTablespaces(context, builder);
    planHaproxy(context, builder);
    planReloadWatch(context, builder);
    planBackups(context, builder);
    planBackupServers(context, builder);
    planBackupHostClients(context, builder);
    planVirtualIp(context, builder);
    planRepositoryAccess(context, builder);
    planRestoreTests(context, builder);
    planMetrics(context, builder);
    planRestarts(context, builder);
    if (runsSql)
        planDatabases(context, builder);
    planPooler(context, builder);
    if (runsSql)
        planUsers(context, builder);
    planDynamicConfig(context, builder);
    planServerCertificates(context, builder);
    planOwnSettings(context, builder);
    planLostSlots(context, builder);
    planAlerting(context, builder);
    if (options.returningHost.isEmpty())
        planOutOfServiceRecord(context, builder);
    planDiskMoves(context, builder);
    Plan whole = builder.finish(redactor);
    guardPrivilegedAccess(context, whole);
    guardFormerValues(context, whole);
    refuseSecondOutage(context, whole);
    protectClientsFromRestarts(context, whole, options);
    protectClientsFromDiskMoves(context, whole, options);
    return whole;
}

} // namespace howdah
