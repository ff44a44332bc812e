#include "ui/monitor/operations/failover_dialog.h"

#include "ui/monitor/operations/candidate_table.h"
#include "ui/widgets/text.h"

#include <QCheckBox>
#include <QFormLayout>

namespace howdah::ui {

FailoverDialog::FailoverDialog(Workspace &workspace, const QString &candidate, QWidget *parent)
    : OperationDialog(workspace, {tr("Failover"), QStringLiteral("high-availability.md"), {}}, parent),
      model_(CandidateModel::Purpose::Failover),
      table_(new CandidateTable(model_)),
      fenced_(new QCheckBox)
{
    const QString old = workspace.monitor.lastLeader();
    inputs()->addRow(table_);
    fenced_->setText(old.isEmpty() ? tr("The old leader is shut down or isolated from all c&lients.")
                                   : tr("%1 is shut down or isolated from all c&lients.").arg(old));
    addConfirmation(fenced_);
    QLabel *why = mutedLabel(tr("Otherwise two servers may accept writes at the same time (split-brain)."));
    why->setContentsMargins(24, 0, 0, 6);
    addConfirmation(why);

    connect(table_, &CandidateTable::chosen, this, &FailoverDialog::choose);
    connect(fenced_, &QCheckBox::toggled, this, &FailoverDialog::update);
    model_.follow(workspace.monitor, QDateTime::currentMSecsSinceEpoch());
    const QString first = model_.can(candidate) ? candidate : model_.best();
    choose(first);
    table_->choose(first);
    table_->fit();
}

void FailoverDialog::choose(const QString &member)
{
    model_.setChosen(member);
    update();
}

QString FailoverDialog::situationText() const
{
    const ClusterMonitor &monitor = workspace().monitor;
    if (!monitor.status().leader.isEmpty())
        return tr("%1 holds the leader lock.").arg(monitor.status().leader);
    const QString &old = monitor.lastLeader();
    return old.isEmpty() ? tr("The cluster has no leader, and the last WAL position of the previous leader is unknown.")
                         : tr("The cluster has no leader, and the last WAL position of %1 cannot be read. It is safer "
                              "to bring %1 back online.")
                               .arg(old);
}

QString FailoverDialog::lossText() const
{
    const ClusterMonitor &monitor = workspace().monitor;
    const ClusterPicture picture = pictureOf(monitor, QDateTime::currentMSecsSinceEpoch());
    const MemberView *next = picture.member(model_.chosen());
    return next == nullptr ? tr("No member is eligible for promotion.")
                           : promotionLossText(picture.member(monitor.lastLeader()), *next);
}

void FailoverDialog::update()
{
    const QString &to = model_.chosen();
    const QString action = to.isEmpty() || to.size() > 20 ? tr("Fail over") : tr("Fail over to %1").arg(to);
    setOperation(Failover{to}, action);
}

void FailoverDialog::replan()
{
    const QString chosen = model_.chosen();
    model_.follow(workspace().monitor, QDateTime::currentMSecsSinceEpoch());
    if (!chosen.isEmpty())
        table_->choose(chosen);
    OperationDialog::replan();
}

void FailoverDialog::describe(OperationPreview &preview)
{
    setExplanation(situationText());
    preview.facts.push_back({tr("Estimate"), lossText()});
    if (!model_.can(model_.chosen()))
        preview.obstacle = tr("Select an eligible member.");
    else if (!fenced_->isChecked())
        preview.obstacle = tr("First confirm that the old leader is shut down or isolated.");
}

} // namespace howdah::ui
