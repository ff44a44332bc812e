#include "ui/wizard/review/dialogs/give_back_dialog.h"

#include "core/workflow/give_back/give_back_workflow.h"

namespace howdah::ui {

GiveBackDialog::GiveBackDialog(Workspace &workspace, QWidget *parent)
    : DeploymentDialog(workspace,
                       {tr("Undo the adoption of %1").arg(workspace.document.project().cluster),
                        tr("Stops Patroni on every member and starts the original servers again with their own "
                           "settings and the current data."),
                        tr("Revert to ori&ginal servers"), tr("There are no adopted servers")},
                       parent)
{
    setProperty("helpTopic", QStringLiteral("take-over.md"));
    refresh();
}

std::shared_ptr<Workflow> GiveBackDialog::makeWorkflow() const
{
    return std::make_shared<GiveBackWorkflow>();
}

GiveBackDialog::Summary GiveBackDialog::summary(const ComparedPlan & /*plan*/) const
{
    return {tr("All clients will be disconnected"),
            tr("Afterward, clients must connect directly to the original primary. Howdah's load balancers and "
               "automatic failover will no longer work.")};
}

} // namespace howdah::ui
