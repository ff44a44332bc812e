#pragma once

#include "core/plan/plan.h"
#include "core/project/project.h"

#include <QSplitter>

class QTreeView;

namespace howdah::ui {

class ItemView;
class PlanModel;
struct PlanGroup;

/// Every file and command of a plan, host by host in the order in which the hosts start.
class StepBrowser final : public QSplitter {
    Q_OBJECT

public:
    explicit StepBrowser(QWidget *parent = nullptr);

    void setPlan(const Project &project, const Plan &plan);
    /// In another order. `placeholder` is shown while no step is selected.
    void setGroups(std::vector<PlanGroup> groups, const QString &placeholder = {});

private:
    PlanModel *plan_;
    QTreeView *steps_;
    ItemView *item_;
};

/// The hosts that have a step, in the order in which they start. Optional steps, such as a drain, do not count.
[[nodiscard]] QStringList hostsInTurn(const Plan &plan);

} // namespace howdah::ui
