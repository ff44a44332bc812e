#include "core/resource/package_commands.h"

#include "core/resource/resource_text.h"
#include "core/tools/host_script.h"

namespace howdah {

namespace {

using namespace std::chrono_literals;

// dnf waits by itself for another one that is at work, and no package of the family starts a service. Answering yes takes the keys that the
// repositories' own files name.
Command dnfInstall(const QStringList &names, const QString &directory)
{
    QStringList words{QStringLiteral("--setopt=install_weak_deps=False")};
    if (!directory.isEmpty())
        words << QStringLiteral("--repofrompath=howdah-carried,") + directory << QStringLiteral("--repo=howdah-carried")
              << QStringLiteral("--setopt=howdah-carried.module_hotfixes=1") << QStringLiteral("--nogpgcheck")
              << QStringLiteral("--refresh"); // dnf would go by the index of an earlier try for two days
    words << QStringLiteral("install") << QStringLiteral("--") << names;
    return Command::script(hostScript("dnf_install.sh"), words)
        .detached(QStringLiteral("packages"))
        .within(3600s)
        .shownAs(ResourceText::tr("dnf -y %1\n(if this replaces OpenSSL, openssh-server is upgraded with it)")
                     .arg(words.join(QLatin1Char(' '))));
}

Command dnfUpgrade()
{
    const QStringList words{QStringLiteral("--refresh"), QStringLiteral("upgrade")};
    return Command::script(hostScript("dnf_upgrade.sh"), words)
        .detached(QStringLiteral("os-upgrade"))
        .within(7200s)
        .shownAs(QStringLiteral("dnf -y ") + words.join(QLatin1Char(' ')));
}

Command dnfRefresh()
{
    return Command::program({QStringLiteral("dnf"), QStringLiteral("-y"), QStringLiteral("-q"),
                             QStringLiteral("makecache"), QStringLiteral("--refresh")})
        .within(600s);
}

} // namespace

PackageManager dnfManager()
{
    return {dnfInstall, dnfUpgrade, dnfRefresh, QLatin1Char('-')};
}

} // namespace howdah
