#include "ui/monitor/operations/pause_dialog.h"

#include <QCheckBox>
#include <QFormLayout>

namespace howdah::ui {

PauseDialog::PauseDialog(Workspace &workspace, QWidget *parent)
    : OperationDialog(workspace, Pause{}, tr("&Pause failover"), parent),
      resume_(new QCheckBox(
          tr("&Resume after %n minute(s) if this window is still monitoring the cluster", nullptr, pauseMinutes)))
{
    resume_->setChecked(true);
    resume_->setToolTip(tr("Howdah reminds you if failover stays paused past that time."));
    inputs()->addRow(resume_);
}

bool PauseDialog::resumesLater() const
{
    return resume_->isChecked();
}

} // namespace howdah::ui
