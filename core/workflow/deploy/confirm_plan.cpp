#include "core/workflow/deploy/confirm_plan.h"

#include "core/run/run_text.h"

#include <algorithm>

namespace howdah {

namespace {

/// To the character of each command.
bool doTheSame(const Plan &one, const Plan &other)
{
    const auto commandsOf = [](const Step &step) {
        std::vector<Command> commands;
        for (const Change &change : step.changes)
            commands.insert(commands.end(), change.commands.begin(), change.commands.end());
        return commands;
    };
    return one.blocked.empty() == other.blocked.empty()
           && std::equal(one.steps.begin(), one.steps.end(), other.steps.begin(), other.steps.end(),
                         [&](const Step &a, const Step &b) {
                             return a.id == b.id && a.needs == b.needs && commandsOf(a) == commandsOf(b);
                         });
}

} // namespace

Result<> confirmPlan(const Plan &read, const QDateTime &when, const Project &project, const PlanInputs &inputs,
                     const std::function<Result<Survey>()> &look, const Planner &planner)
{
    // Less than nothing: the clock was set back since, and its age is not known.
    if (const qint64 age = when.secsTo(QDateTime::currentDateTimeUtc()); age >= 0 && age < 5)
        return {};
    const Result<Survey> now = look();
    if (!now)
        return fail(now.error());
    if (doTheSame(read, planner(project, now->facts, inputs)))
        return {};
    return fail(ErrorKind::Blocked,
                RunText::tr("The hosts have changed since they were compared; nothing was done to them"),
                RunText::tr("Look at the new plan, then deploy."));
}

} // namespace howdah
