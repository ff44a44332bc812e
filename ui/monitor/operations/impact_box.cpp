#include "ui/monitor/operations/impact_box.h"

#include "ui/document/sentence.h"
#include "ui/theme/tokens.h"

#include <QPainter>
#include <QVBoxLayout>

#include <algorithm>

namespace howdah::ui {

namespace {

QString lossesText(const OperationForecast &forecast, bool withCommits)
{
    QStringList lines;
    for (const std::vector<Loss> &losses : {forecast.peril.losses, forecast.sideLosses}) {
        for (const Loss &loss : losses) {
            if (loss.hasCommits != withCommits)
                continue;
            lines << sentence({}, loss.what);
            if (!loss.facts.isEmpty())
                lines << sentence({}, loss.facts.join(QStringLiteral("; ")));
        }
    }
    return lines.join(u'\n');
}

} // namespace

bool losesCommits(const OperationForecast &forecast)
{
    return std::ranges::any_of(forecast.peril.losses, &Loss::hasCommits)
           || std::ranges::any_of(forecast.sideLosses, &Loss::hasCommits);
}

ImpactBox::ImpactBox(QWidget *parent) : QFrame(parent), rows_(new FactGrid)
{
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(12, 10, 12, 10);
    layout->addWidget(rows_);
}

void ImpactBox::setForecast(const OperationForecast &forecast, const std::vector<FactRow> &more)
{
    const bool losesData = losesCommits(forecast);
    const QString harm = lossesText(forecast, false);
    isRed_ = losesData || std::ranges::count(forecast.peril.losses, false, &Loss::isFormerDefault) > 0;
    // Beside another loss or a warning, this would seem to deny it.
    const bool isOnlyDowntime =
        !forecast.downtime.isEmpty() && !losesData && harm.isEmpty() && forecast.warnings.isEmpty();
    std::vector<FactRow> rows{{tr("Data loss"), lossesText(forecast, true)},
                              {losesData ? tr("Also lost") : tr("Lost"), harm},
                              {tr("Downtime"), forecast.downtime},
                              {tr("Data loss"), isOnlyDowntime ? tr("No committed data is lost") : QString()}};
    rows.insert(rows.end(), more.begin(), more.end());
    rows_->setRows(rows);
    update();
}

void ImpactBox::paintEvent(QPaintEvent *)
{
    const Tokens &tokens = tokensOf(palette());
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(isRed_ ? tokens.problem.text : tokens.strongLine);
    painter.setBrush(isRed_ ? tokens.problem.soft : tokens.base);
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 3, 3);
}

} // namespace howdah::ui
