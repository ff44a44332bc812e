#include "ui/monitor/operations/plan_dialog.h"

#include "ui/monitor/operations/step_browser.h"
#include "ui/widgets/screen_room.h"
#include "ui/wizard/review/plan_model.h"

#include <QHBoxLayout>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>
#include <iterator>

namespace howdah::ui {

namespace {

/// Review groups by host, because a deployment works on all hosts at once. Here the order across hosts matters.
std::vector<PlanGroup> groupsInRunOrder(const Project &project, const Plan &plan)
{
    std::vector<PlanGroup> groups;
    for (Step step : plan.steps) {
        step.title = step.uninterruptible ? PlanDialog::tr("cannot be canceled") : QString(); // shown beside a change
        for (const PlanGroup &group : planGroups(project, {{step}, {}})) {
            if (groups.empty() || groups.back().host != group.host)
                groups.push_back(group);
            else
                std::ranges::copy(group.items, std::back_inserter(groups.back().items));
        }
    }
    return groups;
}

} // namespace

PlanDialog::PlanDialog(const Prepared &prepared, bool byHost, QWidget *parent) : QDialog(parent)
{
    setProperty("helpTopic", QStringLiteral("deploy.md"));
    const Plan &plan = prepared.plan;
    setWindowModality(Qt::WindowModal);
    setWindowTitle(tr("Commands"));
    resize(QSize(1100, 640).boundedTo(screenRoom(*this)));
    auto *splitter = new StepBrowser;
    if (byHost)
        splitter->setPlan(prepared.project, plan);
    else
        splitter->setGroups(groupsInRunOrder(prepared.project, plan), tr("Select a step to see its commands."));
    splitter->setSizes({550, 550});
    auto *close = new QPushButton(tr("Close"));
    close->setDefault(true);
    auto *footer = new QHBoxLayout;
    footer->addStretch(1);
    footer->addWidget(close);
    auto *layout = new QVBoxLayout(this);
    layout->addWidget(splitter, 1);
    layout->addLayout(footer);

    connect(close, &QPushButton::clicked, this, &QDialog::reject);
}

} // namespace howdah::ui
