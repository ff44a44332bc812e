#include "ui/wizard/review/plan_summary_view.h"

#include "ui/theme/fonts.h"
#include "ui/widgets/text.h"

#include <QGridLayout>
#include <QLabel>

namespace howdah::ui {

PlanSummaryView::PlanSummaryView(QWidget *parent) : QScrollArea(parent)
{
    setWidgetResizable(true);
    setMinimumHeight(48);
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    viewport()->setBackgroundRole(QPalette::Base);
    setAccessibleName(tr("Summary"));
}

void PlanSummaryView::setSummary(const QString &headline, const std::vector<SummarySection> &sections)
{
    QStringList texts{headline};
    for (const SummarySection &section : sections)
        texts << section.title << section.lines;
    if (texts == shown_) // keeps the scroll position
        return;
    shown_ = texts;

    auto *content = new QWidget;
    content->setBackgroundRole(QPalette::Base);
    auto *grid = new QGridLayout(content);
    grid->setContentsMargins(16, 12, 16, 12);
    grid->setHorizontalSpacing(20);
    grid->setVerticalSpacing(9);
    grid->setColumnStretch(1, 1);
    QLabel *head = textLabel(breakable(headline));
    head->setAccessibleName(headline);
    grid->addWidget(head, 0, 0, 1, 2);
    if (sections.empty()) {
        head->setForegroundRole(QPalette::PlaceholderText);
        head->setAlignment(Qt::AlignCenter);
    } else {
        head->setFont(boldFont());
        grid->setRowStretch(static_cast<int>(sections.size()) + 1, 1);
    }
    int row = 1;
    for (const SummarySection &section : sections) {
        auto *title = new QLabel(section.title);
        if (section.isReduction)
            title->setFont(boldFont());
        else
            title->setForegroundRole(QPalette::PlaceholderText);
        title->setAlignment(Qt::AlignLeft | Qt::AlignTop);
        QStringList lines;
        for (const QString &line : section.lines)
            lines << breakable(line);
        QLabel *text = textLabel(lines.join(QLatin1Char('\n')));
        if (section.isReduction)
            text->setFont(boldFont());
        text->setAlignment(Qt::AlignLeft | Qt::AlignTop);
        text->setAccessibleName(QStringLiteral("%1: %2").arg(section.title, section.lines.join(QStringLiteral("; "))));
        grid->addWidget(title, row, 0);
        grid->addWidget(text, row++, 1);
    }
    setWidget(content); // deletes the previous one
}

} // namespace howdah::ui
