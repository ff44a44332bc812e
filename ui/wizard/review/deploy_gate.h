#pragma once

#include "ui/document/workspace.h"
#include "ui/widgets/state.h"

namespace howdah::ui {

/// One thing to know before deploying.
struct GateItem {
    State state = State::Problem;
    QString text;
    Advice detail;
    QString rule;          ///< of a warning that can be accepted here
    bool accepted = false; ///< of such a warning
    QString field{};       ///< of the project file, if the item is about one
    bool operator==(const GateItem &) const = default;
};

/// Whether Deploy may be pressed, why not, and everything to know beforehand. Pure.
struct DeployGate {
    /// What there is to review. Null also once something was done on the hosts: that plan would show as still to do what is done.
    std::shared_ptr<const ComparedPlan> compared;
    bool open = false;
    QString reason; ///< why it is closed; else what pressing it does
    std::vector<GateItem> items;
    QString stale; ///< why the hosts have to be compared again; "" = they need not
    int losses = 0;
    bool nothingToDo = false;
};

[[nodiscard]] DeployGate deployGate(const Workspace &workspace, const QDateTime &now);

} // namespace howdah::ui
