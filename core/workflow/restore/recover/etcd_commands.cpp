#include "core/workflow/restore/recover/etcd_commands.h"

#include "core/plan/etcd_member_commands.h"
#include "core/platform/platform.h"
#include "core/tools/host_script.h"
#include "core/workflow/restore/recover/recovery_request.h"
#include "core/workflow/restore/recovery_text.h"

namespace howdah {

using namespace std::chrono_literals;

Command startEtcd(const Project &project)
{
    return Command::script(hostScript("start_etcd.sh"), {project.etcdService()})
        .shownAs(QStringLiteral("systemctl --no-block start ") + project.etcdService());
}

Command stopEtcd(const Project &project)
{
    return Command::script(hostScript("stop_etcd.sh"), {project.etcdService()})
        .shownAs(QStringLiteral("systemctl stop ") + project.etcdService());
}

QString keptEtcdData(const Project &project, const QString &stamp)
{
    return QStringLiteral("%1.before-recovery-%2").arg(etcdDataDirectory(project), stamp);
}

Command keepEtcdData(const Project &project, const QString &stamp)
{
    return Command::script(hostScript("copy_etcd_data.sh"), {etcdDataDirectory(project), keptEtcdData(project, stamp)})
        .within(600s)
        .shownAs(QStringLiteral("cp -a %1 %2").arg(etcdDataDirectory(project), keptEtcdData(project, stamp)));
}

Command forceEtcd(const Project &project)
{
    return etcdScript(project, "force_new_etcd_cluster.sh", {})
        .shownAs(RecoveryText::tr("start etcd once with ETCD_FORCE_NEW_CLUSTER=true, then restart it normally"));
}

Command joinEtcd(const Project &project, const QString &stamp)
{
    return etcdScript(project, "rejoin_etcd.sh",
                      QStringList{etcdDataDirectory(project), keptEtcdData(project, stamp)}
                          + allPlatforms(project).etcdEnvironmentFiles)
        .shownAs(RecoveryText::tr(
            "rename any existing etcd data directory, then start etcd once with ETCD_INITIAL_CLUSTER_STATE=existing"));
}

Command compactEtcd(const Project &project)
{
    return etcdScript(project, "compact_etcd.sh", {})
        .within(320s)
        .shownAs(RecoveryText::tr("etcdctl compact --physical (to the latest revision)"));
}

Command defragmentEtcd(const Project &project)
{
    return etcdScript(project, "defragment_etcd.sh", {}).within(620s).shownAs(QStringLiteral("etcdctl defrag"));
}

Command disarmEtcd(const Project &project)
{
    return etcdScript(project, "disarm_etcd.sh", {}).shownAs(QStringLiteral("etcdctl alarm disarm"));
}

Command forgetPosition(const Project &project)
{
    return etcdScript(project, "delete_position_keys.sh", {project.cluster})
        .shownAs(RecoveryText::tr("delete the status, sync, failover and failsafe keys under /service/%1")
                     .arg(project.cluster));
}

} // namespace howdah
