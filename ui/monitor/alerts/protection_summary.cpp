#include "ui/monitor/alerts/protection_summary.h"

#include "ui/document/protection_list.h"
#include "ui/widgets/card.h"
#include "ui/widgets/fitted_scroll_area.h"
#include "ui/widgets/forms/fold.h"
#include "ui/widgets/state_icon.h"

#include <QHBoxLayout>

namespace howdah::ui {

ProtectionSummary::ProtectionSummary(const Workspace &workspace)
    : workspace_(workspace), panel_(new QWidget), icon_(new StateIcon), fold_(new Fold({}, panel_))
{
    auto *list = new ProtectionList(workspace.protection, ProtectionList::Shape::Table, {TaskId::Status});
    list->setBackgroundRole(QPalette::Base);
    auto *card = new Card;
    card->fill(new FittedScrollArea(list));
    auto *margins = new QHBoxLayout(panel_);
    margins->setContentsMargins(12, 0, 12, 4);
    margins->addWidget(card);
    panel_->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);

    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    setProperty("helpTopic", list->property("helpTopic"));
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 8, 0);
    row->setSpacing(4);
    row->addStretch(1);
    row->addWidget(fold_);
    row->addWidget(icon_);
    connect(&workspace.protection, &ProtectionWatch::changed, this, &ProtectionSummary::refresh);
    refresh();
}

void ProtectionSummary::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    refresh();
}

void ProtectionSummary::refresh()
{
    // Until the hosts have responded, the lines would describe the project as if it were the cluster.
    const Protection &protection = workspace_.protection.current();
    fold_->setVisible(protection.isFromCluster);
    icon_->setVisible(protection.isFromCluster);
    fold_->setChecked(fold_->isChecked() && protection.isFromCluster);
    icon_->setState(stateOf(protection));

    QStringList unmet;
    for (const ProtectionLine &line : protection.lines) {
        if (line.state != ProtectionState::Met)
            unmet << titleOf(line.id);
    }
    const QString counted = tr("Protection: %1").arg(summaryOf(protection));
    const QString named = unmet.isEmpty() ? counted : tr("Protection is incomplete: %1").arg(unmet.join(u", "));
    for (const QString &text : {named, counted, tr("Protection")}) {
        fold_->setText(text);
        if (fold_->sizeHint().width() + 2 * icon_->width() <= width())
            break;
    }
    fold_->setAccessibleName(counted);
}

} // namespace howdah::ui
