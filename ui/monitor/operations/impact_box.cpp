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
    isRed_ = losesCommits(forecast);
    // A warning may name a loss that follows later, which this would seem to deny.
    const QString noLoss = forecast.warnings.isEmpty() ? tr("No committed data is lost") : QString();
    std::vector<FactRow> rows{{tr("Downtime"), forecast.downtime.isEmpty() ? tr("None") : forecast.downtime},
                              {tr("Data loss"), isRed_ ? lossesText(forecast, true) : noLoss},
                              {isRed_ ? tr("Also lost") : tr("Lost"), lossesText(forecast, false)}};
    if (forecast.downtime.isEmpty() && forecast.peril.losses.empty() && forecast.sideLosses.empty())
        rows.clear();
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
