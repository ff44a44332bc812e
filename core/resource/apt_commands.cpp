#include "core/resource/package_commands.h"

#include "core/resource/resource_text.h"
#include "core/tools/host_script.h"

namespace howdah {

namespace {

using namespace std::chrono_literals;

Command aptInstall(const QStringList &names, const QString &directory)
{
    if (!directory.isEmpty()) {
        return Command::script(hostScript("apt_install_offline.sh"), QStringList(directory) + names)
            .detached(QStringLiteral("packages"))
            .within(3600s)
            .shownAs(ResourceText::tr("apt-get install --no-install-recommends -- %1\n(only from %2; policy-rc.d "
                                      "prevents services from starting during the installation)")
                         .arg(names.join(QLatin1Char(' ')), directory));
    }
    return Command::script(hostScript("apt_install.sh"), names)
        .detached(QStringLiteral("packages"))
        .within(3600s)
        .shownAs(ResourceText::tr("apt-get update\napt-get install --no-install-recommends -- %1\n(policy-rc.d "
                                  "prevents services from starting during the installation)")
                     .arg(names.join(QLatin1Char(' '))));
}

Command aptUpgrade()
{
    return Command::script(hostScript("apt_upgrade.sh"))
        .detached(QStringLiteral("os-upgrade"))
        .within(7200s)
        .shownAs(QStringLiteral("apt-get update\napt-get full-upgrade"));
}

Command aptRefresh()
{
    return Command::script(hostScript("apt_refresh.sh")).within(900s).shownAs(QStringLiteral("apt-get update"));
}

} // namespace

PackageManager aptManager()
{
    return {aptInstall, aptUpgrade, aptRefresh, QLatin1Char('=')};
}

} // namespace howdah
