#include "core/plan/etcd_member_commands.h"

#include "core/plan/context.h"
#include "core/plan/plan_text.h"
#include "core/project/tls_names.h"
#include "core/tools/host_script.h"

namespace howdah {

using namespace std::chrono_literals;

QString etcdScheme(const Project &project)
{
    return project.security.tls ? QStringLiteral("https") : QStringLiteral("http");
}

Command etcdScript(const Project &project, const char *script, const QStringList &arguments)
{
    QStringList all{QStringLiteral("%1://127.0.0.1:%2").arg(etcdScheme(project)).arg(project.etcd.clientPort)};
    if (project.security.tls)
        all << tlsAuthorityFile(project.cluster) << tlsCertificateFile(project.cluster, QStringLiteral("etcd"))
            << tlsKeyFile(project.cluster, QStringLiteral("etcd"));
    else
        all << QString() << QString() << QString();
    all << project.etcdService();
    return Command::script(hostScript(script), all + arguments).within(120s);
}

QString etcdPeerUrl(const Project &project, const Host &voter)
{
    return QStringLiteral("%1://%2:%3")
        .arg(etcdScheme(project), inUrl(voter.memberAddress()))
        .arg(project.etcd.peerPort);
}

Command awaitAllVoters(const Project &project)
{
    return etcdScript(project, "await_etcd_members.sh", {})
        .within(std::chrono::seconds(240))
        .shownAs(PlanText::tr("poll etcdctl endpoint health --cluster until all members are healthy"));
}

Command moveEtcdLeaderAway(const Project &project)
{
    return etcdScript(project, "move_etcd_leader.sh", {})
        .shownAs(PlanText::tr("etcdctl move-leader, if this member is the leader of etcd"));
}

Command addEtcdLearner(const Project &project, const Host &host)
{
    const QString url = etcdPeerUrl(project, host);
    return etcdScript(project, "add_etcd_learner.sh", {host.name, url})
        .shownAs(QStringLiteral("etcdctl member add %1 --learner --peer-urls=%2").arg(host.name, url));
}

Command promoteEtcdLearner(const Project &project, const Host &host)
{
    return etcdScript(project, "promote_etcd_learner.sh", {host.name})
        .shownAs(QStringLiteral("etcdctl member promote (%1)").arg(host.name));
}

Command removeEtcdMembers(const Project &project, const QStringList &peerUrls)
{
    return etcdScript(project, "remove_etcd_members.sh", peerUrls)
        .shownAs(QStringLiteral("etcdctl member remove (%1)").arg(peerUrls.join(QLatin1String(", "))));
}

Command putOldEtcdMemberAside(const Project &project, const QString &data)
{
    return Command::script(hostScript("rename_etcd_member_data.sh"), {data, project.etcdService()})
        .shownAs(PlanText::tr("systemctl stop %2; mv %1/member %1/member.left-<time> (if it exists)")
                     .arg(data, project.etcdService()));
}

Command joinRunningEtcd(const Project &project, const QString &cluster)
{
    return etcdScript(project, "join_running_etcd.sh", {cluster})
        .shownAs(PlanText::tr("start etcd once with ETCD_INITIAL_CLUSTER_STATE=existing"));
}

} // namespace howdah
