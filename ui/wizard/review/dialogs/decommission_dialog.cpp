#include "ui/wizard/review/dialogs/decommission_dialog.h"

#include "core/workflow/removal/decommission_workflow.h"
#include "ui/widgets/forms/type_to_confirm.h"

#include <QCheckBox>
#include <QPushButton>
#include <QVBoxLayout>

namespace howdah::ui {

DecommissionDialog::DecommissionDialog(Workspace &workspace, QWidget *parent)
    : DeploymentDialog(workspace,
                       {tr("Decommission cluster %1").arg(workspace.document.project().cluster),
                        tr("Stops the cluster, archives the last WAL, and removes Howdah's services, firewall rules "
                           "and files from the hosts."),
                        {},
                        tr("No service or file of this cluster is left to remove")},
                       parent),
      skipArchive_(new QCheckBox(tr("The &repository is lost: do not archive the last WAL"))),
      skipLostHosts_(new QCheckBox(tr("&Leave out hosts that are unreachable"))),
      confirm_(
          new TypeToConfirm(tr("Type %1 to confirm:").arg(workspace.document.project().cluster), tr("&Decommission")))
{
    setProperty("helpTopic", QStringLiteral("decommission.md"));
    const Project &project = workspace.document.project();
    runButton()->hide(); // the typed name unlocks the only button that starts the run
    confirm_->setProperty("changesHosts", true);
    confirm_->setExpected(project.cluster);
    options()->addWidget(skipArchive_);
    options()->addWidget(skipLostHosts_);
    options()->addWidget(confirm_);
    skipArchive_->setVisible(project.backup.type != RepositoryType::None);

    for (const QCheckBox *option : {skipArchive_, skipLostHosts_})
        connect(option, &QCheckBox::toggled, this, [this] { preview(makeWorkflow()); });
    connect(confirm_, &TypeToConfirm::confirmed, runButton(), &QPushButton::click);
    connect(this, &DeploymentDialog::planChanged, this, &DecommissionDialog::followPlan);
    refresh();
    followPlan();
}

void DecommissionDialog::followPlan()
{
    confirm_->setObstacle(runButton()->isEnabled() ? QString() : tr("There is no plan to run."));
}

std::shared_ptr<Workflow> DecommissionDialog::makeWorkflow() const
{
    return std::make_shared<DecommissionWorkflow>(skipArchive_->isChecked(), skipLostHosts_->isChecked());
}

Consent DecommissionDialog::consentTo(const ComparedPlan &plan) const
{
    return Consent::typed(plan.forecast.peril, confirm_->typed()).value_or(Consent());
}

DecommissionDialog::Summary DecommissionDialog::summary(const ComparedPlan &plan) const
{
    return {plan.forecast.effects.value(0), plan.forecast.effects.mid(1).join(QLatin1Char('\n'))};
}

} // namespace howdah::ui
