#include "ui/monitor/operations/switchover_dialog.h"

#include "core/cluster/operation/leader_lock.h"
#include "ui/monitor/inspector/fact_grid.h"
#include "ui/monitor/operations/candidate_table.h"
#include "ui/monitor/operations/when_field.h"
#include "ui/widgets/card.h"
#include "ui/widgets/text.h"

#include <QVBoxLayout>

namespace howdah::ui {

SwitchoverDialog::SwitchoverDialog(Workspace &workspace, QWidget *parent)
    : OperationDialog(workspace, Switchover{}, {}, parent),
      model_(CandidateModel::Purpose::Switchover),
      table_(new CandidateTable(model_)),
      facts_(new FactGrid),
      when_(new WhenField(tr("Switchover time")))
{
    setProperty("helpTopic", QStringLiteral("high-availability.md"));
    setWindowTitle(tr("Switchover: %1").arg(workspace.monitor.project().cluster));
    resize(780, 0);
    above()->addWidget(table_);
    auto *card = new Card;
    card->body()->addWidget(facts_);
    beside()->addWidget(card);
    beside()->addStretch(1);
    below()->addWidget(when_);
    connect(when_, &WhenField::changed, this, &SwitchoverDialog::update);
    connect(table_, &CandidateTable::chosen, this, &SwitchoverDialog::choose);
    follow();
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
    showFacts();
}

void SwitchoverDialog::showFacts()
{
    const QString &to = model_.chosen();
    const Project &project = workspace().monitor.project();
    const bool isLeaderChecked = !uncheckedLeader(workspace().monitor.status());
    facts_->setRows(
        {{tr("Write downtime"), tr("about %1 to %2 s").arg(2).arg(workspace().monitor.status().patroni.loopWait)},
         {tr("Data loss"),
          !isLeaderChecked ? tr("unknown")
                           : tr("no data is lost: %1 stops only after %2 has received all WAL")
                                 .arg(workspace().monitor.status().leader, to.isEmpty() ? tr("the new leader") : to)},
         {tr("Backups"),
          project.backup.type == RepositoryType::None ? tr("not configured") : tr("continue on the new timeline")}});
}

void SwitchoverDialog::follow()
{
    const QString chosen = model_.chosen();
    model_.follow(workspace().monitor, QDateTime::currentMSecsSinceEpoch());
    if (table_->currentIndex().row() != model_.rowOf(chosen) && !chosen.isEmpty())
        table_->choose(chosen);
    showFacts();
    const QString leader = workspace().monitor.status().leader;
    setHeadline(tr("Which member should become the leader?"),
                leader.isEmpty() ? tr("The cluster has no leader.") : tr("Current leader: %1").arg(leader));
    setNote(leader.isEmpty() ? QString() : tr("You can switch back once %1 is a replica again.").arg(leader));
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
