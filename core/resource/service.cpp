#include "core/resource/service.h"

#include "core/resource/resource_text.h"

namespace howdah {

namespace {

/// The words for systemctl that make the unit run with the settings that it has now.
QStringList startWords(const Service &wanted, bool restarts)
{
    QStringList words{restarts ? QStringLiteral("restart") : QStringLiteral("start")};
    if (!wanted.await)
        words << QStringLiteral("--no-block");
    return words << wanted.unit;
}

} // namespace

Check Service::check(const HostFacts &facts) const
{
    const UnitFact found = facts.unit(unit);
    const bool runs = found.active == QLatin1String("active") || found.active == QLatin1String("reloading");
    const bool starting = found.active == QLatin1String("activating");
    const bool enabled = found.enabled == QLatin1String("enabled") || found.enabled == QLatin1String("static");

    Change change;
    QStringList done;
    const auto systemctl = [&](const QStringList &words) {
        change.commands.push_back(Command::program(QStringList{QStringLiteral("systemctl")} + words).within(limit));
    };

    // Enabling ends with a reload of its own.
    if ((unitFileChanged || found.needsReload) && enabled)
        systemctl({QStringLiteral("daemon-reload")});
    if (found.enabled.startsWith(QLatin1String("masked")))
        return Blocked{
            Error{ErrorKind::Blocked,
                  ResourceText::tr("%1 on %2 is masked: somebody decided that it must not run").arg(unit, facts.host),
                  ResourceText::tr("systemctl unmask %1, if that is no longer so").arg(unit),
                  {}}};
    if (!enabled) {
        systemctl({QStringLiteral("enable"), unit});
        done << ResourceText::tr("enable");
    }
    if (!runs || onChange == OnChange::Restart) {
        // One that is still starting, or that its package has started meanwhile, has read the settings of before: a start would do nothing.
        const bool again = runs || onChange == OnChange::Restart || (starting && onChange != OnChange::Nothing);
        if (found.active == QLatin1String("failed") || starting) // also sets the count of its restarts back
            systemctl({QStringLiteral("reset-failed"), unit});
        systemctl(startWords(*this, again));
        done << (again && (runs || starting) ? ResourceText::tr("restart") : ResourceText::tr("start"));
        if (runs)
            change.restarts << unit;
    } else if (onChange == OnChange::Reload) {
        systemctl({QStringLiteral("reload"), unit});
        done << ResourceText::tr("reload");
    }
    if (change.commands.empty())
        return Unchanged{QStringLiteral("%1 is enabled and runs").arg(unit)};
    if (done.isEmpty())
        done << ResourceText::tr("read again");
    change.summary = QStringLiteral("%1: %2").arg(unit, done.join(QStringLiteral(", ")));
    return change;
}

Check StoppedService::check(const HostFacts &facts) const
{
    const UnitFact found = facts.unit(unit);
    const bool runs = found.active == QLatin1String("active") || found.active == QLatin1String("activating");
    if (!runs && found.enabled != QLatin1String("enabled"))
        return Unchanged{QStringLiteral("%1 does not run").arg(unit)};
    Change change;
    change.summary = ResourceText::tr("Stop and disable %1: %2").arg(unit, because);
    change.commands.push_back(
        Command::program({QStringLiteral("systemctl"), QStringLiteral("disable"), QStringLiteral("--now"), unit}));
    if (runs)
        change.restarts << unit;
    return change;
}

} // namespace howdah
