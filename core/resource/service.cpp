#include "core/resource/service.h"

#include "core/resource/resource_text.h"

namespace howdah {

namespace {

/// The units that each verb of systemctl is for.
struct Due {
    bool daemonReload = false;
    QStringList enable;
    QStringList resetFailed;
    QStringList start;
    QStringList restart;
    QStringList reload;
    QStringList startOrReload;
    QStringList stopped; ///< by a restart
    bool wasUnderWay = false;

    void add(const Service &wanted, const QString &unit, const UnitFact &found);
};

void Due::add(const Service &wanted, const QString &unit, const UnitFact &found)
{
    const bool runs = found.active == QLatin1String("active") || found.active == QLatin1String("reloading");
    const bool starting = found.active == QLatin1String("activating");
    daemonReload = daemonReload || wanted.unitFileChanged || found.needsReload;
    if (found.enabled != QLatin1String("enabled") && found.enabled != QLatin1String("static"))
        enable << unit;
    if (runs && wanted.onChange != OnChange::Restart) {
        if (wanted.onChange == OnChange::Reload)
            reload << unit;
        return;
    }
    if (found.active == QLatin1String("failed") || starting) // also sets the count of its restarts back
        resetFailed << unit;
    // One that is still starting, or that its package has started meanwhile, has read the settings of before: a start would do nothing.
    const bool again = wanted.onChange == OnChange::Restart || (starting && wanted.onChange != OnChange::Nothing);
    // A reboot after planning starts an enabled unit with its old settings, too. A package may have enabled the unit by then.
    const bool mayBeBooted = !wanted.unitFileChanged || found.enabled == QLatin1String("enabled");
    if (again)
        restart << unit;
    else
        (wanted.onChange == OnChange::Reload && mayBeBooted ? startOrReload : start) << unit;
    wasUnderWay = wasUnderWay || (again && (runs || starting));
    if (runs)
        stopped << unit;
}

Command systemctl(const QString &words, const QStringList &units = {})
{
    return Command::program(QStringList{QStringLiteral("systemctl")} + words.split(QLatin1Char(' ')) + units);
}

/// Ends with a reload of its own. Debian's links for a start without systemd are left alone: they would cost two more.
Command enabling(const QStringList &units)
{
    const Command plain = systemctl(QStringLiteral("enable"), units);
    return Command::program(QStringList{QStringLiteral("env"), QStringLiteral("SYSTEMCTL_SKIP_SYSV=1")} + plain.argv())
        .shownAs(plain.display());
}

std::vector<Command> commandsFor(const Due &due, const Service &wanted)
{
    std::vector<Command> commands;
    if (!due.enable.isEmpty())
        commands.push_back(enabling(due.enable).within(wanted.limit));
    else if (due.daemonReload)
        commands.push_back(systemctl(QStringLiteral("daemon-reload")).within(wanted.limit));
    const QString how = wanted.await ? QString() : QStringLiteral(" --no-block");
    for (const auto &[words, units] :
         {std::pair{QStringLiteral("reset-failed"), due.resetFailed},
          std::pair{QStringLiteral("start") + how, due.start}, std::pair{QStringLiteral("restart") + how, due.restart},
          std::pair{QStringLiteral("reload-or-restart") + how, due.startOrReload},
          std::pair{QStringLiteral("reload"), due.reload}}) {
        if (!units.isEmpty())
            commands.push_back(systemctl(words, units).within(wanted.limit));
    }
    return commands;
}

QString inWords(const Due &due)
{
    QStringList done;
    if (!due.enable.isEmpty())
        done << ResourceText::tr("enable");
    if (!due.start.isEmpty() || !due.startOrReload.isEmpty() || !due.restart.isEmpty())
        done << (due.wasUnderWay ? ResourceText::tr("restart") : ResourceText::tr("start"));
    if (!due.reload.isEmpty())
        done << ResourceText::tr("reload");
    return done.isEmpty() ? ResourceText::tr("reload the unit file") : done.join(QStringLiteral(", "));
}

} // namespace

Check Service::check(const HostFacts &facts) const
{
    const QStringList all = QStringList{unit} + alike;
    Due due;
    for (const QString &one : all) {
        const UnitFact found = facts.unit(one);
        if (found.enabled.startsWith(QLatin1String("masked")))
            return Blocked{refusal(
                "service-masked", ResourceText::tr("%1 on %2 is masked and cannot be started").arg(one, facts.host),
                ResourceText::tr("find out why the unit was masked; if it may run again, run: systemctl unmask %1")
                    .arg(one))};
        due.add(*this, one, found);
    }
    Change change;
    change.commands = commandsFor(due, *this);
    if (change.commands.empty())
        return Unchanged{QStringLiteral("%1 is enabled and running").arg(unit)};
    change.summary = QStringLiteral("%1: %2").arg(all.join(QStringLiteral(", ")), inWords(due));
    change.restarts = due.stopped;
    if (!due.reload.isEmpty())
        change.restarts += reloadInterrupts;
    return change;
}

Check StoppedService::check(const HostFacts &facts) const
{
    const UnitFact found = facts.unit(unit);
    const bool runs = found.active == QLatin1String("active") || found.active == QLatin1String("activating");
    if (!runs && found.enabled != QLatin1String("enabled"))
        return Unchanged{QStringLiteral("%1 is not running").arg(unit)};
    Change change;
    change.summary = ResourceText::tr("Stop and disable %1: %2").arg(unit, because);
    change.commands.push_back(
        Command::program({QStringLiteral("systemctl"), QStringLiteral("disable"), QStringLiteral("--now"), unit}));
    if (runs)
        change.restarts << unit;
    return change;
}

} // namespace howdah
