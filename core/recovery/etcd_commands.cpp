#include "core/recovery/etcd_commands.h"

#include "core/plan/etcd_member_commands.h"
#include "core/platform/platform.h"
#include "core/recovery/recovery_request.h"
#include "core/recovery/recovery_text.h"

namespace howdah {

namespace {

using namespace std::chrono_literals;

constexpr auto keepScript = R"sh(data=$1 kept=$2
if [ -d "$kept" ]; then exit 0; fi
if [ ! -d "$data/member" ]; then
    echo "$data holds no data of etcd" >&2
    exit 1
fi
needed=$(du -sk "$data" | cut -f 1) free=$(df -Pk "$data" | awk 'NR == 2 { print $4 }')
if [ "$free" -lt $((needed + 65536)) ]; then
    echo "no room for a copy of $data: it takes $needed KiB, and $free are free" >&2
    exit 1
fi
# Under its name only when it is whole.
[ ! -e "$kept.part" ] || mv "$kept.part" "$kept.part.$(date +%s)"
cp -a "$data" "$kept.part"
sync -f "$kept.part"
mv "$kept.part" "$kept"
)sh";

constexpr auto forceScript = R"sh(systemctl stop "$service"
start_once ETCD_FORCE_NEW_CLUSTER=true
# Once more without it: what serves from now on is what any later start brings.
systemctl restart "$service"
until_so 60 serves || { etcd_says_why; exit 1; }
)sh";

constexpr auto joinScript = R"sh(data=$1 kept=$2
shift 2
read -r cluster
for settings; do [ ! -e "$settings" ] || break; done
# Repeated after a lost connection, what lies there is the new member's own: without that it could not come back under its number.
mark=/run/howdah-joined-${kept##*/}
if [ ! -e "$mark" ]; then
    systemctl stop "$service"
    if [ -d "$data" ] && [ -n "$(ls -A "$data")" ]; then
        if [ -e "$kept" ]; then kept=$kept.$(date +%s); fi
        mv "$data" "$kept"
    fi
    install -d -o etcd -g etcd -m 0700 "$data"
    : >"$mark"
fi
start_once "ETCD_INITIAL_CLUSTER=$cluster" ETCD_INITIAL_CLUSTER_STATE=existing
# Should it lose its data, it must not begin by itself: the next deployment takes it in anew then.
own=$(printf '%s\n' "$cluster" | tr , '\n' | grep "^$(sed -n 's/^ETCD_NAME=//p' "$settings")=")
sed -i -e "s|^ETCD_INITIAL_CLUSTER=.*|ETCD_INITIAL_CLUSTER=$own|" -e 's/^ETCD_INITIAL_CLUSTER_STATE=.*/ETCD_INITIAL_CLUSTER_STATE=existing/' "$settings"
sync -f "$settings"
)sh";

constexpr auto compactScript =
    R"sh(revision=$(etcdctl --command-timeout=5s endpoint status -w json | sed -n 's/.*"revision":\([0-9]*\).*/\1/p')
answer=$(etcdctl --command-timeout=300s compact --physical "$revision" 2>&1) || case $answer in
    *'has been compacted'*) ;;
    *)
        printf '%s\n' "$answer" >&2
        exit 1
        ;;
esac
)sh";

constexpr auto disarmScript = R"sh(etcdctl --command-timeout=10s alarm disarm
# A lease is refused where there is no room still, and leaves no trace.
if ! answer=$(etcdctl --command-timeout=10s lease grant 5 2>&1); then
    printf '%s\n' "$answer" >&2
    echo 'etcd is full of keys that are in use. Most of them begin with:' >&2
    etcdctl --command-timeout=30s get '' --prefix --keys-only | grep . | cut -d / -f 1-3 | sort | uniq -c | sort -rn | head -n 3 >&2
    echo 'Remove what is not of this cluster: it lies below /service/' >&2
    exit 1
fi
)sh";

constexpr auto forgetScript = R"sh(for key in status optime/leader sync failover; do
    etcdctl --command-timeout=10s del "/service/$1/$key" >/dev/null
done
)sh";

} // namespace

Command startEtcd(const Project &project)
{
    return Command::script(
               QStringLiteral("systemctl reset-failed \"$1\" 2>/dev/null || :\nsystemctl --no-block start \"$1\"\n"),
               {project.etcdService()})
        .shownAs(QStringLiteral("systemctl --no-block start ") + project.etcdService());
}

Command stopEtcd(const Project &project)
{
    // A host that was set up anew has no etcd that could answer.
    return Command::script(QStringLiteral("state=$(systemctl show -p LoadState --value \"$1\")\n"
                                          "[ \"$state\" = not-found ] || systemctl stop \"$1\"\n"),
                           {project.etcdService()})
        .shownAs(QStringLiteral("systemctl stop ") + project.etcdService());
}

QString keptEtcdData(const Project &project, const QString &stamp)
{
    return QStringLiteral("%1.before-recovery-%2").arg(etcdDataDirectory(project), stamp);
}

Command keepEtcdData(const Project &project, const QString &stamp)
{
    return Command::script(QString::fromLatin1(keepScript), {etcdDataDirectory(project), keptEtcdData(project, stamp)})
        .within(600s)
        .shownAs(QStringLiteral("cp -a %1 %2").arg(etcdDataDirectory(project), keptEtcdData(project, stamp)));
}

Command forceEtcd(const Project &project)
{
    return etcdScript(project, forceScript, {})
        .shownAs(RecoveryText::tr("start etcd once with ETCD_FORCE_NEW_CLUSTER=true, and again without it"));
}

Command joinEtcd(const Project &project, const QString &stamp)
{
    return etcdScript(project, joinScript,
                      QStringList{etcdDataDirectory(project), keptEtcdData(project, stamp)}
                          + allPlatforms(project).etcdEnvironmentFiles)
        .shownAs(
            RecoveryText::tr("rename what data etcd has, and start it once with ETCD_INITIAL_CLUSTER_STATE=existing"));
}

Command compactEtcd(const Project &project)
{
    return etcdScript(project, compactScript, {})
        .within(320s)
        .shownAs(RecoveryText::tr("etcdctl compact --physical (the newest revision)"));
}

Command defragmentEtcd(const Project &project)
{
    return etcdScript(project, "etcdctl --command-timeout=600s defrag\n", {})
        .within(620s)
        .shownAs(QStringLiteral("etcdctl defrag"));
}

Command disarmEtcd(const Project &project)
{
    return etcdScript(project, disarmScript, {}).shownAs(QStringLiteral("etcdctl alarm disarm"));
}

Command forgetPosition(const Project &project)
{
    return etcdScript(project, forgetScript, {project.cluster})
        .shownAs(RecoveryText::tr("remove the keys status, sync and failover below /service/%1").arg(project.cluster));
}

} // namespace howdah
