#include "core/workflow/update/host_update.h"

#include "core/facts/host/haproxy_instance.h"
#include "core/facts/host/upstream_version.h"
#include "core/facts/postgres/running_versions.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/haproxy/shared_balancer.h"
#include "core/plan/recipes/os/other_updaters.h"
#include "core/plan/recipes/packages/kept_libraries.h"
#include "core/plan/recipes/patroni/await_member.h"
#include "core/plan/recipes/pooler/pooler_recipe.h"
#include "core/plan/recipes/recipes.h"
#include "core/plan/recipes/virtual_ip/configured_keepalived.h"
#include "core/project/availability/virtual_ip.h"
#include "core/resource/act.h"
#include "core/resource/package_commands.h"
#include "core/tools/host_script.h"
#include "core/workflow/update/newer_packages.h"
#include "core/workflow/update/service_restarts.h"
#include "core/workflow/update/update_commands.h"

#include <algorithm>

namespace howdah {

HostUpdate::HostUpdate(const PlanContext &context, const Host &host, bool system)
    : context_(context),
      host_(host),
      facts_(context.factsOf(host)),
      platform_(context.platformOf(host)),
      newer_(newerPackages(context, host)),
      system_(system),
      haproxyUnit_(haproxyInstance(context.project.cluster, facts_).unit),
      patroni_(facts_, context.paths.patroniUnit(), UnreadSettings::Of::Program),
      etcd_(facts_, platform_.etcdUnit, UnreadSettings::Of::Program),
      haproxy_(facts_, haproxyUnit_, UnreadSettings::Of::Program),
      keepalived_(facts_, keepalivedUnit(context.project), UnreadSettings::Of::Program)
{}

bool HostUpdate::isAway() const
{
    return (host_.has(Role::Postgres) && !saysRunning(facts_)) || (host_.has(Role::Etcd) && !facts_.hasQuorum());
}

bool HostUpdate::wasCut() const
{
    // A power cut takes the marks with it, and may leave half a package.
    const bool lacksPackage = std::any_of(newer_.keyBegin(), newer_.keyEnd(),
                                          [&](const QString &package) { return !facts_.installed.contains(package); });
    return patroni_.isMarked() || etcd_.isMarked() || (lacksPackage && !facts_.control.isEmpty());
}

bool HostUpdate::touches(Component component) const
{
    return std::any_of(newer_.keyBegin(), newer_.keyEnd(), [&](const QString &package) {
        return component == Component::Postgresql ? isPartOfServer(context_, host_, package)
                                                  : platform_.packagesOf(component).contains(package);
    });
}

bool HostUpdate::mayReboot() const
{
    return system_ && context_.project.os.allowReboot && (facts_.rebootRequired || upgradesAll());
}

bool HostUpdate::isOnlyOneWith(Role role) const
{
    return host_.has(role) && context_.project.withRole(role).size() == 1;
}

bool HostUpdate::runsOldPostgres() const
{
    const auto isOlder = [&](const QVersionNumber &running, Component component) {
        const QVersionNumber installed =
            upstreamVersion(facts_.installed.value(platform_.packagesOf(component).value(0)));
        // A vendor may count its own releases behind PostgreSQL's.
        return !running.isPrefixOf(installed) && running < installed;
    };
    return isOlder(runningPostgres(facts_), Component::Postgresql)
           || isOlder(runningPatroni(facts_), Component::Patroni)
           || !replacedCodeOn(context_.project.postgres.port, facts_).isEmpty()
           || !replacedCodeOn(context_.project.patroni.restPort, facts_).isEmpty();
}

bool HostUpdate::restartsPostgres() const
{
    return host_.has(Role::Postgres)
           && (restartsAll() || patroni_.isMarked() || runsOldPostgres() || touches(Component::Postgresql)
               || touches(Component::Patroni));
}

bool HostUpdate::restartsEtcd() const
{
    return host_.has(Role::Etcd)
           && (restartsAll() || etcd_.isMarked() || isServiceOutdated(ServiceId::Etcd, context_, host_, newer_.keys()));
}

bool HostUpdate::restartsHaproxy() const
{
    return host_.has(Role::Haproxy)
           && (restartsAll() || haproxy_.isMarked()
               || isServiceOutdated(ServiceId::Haproxy, context_, host_, newer_.keys()));
}

void HostUpdate::addTo(StepBuilder &step)
{
    step.interrupts(host_.name);
    keepOtherUpdatersAway(context_, host_, step);
    // The new etcd may need other option names, and a cluster of an earlier release has no unit that selects them.
    if (restartsEtcd() && (addEtcdUnitFile(context_, host_, step) || facts_.unit(platform_.etcdUnit).needsReload))
        step.add(Act::always(PlanText::tr("Reload the systemd configuration"),
                             {Command::program({QStringLiteral("systemctl"), QStringLiteral("daemon-reload")})}));
    // A run that is cut behind the packages leaves these marks, and the next one begins with the restarts.
    patroni_.expect(step, restartsPostgres());
    etcd_.expect(step, restartsEtcd());
    haproxy_.expect(step, restartsHaproxy());
    keepalived_.expect(step, touches(Component::Keepalived));
    addPackages(step);
    addRestarts(step);
    addKeepalivedRestart(step);
    restartUpdatedPooler(context_, host_, upgradesAll() || touches(Component::PgBouncer), step);
    restartOutdatedServices(context_, host_, newer_.keys(), step);
    for (const UnreadSettings *mark : {&patroni_, &etcd_, &haproxy_, &keepalived_})
        mark->settle(step);
    step.diagnoseWith(Command::script(hostScript("diagnose_update.sh")).shownAs(QStringLiteral("journalctl -n 60")));
}

bool HostUpdate::leavesService() const
{
    return restartsPostgres() && saysRunning(facts_) && !isOnlyOneWith(Role::Postgres);
}

Evacuation HostUpdate::evacuation() const
{
    const bool stopsEtcd = restartsEtcd() && facts_.hasQuorum();
    Evacuation result{host_, stepId(host_, "update"), leavesService(), stopsEtcd && !isOnlyOneWith(Role::Etcd),
                      configuredRestPassword(context_, host_)};
    if (stopsEtcd)
        result.checks.push_back(requireAllEtcdMembers(context_.project));
    if (leavesService())
        result.checks.push_back(requireOtherMembers(context_, host_));
    return result;
}

void HostUpdate::addPackages(StepBuilder &step) const
{
    const std::optional<PackageManager> manager = packageManagerOf(facts_);
    if (!manager)
        return;
    QStringList shown;
    QStringList exact;
    for (auto it = newer_.begin(); it != newer_.end(); ++it) {
        shown << QStringLiteral("%1 %2 → %3")
                     .arg(it.key(), facts_.installed.value(it.key(), PlanText::tr("(interrupted)")), it.value());
        exact << it.key() + manager->beforeVersion + it.value();
    }
    std::vector<Command> commands;
    if (!exact.isEmpty())
        commands.push_back(manager->install(exact, {}));
    if (upgradesAll()) {
        shown << PlanText::tr("all system packages (%1)").arg(facts_.upgradable);
        commands.push_back(manager->upgrade());
    }
    if (!commands.empty())
        step.add(Act::always(PlanText::tr("Update %1").arg(shown.join(QStringLiteral(", "))),
                             host_.has(Role::Postgres) ? keepingLibraries(platform_.binDir, commands) : commands));
    if (touches(Component::Haproxy))
        step.note(sharedBalancerNotes(context_.project.cluster, facts_,
                                      platform_.packagesRestartServices ? SharedEffect::PackageRestart
                                                                        : SharedEffect::NewPackage));
}

// After a reboot the command waits for keepalived, so that this host can take the address when the next one is updated.
void HostUpdate::addKeepalivedRestart(StepBuilder &step) const
{
    const Project &project = context_.project;
    if (!runsKeepalived(project, facts_) || !(keepalived_.any() || mayReboot()))
        return;
    const QString unit = keepalivedUnit(project);
    step.add(Act::always(
        keepalived_.any() ? PlanText::tr("Restart keepalived") : PlanText::tr("Check that keepalived is running"),
        {startAnew(QStringLiteral("restart"), unit)}, keepalived_.any() ? QStringList{unit} : QStringList()));
    if (facts_.network.holds(project.haproxy.virtualIp))
        step.note(
            {{PlanText::tr("can move the virtual IP address %1 to another load balancer, which disconnects its clients")
                  .arg(project.haproxy.virtualIp),
              PlanText::tr("schedule the update for a time when clients can reconnect")}});
}

void HostUpdate::addRestarts(StepBuilder &step) const
{
    const QString restart = QStringLiteral("restart");
    const QString choose = PlanText::tr("schedule the update for a time when this downtime is acceptable");
    if (mayReboot()) {
        step.add(Act::always(PlanText::tr("Reboot if required"), {rebootIfNeeded()}, {PlanText::tr("the whole host")}));
        step.note(sharedBalancerNotes(context_.project.cluster, facts_, SharedEffect::Reboot));
        if (isOnlyOneWith(Role::Haproxy))
            step.note(
                {{PlanText::tr("leaves clients without a load balancer while %1 reboots").arg(host_.name), choose}});
    }
    if (restartsEtcd())
        step.add(Act::always(PlanText::tr("Restart etcd and wait until it is healthy"),
                             {startAnew(restart, platform_.etcdUnit), awaitEtcd(context_.project)},
                             {QStringLiteral("etcd")}));
    if (restartsPostgres()) {
        step.add(
            Act::always(PlanText::tr("Restart Patroni and PostgreSQL, and wait for the member to catch up"),
                        {startAnew(restart, context_.paths.patroniUnit()),
                         awaitMember(context_, host_, MemberStart::Election, false), awaitCaughtUp(context_, host_)},
                        {QStringLiteral("PostgreSQL")}));
        if (isOnlyOneWith(Role::Postgres))
            step.note(
                {{PlanText::tr("leaves clients without a database server while %1 restarts").arg(host_.name), choose}});
    }
    if (restartsHaproxy())
        step.add(Act::always(PlanText::tr("Reload HAProxy"),
                             {startAnew(QStringLiteral("reload-or-restart"), haproxyUnit_)},
                             {haproxyReloadInterruption()}));
}

} // namespace howdah
