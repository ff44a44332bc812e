#include "core/resource/packages.h"

#include "core/resource/package_commands.h"
#include "core/resource/resource_text.h"

namespace howdah {

namespace {

Blocked unknownManager(const HostFacts &facts)
{
    return Blocked{refusal("unsupported-system",
                           ResourceText::tr("%1 has no supported package manager").arg(facts.host),
                           ResourceText::tr("Howdah supports apt-get and dnf"))};
}

} // namespace

std::optional<PackageManager> packageManagerOf(const HostFacts &facts)
{
    if (facts.packageManager == QLatin1String("apt"))
        return aptManager();
    if (facts.packageManager == QLatin1String("dnf"))
        return dnfManager();
    return std::nullopt;
}

QStringList Packages::missing(const HostFacts &facts) const
{
    QStringList absent;
    for (const QString &name : names) {
        if (!facts.installed.contains(name) && !absent.contains(name))
            absent.append(name);
    }
    return absent;
}

Check Packages::check(const HostFacts &facts) const
{
    const QStringList absent = missing(facts);
    if (absent.isEmpty())
        return Unchanged{QStringLiteral("all packages are installed")};
    const std::optional<PackageManager> manager = packageManagerOf(facts);
    if (!manager)
        return unknownManager(facts);
    Change change;
    change.summary = ResourceText::tr("Install %1").arg(absent.join(QStringLiteral(", ")));
    change.commands.push_back(manager->install(absent, directory));
    return change;
}

Check UpToDateSystem::check(const HostFacts &facts) const
{
    if (facts.upgradable == 0)
        return Unchanged{QStringLiteral("all packages are up to date")};
    const std::optional<PackageManager> manager = packageManagerOf(facts);
    if (!manager)
        return unknownManager(facts);
    Change change;
    change.summary = ResourceText::tr("Upgrade the operating system (%1 packages)").arg(facts.upgradable);
    change.commands.push_back(manager->upgrade());
    return change;
}

} // namespace howdah
