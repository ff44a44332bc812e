#include "core/preflight/fact_checks.h"

#include "core/base/amount.h"
#include "core/facts/host/clock_skew.h"
#include "core/preflight/preflight_text.h"

#include <cstdlib>

namespace howdah {

namespace {

constexpr qint64 worthAWarning = 1000; // milliseconds
constexpr qint64 harmful = 5000;       // etcd's leases and Patroni's locks are told apart by seconds

QString seconds(qint64 milliseconds)
{
    return fractionText(static_cast<double>(std::llabs(milliseconds)) / 1000, 1) + QStringLiteral(" s");
}

QString direction(qint64 skew)
{
    return skew < 0 ? PreflightText::tr("behind") : PreflightText::tr("ahead of");
}

void checkClock(const HostFacts &facts, const HostFacts &reference, PreflightItems &items)
{
    const qint64 apart = facts.clockSkew - reference.clockSkew;
    const QString hint = facts.timeService.isEmpty()
                             ? PreflightText::tr("correct the clock and enable time synchronization (os.time_sync)")
                             : PreflightText::tr("run timedatectl to find out why %1 is not synchronizing the clock")
                                   .arg(facts.timeService);
    const QString text =
        PreflightText::tr("clock is %1 %2 the clock on %3").arg(seconds(apart), direction(apart), reference.host);
    if (std::llabs(apart) > worthAWarning)
        items.add({facts.host, reference.host, QStringLiteral("clock"),
                   std::llabs(apart) > harmful ? Verdict::Problem : Verdict::Warning, text, hint});
    else if (std::llabs(facts.clockSkew) > worthAWarning)
        items.ok(facts.host, "clock",
                 PreflightText::tr("clock is in sync with the other hosts (%1 %2 this computer)")
                     .arg(seconds(facts.clockSkew), direction(facts.clockSkew)));
    else
        items.ok(facts.host, "clock", PreflightText::tr("clock is in sync with the other hosts"));
}

void checkTimeService(const Project &project, const HostFacts &facts, PreflightItems &items)
{
    if (facts.container)
        items.ok(facts.host, "time-service",
                 PreflightText::tr("runs in a container, which uses the clock of its host machine"));
    else if (facts.timeService.isEmpty() && project.os.timeSync)
        items.ok(facts.host, "time-service",
                 PreflightText::tr("no time synchronization service yet; the deployment will install one"));
    else if (facts.timeService.isEmpty())
        items.warning(facts.host, "time-service", PreflightText::tr("no time synchronization service is running"),
                      PreflightText::tr("enable os.time_sync, or run your own NTP service"));
    else if (!facts.timeSynchronized)
        items.warning(facts.host, "time-service",
                      PreflightText::tr("%1 is running but has not synchronized the clock").arg(facts.timeService),
                      PreflightText::tr("check that the host can reach its NTP servers (UDP port 123)"));
    else
        items.ok(facts.host, "time-service", PreflightText::tr("clock is synchronized by %1").arg(facts.timeService));
}

} // namespace

void fact_check::clocks(const PreflightInput &input, PreflightItems &items)
{
    const HostFacts *reference = middleClock(input.facts);
    for (const Host &host : input.project.hosts) {
        const auto facts = input.facts.constFind(host.name);
        if (facts == input.facts.constEnd())
            continue;
        checkClock(*facts, *reference, items);
        checkTimeService(input.project, *facts, items);
    }
}

} // namespace howdah
