#include "ui/monitor/backups/restore_dialog.h"

#include "core/workflow/recovery/recovery_workflow.h"
#include "core/workflow/runner.h"
#include "ui/monitor/moment_field.h"
#include "ui/widgets/screen_room.h"
#include "ui/widgets/text.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFormLayout>
#include <QLabel>

namespace howdah::ui {

namespace {

/// A slip in a date is seen sooner so.
QString momentInWords(const QDateTime &moment, const QDateTime &now, const BackupStatus &last)
{
    const qint64 after = moment.toMSecsSinceEpoch() - last.stopped * 1000;
    return (after < 0 ? RestoreDialog::tr("The recovery target is %1 ago, %2 before the last backup.")
                      : RestoreDialog::tr("The recovery target is %1 ago, %2 after the last backup."))
        .arg(durationText(moment.msecsTo(now)), durationText(std::abs(after)));
}

} // namespace

RestoreDialog::RestoreDialog(Workspace &workspace, bool readOnly, const QDateTime &moment, QWidget *parent)
    : RecoveryDialog(workspace, readOnly, tr("&Restore"),
                     tr("Point-in-time recovery: %1").arg(workspace.monitor.project().cluster), parent),
      to_(new MomentField(tr("Target time"))),
      on_(new QComboBox),
      onlyCopy_(new QCheckBox(tr("Restore to a separate directory &only; do not change the cluster")))
{
    setProperty("helpTopic", QStringLiteral("restore.md"));
    resizeWithinScreen(*this, 760, 680); // the form takes room from the steps
    const QDateTime now = QDateTime::currentDateTimeUtc();
    to_->setMoment(moment.isValid() ? moment
                                    : QDateTime(now.date(), QTime(now.time().hour(), now.time().minute()), Qt::UTC));
    on_->addItem(tr("Host with the most free space"), QString());
    for (const Host *host : workspace.monitor.project().withRole(Role::Postgres))
        on_->addItem(host->name, host->name);
    onlyCopy_->setChecked(true); // what changes nothing comes first
    auto *form = new QFormLayout;
    auto *label = new QLabel(tr("Target ti&me"));
    label->setBuddy(to_->focusProxy());
    form->addRow(label, to_);
    form->addRow(tr("Restore o&n"), on_);
    form->addRow(QString(), onlyCopy_);
    addForm(form);
    connect(to_, &MomentField::changed, this, &RestoreDialog::look);
    connect(on_, &QComboBox::currentIndexChanged, this, &RestoreDialog::look);
    connect(onlyCopy_, &QCheckBox::toggled, this, &RestoreDialog::look);
}

void RestoreDialog::look()
{
    const std::optional<QDateTime> to = to_->moment();
    if (!to) {
        RecoveryPicture none;
        none.summary = tr("Enter the recovery target time.");
        setPicture(none);
        return;
    }
    Q_EMIT looked(*to);
    const Snapshot snapshot = monitorSnapshot(workspace());
    const RestoreOrder order{timeTarget(*to), on_->currentData().toString(), 0, onlyCopy_->isChecked()};
    RecoveryPicture picture = RecoveryWorkflow(order).picture(snapshot);
    const std::vector<BackupStatus> &backups = workspace().monitor.status().backups;
    if (!picture.forecast.refused && !backups.empty())
        picture.summary += QLatin1Char(' ') + momentInWords(*to, snapshot.when, backups.back());
    setPicture(picture);
    // The picture's order names the member, so the run cannot choose another one.
    const auto workflow = std::make_shared<RecoveryWorkflow>(picture.restore);
    setPlan(workflow, planWorkflow(*workflow, snapshot));
}

} // namespace howdah::ui
