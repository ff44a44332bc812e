#include "ui/wizard/review/update_view.h"

#include "core/workflow/update/update.h"
#include "ui/wizard/review/item_view.h"
#include "ui/wizard/review/plan_model.h"

#include <QHeaderView>
#include <QSplitter>
#include <QTreeWidget>

#include <algorithm>

namespace howdah::ui {

QStringList hostsInTurn(const Plan &plan)
{
    QStringList hosts;
    for (const howdah::Step &step : plan.steps)
        hosts << step.host;
    hosts.removeDuplicates();
    return hosts;
}

UpdateView::UpdateView(QWidget *parent)
    : QTabWidget(parent),
      versions_(new QTreeWidget),
      plan_(new PlanModel(this)),
      steps_(new QTreeView),
      item_(new ItemView)
{
    versions_->setHeaderLabels({tr("Package"), tr("Installed"), tr("Offered"), tr("On")});
    versions_->setRootIsDecorated(false);
    versions_->setAccessibleName(tr("Versions"));
    versions_->header()->setSectionResizeMode(QHeaderView::Stretch);
    steps_->setModel(plan_);
    steps_->setItemDelegate(new PlanDelegate(steps_));
    steps_->setHeaderHidden(true);
    steps_->setIndentation(14);
    steps_->setAccessibleName(tr("Steps and commands"));
    auto *both = new QSplitter;
    both->setChildrenCollapsible(false);
    both->addWidget(steps_);
    both->addWidget(item_);
    both->setSizes({400, 500});
    setDocumentMode(true);
    addTab(versions_, tr("Versions"));
    addTab(both, tr("Steps and commands"));
    connect(steps_->selectionModel(), &QItemSelectionModel::currentChanged, this, [this](const QModelIndex &index) {
        const PlanItem *item = plan_->item(index);
        item_->setItem(item == nullptr ? std::nullopt : std::optional(*item));
    });
}

void UpdateView::setPlan(const ComparedPlan &compared)
{
    versions_->clear();
    for (const PackageUpdate &update : packageUpdates(compared.project, compared.facts))
        new QTreeWidgetItem(versions_, {update.package, update.from.isEmpty() ? tr("cut off") : update.from, update.to,
                                        update.hosts.join(QStringLiteral(", "))});
    std::vector<PlanGroup> groups = planGroups(compared.project, compared.plan);
    const QStringList turns = hostsInTurn(compared.plan);
    std::stable_sort(groups.begin(), groups.end(), [&](const PlanGroup &a, const PlanGroup &b) {
        return turns.indexOf(a.host) < turns.indexOf(b.host);
    });
    plan_->setGroups(std::move(groups));
    item_->setItem(std::nullopt);
    if (turns.isEmpty())
        return;
    steps_->expandAll();
    steps_->setCurrentIndex(plan_->index(0, 0, plan_->index(0, 0)));
    if (versions_->topLevelItemCount() == 0) // restarts alone
        setCurrentIndex(1);
}

} // namespace howdah::ui
