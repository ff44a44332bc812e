#include "ui/monitor/operations/restart_dialog.h"

#include "core/cluster/operation/operation_parts.h"
#include "ui/monitor/operations/when_field.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFormLayout>

namespace howdah::ui {

RestartDialog::RestartDialog(Workspace &workspace, const QString &member, QWidget *parent)
    : OperationDialog(workspace, {tr("Restart"), QStringLiteral("maintenance.md"), {}}, parent),
      member_(member.isEmpty() ? workspace.monitor.status().leader : member),
      which_(new QComboBox),
      when_(new WhenField(tr("Restart time"))),
      onlyPending_(new QCheckBox(tr("&Only if a restart is pending at that time"))),
      inPlace_(new QCheckBox(tr("Restart the leader in &place, instead of switching over"))),
      anyway_(new QCheckBox(tr("Restart the &leader first, although that stops the replicas")))
{
    which_->addItems(
        {tr("Only %1").arg(member_), tr("All replicas (rolling restart)"), tr("All members (rolling restart)")});
    inputs()->addRow(tr("&What to restart"), which_);
    inputs()->addRow(when_);
    inputs()->addRow(onlyPending_);
    inputs()->addRow(inPlace_);
    connect(inPlace_, &QCheckBox::toggled, this, &RestartDialog::update);
    addConfirmation(anyway_);
    QStringList pending;
    for (const MemberStatus &one : workspace.monitor.status().members) {
        if (one.pendingRestart)
            pending << one.name;
    }
    if (member.isEmpty() || (pending.size() > 1 && pending.contains(member))) {
        which_->setCurrentIndex(2);
        onlyPending_->setChecked(!member.isEmpty());
    }
    connect(anyway_, &QCheckBox::toggled, this, &RestartDialog::update);
    connect(which_, &QComboBox::currentIndexChanged, this, &RestartDialog::update);
    connect(when_, &WhenField::changed, this, &RestartDialog::update);
    connect(onlyPending_, &QCheckBox::toggled, this, &RestartDialog::update);
    update();
}

void RestartDialog::update()
{
    const int which = which_->currentIndex();
    inputs()->setRowVisible(when_, which == 0);
    const ClusterStatus &status = workspace().monitor.status();
    const MemberStatus *leader = memberOf(status, status.leader);
    inputs()->setRowVisible(inPlace_, which == 2 && leader != nullptr && leader->pendingRestart);
    if (which > 0) {
        const auto of = which == 1 ? RollingRestart::Of::Replicas : RollingRestart::Of::All;
        setOperation(RollingRestart{of, onlyPending_->isChecked(), inPlace_->isChecked()}, tr("&Restart"));
        return;
    }
    setOperation(Restart{member_, onlyPending_->isChecked(), when_->time()},
                 when_->isLater() ? tr("&Schedule restart") : tr("&Restart"));
}

void RestartDialog::describe(OperationPreview &preview)
{
    const bool stopsReplicas = preview.forecast && preview.forecast->stopsReplicas;
    anyway_->setVisible(stopsReplicas);
    if (stopsReplicas && !anyway_->isChecked())
        preview.obstacle = tr("Choose a rolling restart of all members, or confirm the order");
    else if (which_->currentIndex() == 0)
        preview.obstacle = when_->obstacle();
}

} // namespace howdah::ui
