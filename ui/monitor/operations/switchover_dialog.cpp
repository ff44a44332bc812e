#include "ui/monitor/operations/switchover_dialog.h"

#include "core/workflow/operation/operation_handler.h"
#include "ui/monitor/operations/candidate_table.h"
#include "ui/monitor/operations/when_field.h"

#include <QFormLayout>

namespace howdah::ui {

SwitchoverDialog::SwitchoverDialog(Workspace &workspace, QWidget *parent)
    : OperationDialog(workspace, {tr("Switchover"), QStringLiteral("high-availability.md"), {}}, parent),
      model_(CandidateModel::Purpose::Switchover),
      table_(new CandidateTable(model_)),
      when_(new WhenField(tr("Switchover time")))
{
    inputs()->addRow(table_);
    inputs()->addRow(when_);
    connect(when_, &WhenField::changed, this, &SwitchoverDialog::update);
    connect(table_, &CandidateTable::chosen, this, &SwitchoverDialog::choose);
    model_.follow(workspace.monitor, QDateTime::currentMSecsSinceEpoch());
    const QString preferred = std::get<Switchover>(decided(Switchover{}, workspace.monitor.status())).candidate;
    const QString candidate = preferred.isEmpty() ? model_.best() : preferred;
    choose(candidate);
    table_->choose(candidate);
    table_->fit();
}

void SwitchoverDialog::choose(const QString &member)
{
    model_.setChosen(member);
    update();
}

void SwitchoverDialog::update()
{
    const QString &to = model_.chosen();
    setOperation(Switchover{to, when_->time()}, to.isEmpty() ? tr("Switch over")
                                                : when_->isLater()
                                                    ? tr("&Schedule for %1").arg(to.size() > 20 ? tr("later") : to)
                                                : to.size() > 20 ? tr("&Switch over")
                                                                 : tr("&Switch over to %1").arg(to));
}

void SwitchoverDialog::replan()
{
    const QString chosen = model_.chosen();
    model_.follow(workspace().monitor, QDateTime::currentMSecsSinceEpoch());
    if (table_->currentIndex().row() != model_.rowOf(chosen) && !chosen.isEmpty())
        table_->choose(chosen);
    OperationDialog::replan();
}

void SwitchoverDialog::describe(OperationPreview &preview)
{
    const QString leader = workspace().monitor.status().leader;
    setExplanation(leader.isEmpty() ? tr("The cluster has no leader.")
                                    : tr("%1 is the leader. Which member should become the leader?").arg(leader));
    preview.obstacle = obstacle();
}

QString SwitchoverDialog::obstacle() const
{
    if (model_.best().isEmpty())
        return tr("No member is eligible for promotion.");
    if (model_.chosen().isEmpty())
        return tr("Select a member.");
    if (!model_.can(model_.chosen()))
        return tr("%1 is no longer eligible for promotion. %2.").arg(model_.chosen(), model_.verdict(model_.chosen()));
    return when_->obstacle();
}

} // namespace howdah::ui
