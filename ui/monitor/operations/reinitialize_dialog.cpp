#include "ui/monitor/operations/reinitialize_dialog.h"

#include <QComboBox>
#include <QFormLayout>

namespace howdah::ui {

ReinitializeDialog::ReinitializeDialog(Workspace &workspace, const QString &member, QWidget *parent)
    : OperationDialog(workspace,
                      {tr("Reinitialize"),
                       QStringLiteral("maintenance.md"),
                       {},
                       tr("Replaces the data of %1 with a new base backup.").arg(member)},
                      parent),
      member_(member),
      old_(new QComboBox),
      from_(new QComboBox)
{
    const Project &project = workspace.monitor.project();
    QFormLayout *form = inputs();
    old_->addItems({tr("Keep in a renamed directory"), tr("Overwrite (faster, needs no extra disk space)")});
    form->addRow(tr("&Old data"), old_);
    connect(old_, &QComboBox::currentIndexChanged, this, &ReinitializeDialog::update);
    const bool hasBackups = project.backup.type != RepositoryType::None && project.backup.replicasFromBackup;
    // Without backups there is nothing to choose.
    if (hasBackups) {
        from_->addItems({tr("Backup repository, falling back to the leader"), tr("Leader")});
        form->addRow(tr("Copy &from"), from_);
        connect(from_, &QComboBox::currentIndexChanged, this, &ReinitializeDialog::update);
    } else {
        delete std::exchange(from_, nullptr);
    }
    update();
}

void ReinitializeDialog::update()
{
    const bool overwrite = old_->currentIndex() == 1;
    setOperation(Reinitialize{member_, overwrite, from_ != nullptr && from_->currentIndex() == 1}, tr("Reinitialize"));
}

} // namespace howdah::ui
