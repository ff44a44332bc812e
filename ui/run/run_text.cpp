#include "ui/run/run_text.h"

#include "core/plan/summary/plan_summary.h"
#include "ui/document/sentence.h"
#include "ui/document/tasks.h"

#include <QCoreApplication>

namespace howdah::ui {

namespace {

struct RunWords {
    Q_DECLARE_TR_FUNCTIONS(howdah::ui::RunView)
};

/// What the run does now that its steps do not show.
QString activityText(const Run &run, const RunTimeline &timeline, const StepCounts &counts)
{
    if (run.isStopping())
        return RunWords::tr("Stopping the running steps cleanly");
    if (!run.notice().isEmpty())
        return sentence(run.compared()->project, run.notice());
    if (counts.planned == 0 || timeline.outcome() == RunOutcome::Succeeded)
        return RunWords::tr("Verifying the result…");
    if (timeline.started() == 0)
        return RunWords::tr("Checking the current state of the cluster…");
    return counts.failed > 0 && counts.running > 0 ? RunWords::tr("Continuing on the other hosts") : QString();
}

} // namespace

StepCounts countsOf(const Run &run, const RunTimeline &timeline)
{
    StepCounts counts;
    for (const Lane &lane : timeline.lanes()) {
        counts.done += lane.done;
        counts.failed += lane.failed;
        counts.running += lane.running() != nullptr ? 1 : 0;
        counts.planned += lane.planned;
    }
    counts.planned = std::max(counts.planned, run.summary().plannedSteps); // a run log lacks the steps that never began
    return counts;
}

QString progressText(const Run &run, const RunTimeline &timeline)
{
    const StepCounts counts = countsOf(run, timeline);
    QStringList parts;
    if (counts.planned > 0)
        parts << RunWords::tr("%1 of %2 steps done").arg(counts.done).arg(counts.planned);
    else if (run.info().isDeployment)
        parts << RunWords::tr("All hosts match the project");
    if (counts.failed > 0)
        parts.last() += QStringLiteral(", ") + RunWords::tr("%1 failed").arg(counts.failed);
    QStringList lost;
    for (const Lane &lane : timeline.lanes()) {
        if (lane.lostSince != 0)
            lost << lane.host;
    }
    if (!run.end() && !lost.isEmpty())
        parts << RunWords::tr("%1 unreachable, retrying").arg(lost.join(QStringLiteral(", ")));
    if (!run.end())
        parts << activityText(run, timeline, counts);
    parts.removeAll(QString());
    return parts.join(QStringLiteral(". "));
}

QString changeText(const Run &run)
{
    constexpr qsizetype named = 2;
    const ComparedPlan &compared = *run.compared();
    const QStringList changes = summarizePlan(compared.project, compared.facts, compared.plan).changes;
    if (changes.isEmpty() || !run.info().title.isEmpty())
        return RunWords::tr("%1: done and verified").arg(run.title());
    return RunWords::tr("Applied: %1")
        .arg(changes.mid(0, named).join(u"; ") + (changes.size() > named ? QStringLiteral("; …") : QString()));
}

QString successLine(const Run &run)
{
    const std::optional<RunEnd> &end = run.end();
    if (!end || end->error || run.followUp() || !end->details.isEmpty() || !end->nextStep.isEmpty()
        || !end->runLogError.isEmpty())
        return {};
    if (end->isProven())
        return changeText(run);
    return end->hasSucceeded() && end->problems.empty() ? sentence(run.compared()->project, withTaskNames(end->summary))
                                                        : QString();
}

QString remainingText(const RunTimeline &timeline)
{
    QStringList lines;
    for (const Lane &lane : timeline.lanes()) {
        if (lane.planned == 0)
            continue;
        const int left = lane.planned - lane.done;
        if (left == 0) {
            lines << RunWords::tr("%1: all %2 steps done").arg(lane.host).arg(lane.planned);
            continue;
        }
        const LaneBlock *running = lane.running();
        const LaneBlock *last = lane.blocks.empty() ? nullptr : &lane.blocks.back();
        QString line = RunWords::tr("%1: %2 of %3 steps remaining").arg(lane.host).arg(left).arg(lane.planned);
        if (running != nullptr)
            line += QStringLiteral("; ")
                    + RunWords::tr("“%1” will be interrupted and restarts when you resume").arg(running->title);
        else if (last != nullptr && last->state == StepState::Cancelled)
            line += QStringLiteral("; ")
                    + RunWords::tr("“%1” was interrupted and restarts when you resume").arg(last->title);
        lines << line;
    }
    return lines.join(QLatin1Char('\n'));
}

} // namespace howdah::ui
