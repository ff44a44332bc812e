#include "core/plan/recipes/patroni/leader_lock_fix.h"

#include "core/facts/postgres/running_versions.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/packages/required_versions.h"
#include "core/plan/recipes/patroni/await_member.h"
#include "core/resource/act.h"
#include "core/tools/host_script.h"

#include <algorithm>

namespace howdah {

namespace {

QString leaderLockFixSummary()
{
    return PlanText::tr("Restart Patroni, but not PostgreSQL, to load a fix for its leader lock");
}

bool overwritesLeaderKey(const QVersionNumber &patroni)
{
    return !patroni.isNull() && patroni < QVersionNumber(3, 0, 3);
}

} // namespace

std::vector<ManagedFile> leaderLockFixFiles(const PlanContext &context, const Host &host)
{
    const HostFacts &facts = context.factsOf(host);
    const Platform &platform = context.platformOf(host);
    QVersionNumber version = packagedVersion(context.project, context.inputs, platform, facts, Component::Patroni);
    if (version.isNull() && platform.source != PackageSource::Pgdg)
        version = platform.ownVersions.value(Component::Patroni);
    if (!overwritesLeaderKey(version) && facts.file(leaderLockFixFile).kind != FileKind::File)
        return {};
    return {{leaderLockFixFile, Secret(hostScript("leader_lock_fix.py").toUtf8())}};
}

void loadLeaderLockFix(const PlanContext &context, const Host &host, bool mayBeNew, StepBuilder &step)
{
    const HostFacts &facts = context.factsOf(host);
    const QString unit = context.paths.patroniUnit();
    const QVersionNumber running = runningPatroni(facts);
    if (!mayBeNew || facts.unit(unit).active != u"active" || (!running.isNull() && !overwritesLeaderKey(running))
        || leaderLockFixFiles(context, host).empty())
        return;
    step.add(Act::always(leaderLockFixSummary(),
                         {Command::script(hostScript("load_leader_lock_fix.sh"), {unit, leaderLockFixDirectory})
                              .shownAs(QStringLiteral("systemctl kill --kill-whom=main --signal=KILL ") + unit),
                          awaitMember(context, host, MemberStart::Rejoin, false)}));
}

bool loadsLeaderLockFix(const Step &step)
{
    return std::ranges::find(step.changes, leaderLockFixSummary(), &Change::summary) != step.changes.end();
}

} // namespace howdah
