#include "ui/monitor/maintenance/give_back_dialog.h"

#include "core/workflow/give_back/give_back_workflow.h"

namespace howdah::ui {

GiveBackDialog::GiveBackDialog(Workspace &workspace, QWidget *parent)
    : DeploymentDialog(workspace,
                       {tr("Undo adoption"), QStringLiteral("take-over.md"), tr("Revert to ori&ginal servers"),
                        tr("Stops Patroni on every member and starts the original servers again with their own "
                           "settings and the current data.")},
                       tr("There are no adopted servers"), parent)
{}

std::shared_ptr<Workflow> GiveBackDialog::makeWorkflow() const
{
    return std::make_shared<GiveBackWorkflow>();
}

} // namespace howdah::ui
