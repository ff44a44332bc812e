#include "core/plan/etcd_member_commands.h"

#include "core/plan/context.h"
#include "core/plan/plan_text.h"
#include "core/project/tls_names.h"

namespace howdah {

namespace {

using namespace std::chrono_literals;

/// $1: the local client URL; $2–$4: CA, certificate and key, "" without TLS; $5: the service.
constexpr auto head = R"sh(export ETCDCTL_API=3 ETCDCTL_ENDPOINTS="$1" LC_ALL=C
if [ -n "$2" ]; then export ETCDCTL_CACERT="$2" ETCDCTL_CERT="$3" ETCDCTL_KEY="$4"; fi
service=$5
shift 5
etcd_says_why() { journalctl -u "$service" -n 5 --no-pager -o cat >&2 || :; }
# Settings for one start: a drop-in below /run, which is away again before this ends, and at the latest with the next boot.
folder=/run/systemd/system/$service.service.d once=/run/howdah-etcd-once
forget_once() {
    rm -f "$folder/zz-howdah-once.conf" "$once"
    rmdir "$folder" 2>/dev/null || :
    systemctl daemon-reload
}
start_once() {
    trap forget_once EXIT
    mkdir -p "$folder"
    printf '%s\n' "$@" >"$once"
    printf '[Service]\nEnvironmentFile=%s\nRestart=no\n' "$once" >"$folder/zz-howdah-once.conf"
    systemctl daemon-reload
    systemctl reset-failed "$service" 2>/dev/null || :
    if ! systemctl start "$service"; then
        etcd_says_why
        exit 1
    fi
    forget_once
    trap - EXIT
}
# SECONDS COMMAND…: until it succeeds.
until_so() {
    tries=$(($1 * 5))
    shift
    until "$@" >/dev/null 2>&1; do
        tries=$((tries - 1))
        [ "$tries" -gt 0 ] || return 1
        sleep 0.2
    done
}
# A read through the quorum. "endpoint health" would count alarms as well.
serves() { etcdctl --command-timeout=2s get health; }
)sh";

/// An unstarted member has no name yet.
constexpr auto addScript = R"sh(name=$1 url=$2
members=$(etcdctl --command-timeout=5s member list)
printf '%s\n' "$members" | awk -F', ' -v name="$name" -v url="$url" '$3 == name || $4 == url { print $1 }' |
    while read -r id; do etcdctl --command-timeout=10s member remove "$id" >&2; done
# etcd takes nobody while the last one that came has not been connected for five seconds.
add() { answer=$(etcdctl --command-timeout=10s member add "$name" --learner --peer-urls="$url" 2>&1); }
tries=0
until add; do
    tries=$((tries + 1))
    if [ "$tries" -ge 30 ]; then
        printf '%s\n' "$answer" >&2
        exit 1
    fi
    sleep 1
done
printf '%s\n' "$answer" | sed -n 's/^ETCD_INITIAL_CLUSTER="\(.*\)"$/\1/p'
)sh";

constexpr auto voteScript = R"sh(name=$1
members=$(etcdctl --command-timeout=5s member list)
id=$(printf '%s\n' "$members" | awk -F', ' -v name="$name" '$3 == name { print $1 }')
if [ -z "$id" ]; then
    echo "$name is on no list of members" >&2
    exit 1
fi
has_vote() { etcdctl --command-timeout=5s member list | awk -F', ' -v id="$id" '$1 == id && $6 == "false" { found = 1 } END { exit !found }'; }
promote() { has_vote || etcdctl --command-timeout=5s member promote "$id"; }
if ! until_so 60 promote; then
    etcdctl --command-timeout=5s member promote "$id" >&2
    exit 1
fi
)sh";

/// Once the list is as it should be, there is nothing to remove. One that leads etcd hands that over to this voter first, if it can be reached:
/// once removed it answers "not a primary lessor" for a moment, and a Patroni that hears this stops its leader at once.
constexpr auto removeScript =
    R"sh(id_of() { printf '%x' "$(printf '%s\n' "$status" | sed -n "s/^\"$1\" : //p" | head -n 1)"; }
for url in "$@"; do
    members=$(etcdctl --command-timeout=5s member list)
    printf '%s\n' "$members" | awk -F', ' -v url="$url" '$4 == url { print $1, $5 }' | while read -r id at; do
        if status=$(etcdctl --command-timeout=5s endpoint status -w fields) && [ "$(id_of Leader)" = "$id" ]; then
            ETCDCTL_ENDPOINTS=$at etcdctl --command-timeout=10s move-leader "$(id_of MemberID)" || :
        fi
        etcdctl --command-timeout=10s member remove "$id"
    done
done
)sh";

/// Stopped first: one that starts again and again would begin with new data as soon as its old entry is off the list.
constexpr auto asideScript = R"sh(systemctl stop "$2"
[ ! -d "$1/member" ] || mv "$1/member" "$1/member.left-$(date -u +%Y%m%dT%H%M%SZ)"
)sh";

constexpr auto joinScript = R"sh(systemctl stop "$service"
start_once "ETCD_INITIAL_CLUSTER=$1" ETCD_INITIAL_CLUSTER_STATE=existing
)sh";

} // namespace

QString etcdScheme(const Project &project)
{
    return project.security.tls ? QStringLiteral("https") : QStringLiteral("http");
}

Command etcdScript(const Project &project, const char *body, const QStringList &arguments)
{
    QStringList all{QStringLiteral("%1://127.0.0.1:%2").arg(etcdScheme(project)).arg(project.etcd.clientPort)};
    if (project.security.tls)
        all << tlsAuthorityFile(project.cluster) << tlsCertificateFile(project.cluster, QStringLiteral("etcd"))
            << tlsKeyFile(project.cluster, QStringLiteral("etcd"));
    else
        all << QString() << QString() << QString();
    all << project.etcdService();
    return Command::script(QString::fromLatin1(head) + QString::fromLatin1(body), all + arguments).within(120s);
}

QString etcdPeerUrl(const Project &project, const Host &voter)
{
    return QStringLiteral("%1://%2:%3")
        .arg(etcdScheme(project), inUrl(voter.memberAddress()))
        .arg(project.etcd.peerPort);
}

Command addEtcdLearner(const Project &project, const Host &host)
{
    const QString url = etcdPeerUrl(project, host);
    return etcdScript(project, addScript, {host.name, url})
        .shownAs(QStringLiteral("etcdctl member add %1 --learner --peer-urls=%2").arg(host.name, url));
}

Command promoteEtcdLearner(const Project &project, const Host &host)
{
    return etcdScript(project, voteScript, {host.name})
        .shownAs(QStringLiteral("etcdctl member promote (%1)").arg(host.name));
}

Command removeEtcdMembers(const Project &project, const QStringList &peerUrls)
{
    return etcdScript(project, removeScript, peerUrls)
        .shownAs(QStringLiteral("etcdctl member remove (%1)").arg(peerUrls.join(QLatin1String(", "))));
}

Command putOldEtcdMemberAside(const Project &project, const QString &data)
{
    return Command::script(QString::fromLatin1(asideScript), {data, project.etcdService()})
        .shownAs(PlanText::tr("systemctl stop %2; if it is there, mv %1/member %1/member.left-<time>")
                     .arg(data, project.etcdService()));
}

Command joinRunningEtcd(const Project &project, const QString &cluster)
{
    return etcdScript(project, joinScript, {cluster})
        .shownAs(PlanText::tr("start etcd once with ETCD_INITIAL_CLUSTER_STATE=existing"));
}

} // namespace howdah
