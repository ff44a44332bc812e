#pragma once

#include "ui/document/workspace.h"
#include "ui/widgets/state.h"

#include <array>
#include <bitset>
#include <functional>
#include <span>

namespace howdah::ui {

/// The wizard's steps in their order, and then the two pages that edit the project outside the wizard.
enum class Step { Hosts, Disks, Postgres, Backups, Network, Alerting, Review, Deploy, Databases, Parameters };

inline constexpr std::array<Step, 10> allSteps = {Step::Hosts,     Step::Disks,     Step::Postgres, Step::Backups,
                                                  Step::Network,   Step::Alerting,  Step::Review,   Step::Deploy,
                                                  Step::Databases, Step::Parameters};
inline constexpr std::span<const Step, 8> wizardSteps = std::span(allSteps).first<8>();

/// The steps whose status is reported. Visiting Review counts as visiting every step.
class VisitedSteps {
public:
    [[nodiscard]] static VisitedSteps all()
    {
        VisitedSteps steps;
        steps.add(Step::Review);
        return steps;
    }

    void add(Step step) { steps_.set(static_cast<std::size_t>(step)); }
    [[nodiscard]] bool contains(Step step) const
    {
        return steps_.test(static_cast<std::size_t>(step)) || steps_.test(static_cast<std::size_t>(Step::Review));
    }

private:
    std::bitset<allSteps.size()> steps_;
};

struct StepStatus {
    State state = State::Waiting;
    QString line; ///< one line: "4 hosts, all reached"
    bool operator==(const StepStatus &) const = default;
};

[[nodiscard]] QString title(Step step); ///< translated
[[nodiscard]] QString iconName(Step step);

/// The step whose page edits this field of the project file.
[[nodiscard]] Step stepOf(const QString &field);

/// The status of a step for the rail. A page of settings that was not visited is neutral.
[[nodiscard]] StepStatus statusOf(Step step, const Workspace &workspace,
                                  const VisitedSteps &visited = VisitedSteps::all());

/// The most urgent statuses of the visited steps, as one sentence for the footer.
[[nodiscard]] StepStatus overall(const Workspace &workspace, const VisitedSteps &visited = VisitedSteps::all());

/// Calls `update` whenever a status may have changed, as long as `receiver` exists.
void followStatus(Workspace &workspace, QObject *receiver, const std::function<void()> &update);

} // namespace howdah::ui
