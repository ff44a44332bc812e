#include "core/plan/plan_text.h"
#include "core/plan/recipes/haproxy/shared_balancer.h"
#include "core/plan/recipes/packages/kept_libraries.h"
#include "core/plan/recipes/patroni/await_member.h"
#include "core/plan/recipes/recipes.h"

#include "core/resource/act.h"
#include "core/resource/packages.h"
#include "core/resource/service.h"
#include "core/tools/host_script.h"

namespace howdah {

namespace {

using namespace std::chrono_literals;

/// The next host has its turn when this one carries its part again: else two could be missing at once.
void awaitItsPart(const PlanContext &context, const Host &host, StepBuilder &step)
{
    if (host.has(Role::Etcd) && context.factsOf(host).hasQuorum())
        step.follow(PlanText::tr("Wait until etcd is healthy again"), awaitEtcd(context.project));
    if (saysRunning(context.factsOf(host)))
        step.follow(PlanText::tr("Wait until PostgreSQL is running again"),
                    awaitMember(context, host, MemberStart::Rejoin, false));
}

/// The hosts whose upgrade comes before this one's: those before it in the project, and for the leader all others, so that a running cluster
/// changes its leader once.
QStringList upgradedBefore(const PlanContext &context, const Host &host)
{
    const auto isLeader = [&](const Host &one) {
        return context.leader != nullptr && one.name == context.leader->name;
    };
    QStringList steps;
    bool passed = false;
    for (const Host &other : context.project.hosts) {
        passed = passed || other.name == host.name;
        if (other.name != host.name && !isLeader(other) && (isLeader(host) || !passed))
            steps << stepId(other, "os") << stepId(other, "reboot");
    }
    return steps;
}

/// Of a member with data, whose databases name libraries.
Act upgradeOfMember(const PlanContext &context, const Host &host, const Change &upgrade)
{
    return Act::always(upgrade.summary, keepingLibraries(context.platformOf(host).binDir, upgrade.commands));
}

void planUpgrade(const PlanContext &context, const Host &host, PlanBuilder &plan)
{
    const HostFacts &facts = context.factsOf(host);
    StepBuilder upgrade(stepId(host, "os"), facts, PlanText::tr("Upgrade the operating system"));
    const Check wanted = UpToDateSystem{}.check(facts);
    const Change *change = std::get_if<Change>(&wanted);
    const bool upgrades = change != nullptr && !facts.control.isEmpty()
                              ? upgrade.add(upgradeOfMember(context, host, *change))
                              : upgrade.add(UpToDateSystem{});
    if (upgrades)
        upgrade.note(sharedBalancerNotes(context.project.cluster, facts, SharedEffect::PackageRestart));
    // One host after the other, so that a running cluster keeps its quorum: an upgrade restarts services, too.
    const QStringList before = context.initialized ? upgradedBefore(context, host) : QStringList();
    upgrade.needs(before);
    awaitItsPart(context, host, upgrade);
    plan.add(std::move(upgrade));

    StepBuilder reboot(stepId(host, "reboot"), facts, PlanText::tr("Reboot if the upgrade requires it"));
    reboot.needs(stepId(host, "os"));
    if (context.project.os.allowReboot && (upgrades || facts.rebootRequired)) {
        reboot.needs(before); // the host may need a reboot alone
        reboot.add(
            Act::always(PlanText::tr("Reboot if required"), {rebootIfNeeded()}, {PlanText::tr("the whole host")}));
        reboot.note(sharedBalancerNotes(context.project.cluster, facts, SharedEffect::Reboot));
        awaitItsPart(context, host, reboot);
    }
    plan.add(std::move(reboot));
}

void planTime(const PlanContext &context, const Host &host, PlanBuilder &plan)
{
    const HostFacts &facts = context.factsOf(host);
    const Platform &platform = context.platformOf(host);
    StepBuilder step(stepId(host, "time"), facts, PlanText::tr("Synchronize the clock"));
    step.needs(stepId(host, "packages"));
    // A container has its machine's clock and cannot set it.
    if (context.project.os.timeSync && !facts.container && facts.timeService.isEmpty())
        step.add(Service{platform.timeUnit});
    plan.add(std::move(step));
}

/// PostgreSQL logs to the systemd journal, and what explains a crash or a watchdog reset was written before the reboot.
void planPersistentJournal(const PlanContext &context, const Host &host, PlanBuilder &plan)
{
    const QString &directory = context.platformOf(host).journalDirectory;
    const HostFacts &facts = context.factsOf(host);
    StepBuilder step(stepId(host, "journal"), facts, PlanText::tr("Keep the systemd journal across reboots"));
    if (!directory.isEmpty() && facts.file(directory).kind == FileKind::Absent) {
        const auto label =
            QStringLiteral("mkdir -p %1\nsystemd-tmpfiles --create --prefix %1 || :\njournalctl --flush");
        step.add(Act::always(
            PlanText::tr("Create %1").arg(directory),
            {Command::script(hostScript("persist_journal.sh"), {directory}).shownAs(label.arg(directory))}));
    }
    plan.add(std::move(step));
}

/// Where voters of etcd are down and just enough are left, one more that restarts would stop the cluster.
void refuseToLoseQuorum(const PlanContext &context, PlanBuilder &plan)
{
    const std::vector<const Host *> voters = context.project.withRole(Role::Etcd);
    QStringList down;
    bool touches = false;
    for (const Host *voter : voters) {
        const HostFacts &facts = context.factsOf(*voter);
        if (!facts.hasQuorum())
            down << voter->name;
        else
            touches = touches || facts.upgradable > 0 || (context.project.os.allowReboot && facts.rebootRequired);
    }
    const auto all = static_cast<qsizetype>(voters.size());
    if (!context.initialized || !touches || down.isEmpty() || all - down.size() != all / 2 + 1)
        return;
    plan.refuse(refusal("etcd-quorum",
                        PlanText::tr("etcd is down on %1, and the upgrade would stop another of its %2 members: etcd "
                                     "would lose quorum and the cluster would stop accepting writes")
                            .arg(down.join(QStringLiteral(", ")))
                            .arg(all),
                        PlanText::tr("first deploy with os.upgrade: false to start etcd, then upgrade")));
}

} // namespace

Command rebootIfNeeded()
{
    return Command::script(hostScript("reboot_if_required.sh"), {QString::number(noRebootNeeded)})
        .reboot()
        .within(300s)
        .shownAs(PlanText::tr("systemctl reboot, if a kernel was installed since boot, /run/reboot-required exists, or "
                              "dnf needs-restarting requires it"));
}

void planOperatingSystem(const PlanContext &context, PlanBuilder &plan)
{
    if (context.project.os.upgrade)
        refuseToLoseQuorum(context, plan);
    for (const Host &host : context.project.hosts) {
        if (context.project.os.upgrade)
            planUpgrade(context, host, plan);
        planTime(context, host, plan);
        planPersistentJournal(context, host, plan);
    }
}

} // namespace howdah
