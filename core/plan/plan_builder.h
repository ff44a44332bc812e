#pragma once

#include "core/base/redactor.h"
#include "core/facts/facts.h"
#include "core/plan/plan.h"
#include "core/resource/resource.h"

namespace howdah {

/// A step while a recipe puts it together. Resources that are as wanted add nothing; a step to which nothing was added stays
/// out of the plan, and whoever needs it needs what it needed.
class StepBuilder {
public:
    StepBuilder(QString id, const HostFacts &facts, QString title);

    /// True when the resource would change something.
    bool add(const Resource &resource);
    void addChange(Change change) { step_.changes.push_back(std::move(change)); }
    /// Only when something was added so far: a command that belongs to the change, such as waiting for its effect.
    void follow(const QString &summary, Command command);
    /// Likewise, of the last change.
    void note(const std::vector<Note> &notes);
    void needs(const QString &stepId) { step_.needs.append(stepId); }
    void needs(const QStringList &stepIds) { step_.needs += stepIds; }
    void needsOf(const QStringList &stepIds, int atLeast) { step_.quorums.push_back({stepIds, atLeast}); }
    void diagnoseWith(Command command) { step_.diagnose = std::move(command); }
    void startsFirstLeader() { step_.startsFirstLeader = true; }
    void refuse(Error error) { blocked_.push_back(std::move(error)); }
    void makeOptional() { step_.optional = true; }
    void interrupts(const QString &host) { step_.interrupts = Interruption{host}; }
    void setWayBack(std::vector<Change> changes) { step_.wayBack = std::move(changes); }

    [[nodiscard]] const QString &id() const { return step_.id; }
    [[nodiscard]] bool changes() const { return !step_.changes.empty(); }

private:
    friend class PlanBuilder;
    const HostFacts *facts_;
    Step step_;
    std::vector<Error> blocked_;
};

/// Collects the steps of all recipes and makes the plan of them.
class PlanBuilder {
public:
    void add(StepBuilder step);
    /// From now on, the steps of these hosts count as empty, and neither their refusals nor their trials count.
    void leaveOut(QStringList hosts) { leftOut_ = std::move(hosts); }
    void refuse(Error error) { blocked_.push_back(std::move(error)); }
    /// For what was left out because a fact is unread. Other steps may repair the cause, so this is a refusal only if there are none.
    void postpone(Error error) { postponed_.push_back(std::move(error)); }
    /// Dropped if the plan has no step.
    void warn(Note note) { warnings_.push_back(std::move(note)); }
    void addTrial(Trial trial);
    /// Whether one of these steps was added, with a change.
    [[nodiscard]] bool changesAny(const QStringList &stepIds) const;
    /// Of the steps that were added so far, including empty ones.
    [[nodiscard]] QStringList stepIds() const;
    /// Drops empty steps, puts needs before their users (else in the order added), and redacts every diff.
    [[nodiscard]] Plan finish(const Redactor &redactor) const;

private:
    QStringList leftOut_;
    std::vector<Step> steps_;
    std::vector<Trial> trials_;
    std::vector<Error> postponed_;
    std::vector<Note> warnings_;
    std::vector<Error> blocked_;
};

} // namespace howdah
