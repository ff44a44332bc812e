#include "core/plan/recipes/round_trip.h"

#include "core/base/line_splitter.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/patroni/planned_patroni.h"
#include "core/plan/recipes/patroni/settings_safety.h"
#include "core/tools/host_script.h"

#include <algorithm>

namespace howdah {

namespace {

constexpr int toleratedRoundTripMs = 5;

} // namespace

std::vector<Trial> roundTripTrials(const Project &project, const PatroniEnvironment &environment)
{
    const PatroniSettings patroni = effectivePatroni(project, environment);
    const std::vector<const Host *> members = project.withRole(Role::Postgres);
    std::vector<Trial> trials;
    for (const Host *leader : members) {
        QStringList standbys;
        int count = 0;
        for (const Host *standby : members) {
            if (standby == leader || standby->tags.noSync)
                continue;
            standbys << standby->name << standby->memberAddress();
            ++count;
        }
        if (patroni.synchronousMode == SynchronousMode::Off || leader->tags.noFailover || count == 0)
            continue;
        // A quorum consists of the nearest standbys. Otherwise, Patroni may choose the farthest one.
        const int rank = patroni.quorumCommit == QuorumCommit::On
                             ? std::clamp(patroni.synchronousNodeCount.value_or(1), 1, count)
                             : count;
        const QStringList arguments{QString::number(project.postgres.port), QString::number(toleratedRoundTripMs),
                                    leader->name, QString::number(rank)};
        trials.push_back({leader->name, Command::script(hostScript("round_trip.sh"), arguments + standbys)
                                            .as(QString())
                                            .within(std::chrono::seconds(15))
                                            .shownAs(PlanText::tr("measure the round trip to the other members"))});
    }
    return trials;
}

std::optional<Note> roundTripWarning(const QByteArray &output)
{
    int slowest = toleratedRoundTripMs;
    std::optional<Note> warning;
    for (const QString &line : QString::fromUtf8(output).split(u'\n')) {
        const QStringList words = line.split(u' ');
        if (words.size() != 4 || words[0] != u"howdah-round-trip" || words[1].toInt() <= slowest)
            continue;
        slowest = words[1].toInt();
        warning = Note{
            PlanText::tr("uses synchronous replication, so each commit on %1 can wait %2 ms for the round trip to %3")
                .arg(printable(words[2].left(64)), QString::number(slowest), printable(words[3].left(64))),
            PlanText::tr("if that is too slow, give a distant member the tags nosync and nofailover, or set "
                         "patroni.synchronous_mode to off, with which a failover can lose commits")};
    }
    return warning;
}

void planRoundTripTrials(const PlanContext &context, PlanBuilder &plan)
{
    const bool addsMember = std::ranges::any_of(context.project.withRole(Role::Postgres), [&](const Host *member) {
        return !context.factsOf(*member).control.contains(context.dataDirectory(*member));
    });
    if (!addsMember && !changesSynchronousMode(context))
        return;
    for (Trial &trial :
         roundTripTrials(context.project, plannedEnvironment(context.project, context.facts, context.inputs)))
        plan.addTrial(std::move(trial));
}

} // namespace howdah
