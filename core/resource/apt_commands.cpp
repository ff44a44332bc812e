#include "core/resource/package_commands.h"

#include "core/resource/resource_text.h"

namespace howdah {

namespace {

using namespace std::chrono_literals;

// What a cloud's host does after its first boot is to upgrade itself. dpkg, and apt-get for its lists, then give up at once, whatever
// DPkg::Lock::Timeout says. dpkg --configure -a heals an installation that was cut.
constexpr auto aptPrelude =
    R"sh(export DEBIAN_FRONTEND=noninteractive APT_LISTCHANGES_FRONTEND=none NEEDRESTART_MODE=l
said=/run/howdah-packages
rules=/usr/sbin/policy-rc.d policy=
! grep -qs 'made by howdah' "$rules" || rm -f "$rules" # of a run that was cut
trap 'rm -f "$said" $policy' EXIT
trap 'cat "$said" >&2; exit 143' TERM INT
: >"$said"

patiently() {
    tries=0
    while :; do
        status=0
        "$@" 2>"$said" || status=$?
        tries=$((tries + 1))
        [ "$status" -ne 0 ] && [ "$tries" -le 120 ] && grep -qE 'get lock|frontend lock|lock directory' "$said" || break
        [ "$tries" -gt 1 ] || echo 'Another package manager is at work; this waits for it, ten minutes at most.'
        sleep 5
    done
    cat "$said" >&2
    return "$status"
}
sources=
# The long descriptions are two fifths of the lists, and nobody reads them here. Those that the host has stay.
lean='-o Acquire::Languages=none -o APT::Get::List-Cleanup=0'
# shellcheck disable=SC2086 # a list of options
apt() { patiently apt-get $sources $lean -q -o Acquire::Retries=3 -o Dpkg::Use-Pty=0 -o Dpkg::Options::=--force-confold "$@"; }
)sh";

// A policy-rc.d of somebody else is left as it is. Ours holds services back only while the file in /run is there: one that a power cut
// leaves behind does nothing.
constexpr auto aptInstallScript =
    R"sh(
if [ ! -s "$rules" ]; then
    policy=$rules
    printf '#!/bin/sh\n# made by howdah for one installation: services start when they are configured\n[ ! -e %s ] || exit 101\n' "$said" >"$rules.new"
    chmod 0755 "$rules.new"
    sync "$rules.new" # half of it would let every service start
    mv "$rules.new" "$rules"
fi
patiently dpkg --configure -a --force-confold
apt update --error-on=any
apt -y install --no-install-recommends -- "$@"
)sh";

constexpr auto aptUpgradeScript =
    R"sh(
patiently dpkg --configure -a --force-confold
apt update --error-on=any
apt -y full-upgrade
)sh";

Command aptCommand(const QString &script, const QStringList &arguments = {})
{
    return Command::script(QString::fromLatin1(aptPrelude) + script, arguments);
}

// A directory of packages has no index, and what sources the host has cannot be reached. Their lists stay.
constexpr auto aptCarriedScript = R"sh(directory=$1
shift
(
    cd "$directory"
    find . -name '*.deb' | while IFS= read -r file; do
        dpkg-deb -f "$file"
        printf 'Filename: %s\nSize: %s\nSHA256: %s\n\n' "$file" "$(stat -c %s "$file")" "$(sha256sum "$file" | cut -d ' ' -f 1)"
    done >Packages
    echo "deb [trusted=yes] file:$directory ./" >sources.list
)
sources="-o Dir::Etc::SourceList=$directory/sources.list -o Dir::Etc::SourceParts=/dev/null"
)sh";

Command aptInstall(const QStringList &names, const QString &directory)
{
    const QString install = QString::fromLatin1(aptInstallScript) + packageEpilogue();
    if (!directory.isEmpty()) {
        return aptCommand(QString::fromLatin1(aptCarriedScript) + install, QStringList(directory) + names)
            .detached(QStringLiteral("packages"))
            .within(3600s)
            .shownAs(ResourceText::tr("apt-get install --no-install-recommends -- %1"
                                      "\n(from %2 alone; services are held back by policy-rc.d while this runs)")
                         .arg(names.join(QLatin1Char(' ')), directory));
    }
    return aptCommand(install, names)
        .detached(QStringLiteral("packages"))
        .within(3600s)
        .shownAs(ResourceText::tr("apt-get update\napt-get install --no-install-recommends -- %1"
                                  "\n(services are held back by policy-rc.d while this runs)")
                     .arg(names.join(QLatin1Char(' '))));
}

Command aptUpgrade()
{
    return aptCommand(QString::fromLatin1(aptUpgradeScript) + packageEpilogue())
        .detached(QStringLiteral("os-upgrade"))
        .within(7200s)
        .shownAs(QStringLiteral("apt-get update\napt-get full-upgrade"));
}

Command aptRefresh()
{
    return aptCommand(QStringLiteral("apt update --error-on=any\n"))
        .within(900s)
        .shownAs(QStringLiteral("apt-get update"));
}

} // namespace

PackageManager aptManager()
{
    return {aptInstall, aptUpgrade, aptRefresh, QLatin1Char('=')};
}

} // namespace howdah
