#include "ui/monitor/backups/backup_dialog.h"

#include "core/project/repositories.h"
#include "core/workflow/backup/backup_workflow.h"

#include <QComboBox>
#include <QFormLayout>

namespace howdah::ui {

BackupDialog::BackupDialog(Workspace &workspace, QWidget *parent)
    : WorkflowDialog(workspace, {tr("Backup"), QStringLiteral("backups.md"), tr("Back &up")}, Source::Monitor, parent),
      type_(new QComboBox),
      repository_(new QComboBox)
{
    type_->addItem(tr("Full: the entire database cluster"), QStringLiteral("full"));
    type_->addItem(tr("Differential: changes since the last full backup"), QStringLiteral("diff"));
    type_->addItem(tr("Incremental: changes since the last backup"), QStringLiteral("incr"));
    type_->setAccessibleName(tr("Backup type"));
    for (const Repository &repository : repositoriesOf(workspace.monitor.project()))
        repository_->addItem(
            QStringLiteral("%1: %2").arg(QString::number(repository.number), locationText(repository)));
    repository_->setAccessibleName(tr("Repository"));
    inputs()->addRow(tr("T&ype"), type_);
    inputs()->addRow(tr("&Repository"), repository_);
    inputs()->setRowVisible(repository_, repository_->count() > 1);
    for (const QComboBox *box : {type_, repository_})
        connect(box, &QComboBox::currentIndexChanged, this, &BackupDialog::replan);
    replan();
}

void BackupDialog::replan()
{
    const QString type = type_->currentData().toString();
    ComparedPlan current =
        planFromMonitor(workspace(), std::make_shared<BackupWorkflow>(type, repository_->currentIndex() == 1 ? 2 : 1));
    current.forecast.title = type == u"full"   ? tr("Full backup")
                             : type == u"diff" ? tr("Differential backup")
                                               : tr("Incremental backup");
    const QString leader = workspace().monitor.status().leader;
    current.forecast.effects
        << (workspace().monitor.project().backup.fromReplica
                ? tr("The data directory of a replica, or else of %1, is copied to the repository. "
                     "Clients are not interrupted.")
                : tr("The data directory of %1 is copied to the repository. Clients are not interrupted."))
               .arg(leader)
        << tr("Backups beyond the retention limit are then expired.")
        << tr("The backup continues on the host if you close Howdah.");
    setPlan(std::move(current));
}

} // namespace howdah::ui
