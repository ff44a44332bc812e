#include "ui/monitor/upgrade/upgrade_review.h"

#include "core/base/amount.h"
#include "core/base/moment.h"
#include "ui/document/sentence.h"
#include "ui/monitor/operations/effect_list.h"
#include "ui/theme/fonts.h"
#include "ui/widgets/inline_question.h"
#include "ui/widgets/state_icon.h"
#include "ui/widgets/text.h"

#include <QVBoxLayout>

namespace howdah::ui {

UpgradeReview::UpgradeReview(Project project, QWidget *parent)
    : QWidget(parent),
      project_(std::move(project)),
      stages_(new TextRows),
      findings_(new TextRows),
      refused_(new InlineQuestion(Tone::Warn)),
      title_(textLabel()),
      effects_(new EffectList)
{
    title_->setFont(nameFont());
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 8, 0);
    layout->setSpacing(12);
    for (QWidget *part : std::initializer_list<QWidget *>{stages_, refused_, findings_, title_, effects_})
        layout->addWidget(part);
    layout->addStretch(1);
    showForecast({});
}

void UpgradeReview::showStages(const std::optional<UpgradeReport> &report)
{
    const UpgradeReport found = report.value_or(UpgradeReport());
    const std::vector<Error> blockers = found.blockers();
    TextRows::Row check{
        new StateIcon(!report            ? State::Waiting
                      : blockers.empty() ? State::Ok
                                         : State::Problem),
        tr("Check: installs the new version next to the running one, and looks for blockers. No downtime.")};
    if (report)
        check.text =
            blockers.empty() ? tr("Check: no blockers.") : tr("Check: resolve the blockers below, and check again.");
    TextRows::Row rehearsal{
        new StateIcon(found.rehearsed.isValid() ? State::Ok : State::Waiting),
        tr("Rehearsal (recommended): upgrades a restored copy, and predicts the downtime. No downtime.")};
    if (found.rehearsed.isValid())
        rehearsal.text = tr("Rehearsal of %1: about %2 of downtime.")
                             .arg(momentText(found.rehearsed), spanText(found.downtimeSeconds.value_or(0)));
    stages_->setRows({check,
                      rehearsal,
                      {new StateIcon(State::Waiting),
                       tr("Upgrade: stops the cluster, runs pg_upgrade, and keeps the old data for a rollback.")}});
    stages_->show();

    std::vector<TextRows::Row> rows;
    for (const auto &[state, list] :
         {std::pair{State::Problem, blockers}, std::pair{State::Warning, found.warnings()}}) {
        for (const Error &finding : list)
            rows.push_back({new StateIcon(state), sentence(project_, finding.what) + QLatin1Char('\n') + finding.hint});
    }
    findings_->setRows(rows);
    findings_->setVisible(!rows.empty());
}

void UpgradeReview::hideStages()
{
    stages_->hide();
    findings_->hide();
}

void UpgradeReview::showForecast(const OperationForecast &forecast)
{
    const Error why = forecast.refused.value_or(Error());
    refused_->setHeadline(sentence(project_, why.what));
    refused_->setDetail(why.hint);
    refused_->setEvidence(why.evidence);
    refused_->setVisible(forecast.refused.has_value());
    const QStringList effects = forecast.refused ? QStringList() : forecast.effects;
    title_->setText(forecast.title);
    title_->setVisible(!effects.isEmpty());
    effects_->setEffects(effects);
}

} // namespace howdah::ui
