#include "ui/monitor/operations/effect_list.h"

#include "ui/theme/fonts.h"
#include "ui/theme/tokens.h"

#include <QPainter>

namespace howdah::ui {

namespace {

class Number final : public QWidget {
public:
    explicit Number(int number) : number_(number) { setFixedSize(20, 20); }

protected:
    void paintEvent(QPaintEvent *) override
    {
        const Tokens &tokens = tokensOf(palette());
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(tokens.buttonLine);
        painter.setBrush(tokens.base);
        painter.drawEllipse(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5));
        painter.setFont(captionFont());
        painter.setPen(tokens.muted);
        painter.drawText(rect(), Qt::AlignCenter, QString::number(number_));
    }

private:
    int number_;
};

} // namespace

void EffectList::setEffects(const QStringList &effects)
{
    if (effects == effects_)
        return;
    effects_ = effects;
    std::vector<Row> rows;
    for (const QString &effect : effects)
        rows.push_back({new Number(static_cast<int>(rows.size()) + 1), effect});
    setRows(rows);
}

} // namespace howdah::ui
