#include "core/plan/plan_builder.h"

#include <QMap>
#include <QSet>

#include <algorithm>

namespace howdah {

StepBuilder::StepBuilder(QString id, const HostFacts &facts, QString title) : facts_(&facts)
{
    step_.id = std::move(id);
    step_.host = facts.host;
    step_.title = std::move(title);
}

bool StepBuilder::add(const Resource &resource)
{
    Check check = resource.check(*facts_);
    if (auto *change = std::get_if<Change>(&check)) {
        step_.changes.push_back(std::move(*change));
        return true;
    }
    if (auto *blocked = std::get_if<Blocked>(&check))
        blocked_.push_back(std::move(blocked->error));
    return false;
}

void StepBuilder::follow(const QString &summary, Command command)
{
    if (changes())
        step_.changes.push_back(Change{summary, {}, {std::move(command)}, {}, {}});
}

void StepBuilder::note(const std::vector<Note> &notes)
{
    if (changes())
        step_.changes.back().notes.insert(step_.changes.back().notes.end(), notes.begin(), notes.end());
}

void PlanBuilder::add(StepBuilder step)
{
    if (leftOut_.contains(step.step_.host))
        step.step_.changes.clear();
    else
        blocked_.insert(blocked_.end(), step.blocked_.begin(), step.blocked_.end());
    steps_.push_back(std::move(step.step_));
}

void PlanBuilder::addTrial(Trial trial)
{
    if (!leftOut_.contains(trial.host))
        trials_.push_back(std::move(trial));
}

bool PlanBuilder::changesAny(const QStringList &stepIds) const
{
    return std::ranges::any_of(steps_,
                               [&](const Step &step) { return stepIds.contains(step.id) && !step.changes.empty(); });
}

QStringList PlanBuilder::stepIds() const
{
    QStringList ids;
    for (const Step &step : steps_)
        ids << step.id;
    return ids;
}

namespace {

using StepMap = QMap<QString, const Step *>;

/// The steps that really run among `ids`, where an empty one stands for what it needs.
QStringList standIns(const QStringList &ids, const StepMap &all, QSet<QString> &seen)
{
    QStringList kept;
    for (const QString &id : ids) {
        const Step *step = all.value(id);
        if (step == nullptr || seen.contains(id))
            continue;
        seen.insert(id);
        if (!step->changes.empty())
            kept << id;
        else
            kept += standIns(step->needs, all, seen);
    }
    return kept;
}

std::vector<StepQuorum> standIns(const std::vector<StepQuorum> &quorums, const StepMap &all)
{
    std::vector<StepQuorum> kept;
    for (const StepQuorum &quorum : quorums) {
        StepQuorum rest{{}, quorum.atLeast};
        for (const QString &id : quorum.of) {
            const Step *step = all.value(id);
            if (step != nullptr && !step->changes.empty())
                rest.of << id;
            else
                --rest.atLeast; // it is there already
        }
        if (rest.atLeast > 0)
            kept.push_back(rest);
    }
    return kept;
}

QStringList allNeeds(const Step &step)
{
    QStringList needs = step.needs;
    for (const StepQuorum &quorum : step.quorums)
        needs += quorum.of;
    return needs;
}

std::vector<Step> inReadingOrder(std::vector<Step> steps)
{
    std::vector<Step> ordered;
    QSet<QString> placed;
    while (!steps.empty()) {
        auto next = std::find_if(steps.begin(), steps.end(), [&](const Step &step) {
            const QStringList needs = allNeeds(step);
            return std::all_of(needs.begin(), needs.end(), [&](const QString &need) { return placed.contains(need); });
        });
        if (next == steps.end())
            next = steps.begin(); // a ring: the executor refuses it and names it
        placed.insert(next->id);
        ordered.push_back(std::move(*next));
        steps.erase(next);
    }
    return ordered;
}

/// Most files are the same on every host, so `redacted` keeps each result.
void redact(Change &change, const Redactor &redactor, QHash<QString, QString> &redacted)
{
    for (FileDiff &diff : change.diffs) {
        for (QString *text : {&diff.before, &diff.after, &diff.unified}) {
            if (!redacted.contains(*text))
                redacted.insert(*text, redactor.redact(*text));
            *text = redacted.value(*text);
        }
    }
}

} // namespace

Plan PlanBuilder::finish(const Redactor &redactor) const
{
    StepMap all;
    for (const Step &step : steps_)
        all.insert(step.id, &step);

    std::vector<Step> kept;
    QHash<QString, QString> redacted;
    for (const Step &step : steps_) {
        if (step.changes.empty())
            continue;
        Step copy = step;
        QSet<QString> seen{step.id};
        copy.needs = standIns(step.needs, all, seen);
        copy.quorums = standIns(step.quorums, all);
        for (Change &change : copy.changes)
            redact(change, redactor, redacted);
        kept.push_back(std::move(copy));
    }
    Plan plan{inReadingOrder(std::move(kept)), blocked_, trials_};
    if (!plan.steps.empty())
        plan.ownNotes = warnings_;
    for (const Error &error : postponed_) {
        if (plan.steps.empty())
            plan.blocked.push_back(error);
        else
            plan.ownNotes.push_back({error.what, error.hint});
    }
    for (Error &error : plan.blocked)
        error.evidence = redactor.redact(error.evidence);
    return plan;
}

} // namespace howdah
