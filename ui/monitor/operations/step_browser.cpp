#include "ui/monitor/operations/step_browser.h"

#include "ui/wizard/review/item_view.h"
#include "ui/wizard/review/plan_model.h"

#include <QTreeView>

#include <algorithm>

namespace howdah::ui {

QStringList hostsInTurn(const Plan &plan)
{
    QStringList hosts;
    for (const howdah::Step &step : plan.steps) {
        if (!step.optional)
            hosts << step.host;
    }
    hosts.removeDuplicates();
    return hosts;
}

StepBrowser::StepBrowser(QWidget *parent)
    : QSplitter(parent), plan_(new PlanModel(this)), steps_(new QTreeView), item_(new ItemView)
{
    steps_->setModel(plan_);
    steps_->setItemDelegate(new PlanDelegate(steps_));
    steps_->setHeaderHidden(true);
    steps_->setIndentation(14);
    steps_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    steps_->setAccessibleName(tr("Steps and commands"));
    item_->leaveKeysToAnother();
    setChildrenCollapsible(false);
    addWidget(steps_);
    addWidget(item_);
    setSizes({320, 600});
    connect(steps_->selectionModel(), &QItemSelectionModel::currentChanged, this, [this](const QModelIndex &index) {
        const PlanItem *item = plan_->item(index);
        item_->setItem(item == nullptr ? std::nullopt : std::optional(*item));
    });
}

void StepBrowser::setPlan(const Project &project, const Plan &plan)
{
    std::vector<PlanGroup> groups = planGroups(project, plan);
    QStringList turns = hostsInTurn(plan);
    for (const howdah::Step &step : plan.steps)
        turns << step.host;
    std::stable_sort(groups.begin(), groups.end(), [&](const PlanGroup &a, const PlanGroup &b) {
        return turns.indexOf(a.host) < turns.indexOf(b.host);
    });
    setGroups(std::move(groups));
}

void StepBrowser::setGroups(std::vector<PlanGroup> groups, const QString &placeholder)
{
    plan_->setGroups(std::move(groups));
    if (!placeholder.isEmpty())
        item_->setNothing(placeholder);
    item_->setItem(std::nullopt);
    steps_->expandAll();
    steps_->setCurrentIndex(plan_->index(0, 0, plan_->index(0, 0)));
}

} // namespace howdah::ui
