#include "core/preflight/fact_checks.h"

#include "core/base/amount.h"
#include "core/plan/recipes/os/locale.h"
#include "core/platform/platform.h"
#include "core/preflight/preflight_text.h"

namespace howdah {

namespace {

constexpr qint64 mebi = 1024LL * 1024;
// A machine sold with 512 MiB shows less: the kernel keeps some for itself.
constexpr qint64 leastMemory = 440 * mebi;

QString size(qint64 bytes)
{
    return dataSizeText(bytes, 1);
}

void checkOs(const Project &project, const Host &host, const HostFacts &facts, PreflightItems &items)
{
    const Result<Platform> platform = platformFor(project, facts.os);
    if (!platform) {
        items.problem(facts.host, "os", platform.error().what, platform.error().hint);
        return;
    }
    const QString postgres =
        host.has(Role::Postgres) ? QStringLiteral(", PostgreSQL %1").arg(platform->postgresVersion) : QString();
    items.ok(facts.host, "os", QStringLiteral("%1, %2%3").arg(facts.os.prettyName, facts.os.architecture, postgres));
}

void checkMemory(const Project &project, const Host &host, const HostFacts &facts, PreflightItems &items)
{
    const qint64 forPackages = platformFor(project, facts.os).value_or(Platform()).memoryForPackages;
    const QString has = PreflightText::tr("%1 of memory, %2 cores").arg(size(facts.memory)).arg(facts.cores);
    if (facts.memory <= 0)
        items.notChecked(host.name, "memory", PreflightText::tr("could not determine the host's memory size"));
    else if (facts.memory < forPackages && (facts.memory >= leastMemory || !host.has(Role::Postgres)))
        items.warning(host.name, "memory",
                      PreflightText::tr("%1 can run out of memory when it installs or updates packages (%2)")
                          .arg(facts.packageManager, has),
                      PreflightText::tr("provide at least 2 GiB, or add swap space"));
    else if (facts.memory >= leastMemory)
        items.ok(host.name, "memory", has);
    else if (host.has(Role::Postgres))
        items.problem(host.name, "memory",
                      PreflightText::tr("not enough memory for PostgreSQL and Patroni (%1)").arg(has),
                      PreflightText::tr("provide at least 512 MiB, and 2 GiB or more for production"));
    else
        items.warning(host.name, "memory", PreflightText::tr("low memory (%1)").arg(has),
                      PreflightText::tr("provide at least 512 MiB"));
}

void checkReboot(const Project &project, const HostFacts &facts, PreflightItems &items)
{
    if (!facts.rebootRequired)
        return;
    if (project.os.upgrade && project.os.allowReboot)
        items.ok(facts.host, "reboot", PreflightText::tr("a reboot is pending; the deployment will reboot the host"));
    else
        items.warning(facts.host, "reboot", PreflightText::tr("a reboot has been pending since the last upgrade"),
                      PreflightText::tr(
                          "reboot the host before putting it into service, or enable os.upgrade and os.allow_reboot"));
}

// That there is none at all is the planner's to refuse: a host that needs no package needs no manager.
void checkPackageManager(const HostFacts &facts, PreflightItems &items)
{
    if (facts.packageManagerBusy)
        items.warning(facts.host, "package-manager",
                      PreflightText::tr("%1 is in use by %2")
                          .arg(facts.packageManager, facts.packageManagerHolder.isEmpty()
                                                         ? PreflightText::tr("another process")
                                                         : facts.packageManagerHolder),
                      PreflightText::tr("the deployment waits up to 10 minutes for that process to finish"));
    else if (!facts.packageManager.isEmpty())
        items.ok(facts.host, "package-manager", PreflightText::tr("%1 is idle").arg(facts.packageManager));
}

/// The planner lets nobody join who sorts otherwise; who is a member already has data that serve somebody.
void checkSorting(const PreflightInput &input, PreflightItems &items)
{
    const QString &locale = input.project.postgres.locale;
    const HostFacts *first = nullptr;
    for (const Host *member : input.project.withRole(Role::Postgres)) {
        const auto facts = input.facts.constFind(member->name);
        if (facts == input.facts.constEnd() || facts->libc.isEmpty() || facts->control.isEmpty())
            continue;
        if (first == nullptr)
            first = &*facts;
        else if (maySortDifferently(locale, facts->libc, first->libc))
            items.warning(
                member->name, "sorting",
                PreflightText::tr(
                    "this host has %1 but %2 has %3, and these versions can sort text differently in locale "
                    "%4: after a switchover or failover, index scans can miss existing rows")
                    .arg(facts->libc, first->host, first->libc, locale),
                PreflightText::tr(
                    "use the same operating system release on all members, then run REINDEX DATABASE on the leader"));
    }
}

} // namespace

void fact_check::system(const PreflightInput &input, PreflightItems &items)
{
    for (const Host &host : input.project.hosts) {
        const auto facts = input.facts.constFind(host.name);
        if (facts == input.facts.constEnd())
            continue;
        checkOs(input.project, host, *facts, items);
        checkMemory(input.project, host, *facts, items);
        checkReboot(input.project, *facts, items);
        checkPackageManager(*facts, items);
    }
    checkSorting(input, items);
}

} // namespace howdah
