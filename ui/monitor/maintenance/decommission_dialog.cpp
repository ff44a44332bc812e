#include "ui/monitor/maintenance/decommission_dialog.h"

#include "core/workflow/removal/decommission_workflow.h"

#include <QCheckBox>
#include <QFormLayout>

namespace howdah::ui {

DecommissionDialog::DecommissionDialog(Workspace &workspace, QWidget *parent)
    : DeploymentDialog(workspace,
                       {tr("Decommission"), QStringLiteral("decommission.md"), tr("&Decommission"),
                        tr("Stops the cluster, archives the last WAL, and removes Howdah's services, firewall rules "
                           "and files from the hosts.")},
                       tr("No service or file of this cluster is left to remove"), parent),
      skipArchive_(new QCheckBox(tr("The &repository is lost: do not archive the last WAL"))),
      skipLostHosts_(new QCheckBox(tr("&Leave out hosts that are unreachable")))
{
    for (QCheckBox *option : {skipArchive_, skipLostHosts_}) {
        inputs()->addRow(option);
        connect(option, &QCheckBox::toggled, this, &DecommissionDialog::replan);
    }
    inputs()->setRowVisible(skipArchive_, project().backup.type != RepositoryType::None);
}

std::shared_ptr<Workflow> DecommissionDialog::makeWorkflow() const
{
    return std::make_shared<DecommissionWorkflow>(skipArchive_->isChecked(), skipLostHosts_->isChecked());
}

} // namespace howdah::ui
