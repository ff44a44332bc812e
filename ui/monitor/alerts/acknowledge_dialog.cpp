#include "ui/monitor/alerts/acknowledge_dialog.h"

#include "core/workflow/losses/acknowledge_workflow.h"

namespace howdah::ui {

AcknowledgeDialog::AcknowledgeDialog(Workspace &workspace, QWidget *parent)
    : WorkflowDialog(workspace,
                     {tr("Lost transactions"), QStringLiteral("high-availability.md#what-a-failover-lost"),
                      tr("&Acknowledge"), tr("Confirm that you know which transactions the cluster has lost.")},
                     Source::Monitor, parent)
{
    replan();
}

void AcknowledgeDialog::replan()
{
    setPlan(planFromMonitor(workspace(), std::make_shared<AcknowledgeWorkflow>()));
}

} // namespace howdah::ui
