#include "ui/monitor/backups/restore_point_dialog.h"

#include "core/workflow/backup/restore_point_workflow.h"

#include <QFormLayout>
#include <QLineEdit>

namespace howdah::ui {

RestorePointDialog::RestorePointDialog(Workspace &workspace, QWidget *parent)
    : WorkflowDialog(workspace,
                     {tr("Restore point"), QStringLiteral("restore.md"), tr("C&reate"),
                      tr("Create a restore point before a release, so that you can return to this moment by name.")},
                     Source::Monitor, parent),
      name_(new QLineEdit(QDateTime::currentDateTime().toString(QStringLiteral("'before_release_'yyyyMMdd_HHmm"))))
{
    name_->setAccessibleName(tr("Name"));
    name_->selectAll();
    inputs()->addRow(tr("&Name"), name_);
    connect(name_, &QLineEdit::textChanged, this, &RestorePointDialog::replan);
    replan();
}

void RestorePointDialog::replan()
{
    setPlan(planFromMonitor(workspace(), std::make_shared<RestorePointWorkflow>(name_->text().trimmed())));
}

} // namespace howdah::ui
