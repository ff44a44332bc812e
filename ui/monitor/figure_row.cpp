#include "ui/monitor/figure_row.h"

#include "ui/theme/fonts.h"
#include "ui/theme/tokens.h"

#include <QGridLayout>
#include <QLabel>

namespace howdah::ui {

FigureRow::FigureRow(QWidget *parent) : QWidget(parent)
{
    auto *grid = new QGridLayout(this);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setHorizontalSpacing(20);
    grid->setVerticalSpacing(0);
    for (const KeyFigure &figure : keyFigures(ClusterView(), {})) {
        auto *value = new QLabel;
        value->setFont(titleFont());
        value->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed); // a new value moves nothing
        auto *title = new QLabel(figure.title);
        title->setFont(captionFont());
        title->setForegroundRole(QPalette::PlaceholderText);
        const int column = static_cast<int>(values_.size());
        grid->setColumnMinimumWidth(column, value->fontMetrics().horizontalAdvance(QStringLiteral("1000 MiB")));
        grid->addWidget(value, 0, column);
        grid->addWidget(title, 1, column);
        values_.push_back(value);
    }
}

void FigureRow::setFigures(const std::vector<KeyFigure> &figures)
{
    const Tokens &tokens = tokensOf(palette());
    for (std::size_t place = 0; place < figures.size(); ++place) {
        const KeyFigure &figure = figures[place];
        QLabel *value = values_.at(place);
        QPalette colors;
        if (figure.level)
            colors.setColor(QPalette::WindowText,
                            figure.level == AlertLevel::Problem ? tokens.problem.text : tokens.warn.text);
        value->setPalette(colors);
        value->setText(figure.value.isEmpty() ? QStringLiteral("–") : figure.value);
        value->setAccessibleName(
            QStringLiteral("%1: %2").arg(figure.title, figure.value.isEmpty() ? tr("unknown") : figure.value));
    }
}

} // namespace howdah::ui
