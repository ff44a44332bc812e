#include "ui/monitor/alerts/alerting_note.h"

#include "core/project/monitoring/monitoring.h"
#include "ui/theme/fonts.h"

#include <QHBoxLayout>
#include <QToolButton>

namespace howdah::ui {

AlertingNote::AlertingNote(const ProjectDocument &document, QWidget *parent) : QWidget(parent)
{
    auto *link = new QToolButton;
    link->setText(tr("Set up alerting"));
    link->setToolTip(tr("Alerts are raised only while Howdah is open."));
    link->setAutoRaise(true);
    link->setFocusPolicy(Qt::TabFocus);
    link->setCursor(Qt::PointingHandCursor);
    QFont underlined = captionFont();
    underlined.setUnderline(true);
    link->setFont(underlined);
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(link);
    connect(link, &QToolButton::clicked, this, &AlertingNote::setupRequested);
    const auto follow = [this, &document] {
        setVisible(!exportsMetrics(document.project()) && !document.project().isForeign());
    };
    connect(&document, &ProjectDocument::changed, this, follow);
    follow();
}

} // namespace howdah::ui
