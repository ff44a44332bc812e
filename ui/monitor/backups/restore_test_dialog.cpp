#include "ui/monitor/backups/restore_test_dialog.h"

#include "core/project/repositories.h"
#include "core/workflow/restore/test/verify_workflow.h"

#include <QComboBox>
#include <QFormLayout>

namespace howdah::ui {

RestoreTestDialog::RestoreTestDialog(Workspace &workspace, QWidget *parent)
    : WorkflowDialog(workspace,
                     {tr("Restore test"), QStringLiteral("restore-tests.md"), tr("&Test restore"),
                      tr("Test the newest backup of %1").arg(workspace.monitor.project().cluster)},
                     Source::Monitor, parent),
      repository_(new QComboBox)
{
    const std::vector<Repository> repositories = repositoriesOf(workspace.monitor.project());
    repository_->setAccessibleName(tr("Repository"));
    repository_->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    repository_->addItem(tr("Both repositories"), 0);
    for (const Repository &repository : repositories)
        repository_->addItem(tr("Repository %1: %2").arg(QString::number(repository.number), locationText(repository)),
                             repository.number);
    inputs()->addRow(repository_);
    inputs()->setRowVisible(repository_, repositories.size() > 1);
    connect(repository_, &QComboBox::currentIndexChanged, this, &RestoreTestDialog::replan);
    replan();
}

void RestoreTestDialog::replan()
{
    setPlan(planFromMonitor(workspace(), std::make_shared<VerifyWorkflow>(repository_->currentData().toInt())));
}

} // namespace howdah::ui
