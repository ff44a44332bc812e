#include "ui/monitor/drill/drill_dialog.h"

#include "core/workflow/drill/drill_workflow.h"

#include <QFormLayout>
#include <QRadioButton>

namespace howdah::ui {

DrillDialog::DrillDialog(Workspace &workspace, QWidget *parent)
    : WorkflowDialog(workspace,
                     {tr("Failover drill"), QStringLiteral("drill.md"), tr("Start drill"),
                      tr("Measure downtime and data loss when the leader changes")},
                     Source::Monitor, parent),
      crash_(new QRadioButton(tr("&Crash of the leader")))
{
    auto *switchover = new QRadioButton(tr("&Switchover"));
    auto *kinds = new QHBoxLayout;
    kinds->setSpacing(18);
    kinds->addWidget(switchover);
    kinds->addWidget(crash_);
    kinds->addStretch(1);
    inputs()->addRow(kinds);
    switchover->setChecked(true);
    connect(crash_, &QRadioButton::toggled, this, &DrillDialog::replan);
    replan();
}

void DrillDialog::replan()
{
    setPlan(planFromMonitor(workspace(), std::make_shared<DrillWorkflow>(
                                             withCandidate({crash_->isChecked()}, workspace().monitor.status()))));
}

} // namespace howdah::ui
