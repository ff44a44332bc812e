#include "core/plan/restore/verified_restore.h"

#include "core/plan/context.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/pooler/pooler_role.h"
#include "core/plan/recipes/postgres/role_sql.h"
#include "core/project/availability/pooler.h"
#include "core/project/backup_options.h"
#include "core/project/layout/disk_layout.h"
#include "core/project/target/earlier_repository.h"
#include "core/tools/host_program.h"

#include <QJsonArray>
#include <QJsonObject>

namespace howdah {

QJsonObject restoreProgramOrder(const Project &project, const char *mode, const VerifiedRestore &restore)
{
    QJsonArray roles;
    if (!restore.onlyCopy) { // a copy keeps its passwords, and the scheduled test must not change with each user
        for (const PasswordRole &account : passwordRoles(project))
            roles.append(account.role);
    }
    QJsonObject tablespaces;
    for (const TablespaceLocation &tablespace : declaredTablespaces(project))
        tablespaces.insert(tablespace.name, tablespace.directory);
    QJsonObject order{{QStringLiteral("mode"), QLatin1String(mode)},
                      {QStringLiteral("stanza"), project.cluster},
                      {QStringLiteral("port"), project.postgres.port},
                      {QStringLiteral("copy"), restore.directory},
                      {QStringLiteral("bin"), restore.binDir},
                      {QStringLiteral("target"),
                       targetTime(restore.target).isValid() ? targetTime(restore.target).toMSecsSinceEpoch() : 0},
                      {QStringLiteral("target_kind"), name(restore.target.kind)},
                      {QStringLiteral("target_value"), restore.target.value},
                      {QStringLiteral("target_exclusive"), restore.target.exclusive},
                      {QStringLiteral("repository"), restore.repository},
                      {QStringLiteral("timeline"), restore.timeline},
                      {QStringLiteral("only_copy"), restore.onlyCopy},
                      {QStringLiteral("accepted"), restore.accepted},
                      {QStringLiteral("incomplete_file"), incompleteRestoreFile(project)},
                      {QStringLiteral("live_socket"), QStringLiteral("/var/run/postgresql")},
                      {QStringLiteral("patroni_config"), ClusterPaths(project.cluster).patroniConfig()},
                      {QStringLiteral("seed"), restore.seed},
                      {QStringLiteral("wal"), walDirectory(project)},
                      {QStringLiteral("tablespaces"), tablespaces},
                      {QStringLiteral("damaged_file"), damagedBackupFile(project)},
                      {QStringLiteral("roles"), roles}};
    if (restore.earlier.isSet()) {
        order.insert(QStringLiteral("repository_path"), restore.earlier.path);
        order.insert(QStringLiteral("former_cipher"),
                     formerCipherDirectory(project.cluster, restore.repository, restore.earlier.path));
        order.insert(QStringLiteral("repository_time"), repositoryTargetTime(restore.earlier));
        order.insert(QStringLiteral("used_timeline"), restore.usedTimeline);
    }
    if (const int processes = backupOption(project, QStringLiteral("restore"), QStringLiteral("process-max")).toInt())
        order.insert(QStringLiteral("processes"), processes);
    if (restore.allowBadPages)
        order.insert(QStringLiteral("allow_bad_pages"), true);
    if (hasPooler(project))
        order.insert(QStringLiteral("pooler_sql"), poolerRoleSql());
    return order;
}

namespace {

QJsonObject withClone(QJsonObject order, const std::optional<CloneOrder> &clone)
{
    if (!clone)
        return order;
    order.insert(QStringLiteral("stanza"), clone->stanza);
    order.insert(QStringLiteral("clone_config"), clone->config);
    order.insert(QStringLiteral("clone_roles"), clone->rolesSql);
    order.insert(QStringLiteral("clone_version"), clone->version);
    return order;
}

Command verifiedRestoreCommand(const Project &project, const char *mode, const VerifiedRestore &restore)
{
    return hostProgram("restore.main", withClone(restoreProgramOrder(project, mode, restore), restore.clone));
}

} // namespace

Command restoreAndVerify(const Project &project, const VerifiedRestore &restore)
{
    return verifiedRestoreCommand(project, "restore", restore).whileAdvancing();
}

Command prepareInPlace(const Project &project, const VerifiedRestore &restore)
{
    return verifiedRestoreCommand(project, "prepare", restore).whileAdvancing();
}

Command publishTimeline(const Project &project, const QString &directory, const QString &binDir)
{
    return verifiedRestoreCommand(project, "publish", {directory, binDir}).whileAdvancing();
}

QString incompleteRestoreFile(const Project &project)
{
    return QStringLiteral("/run/postgresql/howdah-restore-%1.incomplete").arg(project.cluster);
}

Loss lossOfRestore(const QString &cluster, const QString &incomplete, const QString &lostChanges)
{
    // See accepted_bad_files() in howdah.restore.bad_pages.
    return {incomplete.startsWith(u"backup ")
                ? PlanText::tr("the rows of %1 in corrupt pages (%2)").arg(cluster, incomplete)
                : lostChanges.arg(cluster, incomplete)};
}

QString damagedBackupFile(const Project &project)
{
    return QStringLiteral("/run/postgresql/howdah-restore-%1.damaged").arg(project.cluster);
}

bool restoresFromBackup(const Step &step)
{
    return step.id.endsWith(QLatin1String("/restore"));
}

} // namespace howdah
