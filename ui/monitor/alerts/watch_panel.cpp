#include "ui/monitor/alerts/watch_panel.h"

#include "core/cluster/alerts/alert_table.h"
#include "ui/monitor/alerts/alert_model.h"
#include "ui/monitor/alerts/monitor_findings.h"
#include "ui/widgets/card.h"
#include "ui/widgets/cell_delegate.h"
#include "ui/widgets/text.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>
#include <QTableView>
#include <QVBoxLayout>

#include <algorithm>

namespace howdah::ui {

namespace {

QTableView *tableOf(QAbstractItemModel *model, const QString &name, std::initializer_list<int> wrapped)
{
    auto *table = new QTableView;
    table->setModel(model);
    table->setItemDelegate(new CellDelegate(table));
    table->setSelectionBehavior(QAbstractItemView::SelectRows);
    table->setSelectionMode(QAbstractItemView::SingleSelection);
    table->setShowGrid(false);
    table->setFrameShape(QFrame::NoFrame);
    table->setTabKeyNavigation(false);
    table->verticalHeader()->hide();
    table->setAccessibleName(name);
    QHeaderView *header = table->horizontalHeader();
    header->setHighlightSections(false);
    header->setSectionResizeMode(QHeaderView::ResizeToContents);
    for (const int column : wrapped)
        header->setSectionResizeMode(column, QHeaderView::Stretch);
    table->verticalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    QObject::connect(header, &QHeaderView::sectionResized, table, &QTableView::resizeRowsToContents);
    return table;
}

} // namespace

QString wayOutText(const Alert &alert)
{
    if (const std::optional<Task> task = taskFor(alert))
        return task->title() + u'…';
    switch (alert.isExpected || alert.isDeferred || alert.isWaiting ? AlertAction::None
                                                                    : definitionOf(alert.kind).action) {
    case AlertAction::Logs:
        return alert.host.isEmpty() ? WatchPanel::tr("Show logs") : WatchPanel::tr("Logs of %1").arg(alert.host);
    case AlertAction::Activity: return WatchPanel::tr("Show activity");
    case AlertAction::Review: return WatchPanel::tr("Go to Review");
    case AlertAction::ResumeOperation: return resumeText(alert);
    case AlertAction::Resume: return WatchPanel::tr("Resume failover…");
    case AlertAction::CancelSwitchover: return WatchPanel::tr("Cancel switchover…");
    case AlertAction::RollingRestart: return WatchPanel::tr("Rolling restart…");
    case AlertAction::Restart: return WatchPanel::tr("Restart %1…").arg(alert.host);
    case AlertAction::Reinitialize: return WatchPanel::tr("Reinitialize %1…").arg(alert.host);
    case AlertAction::ReleaseSlot: return WatchPanel::tr("Release slot…");
    case AlertAction::Backup: return WatchPanel::tr("Back up now…");
    case AlertAction::TestRestore: return WatchPanel::tr("Test restore…");
    case AlertAction::KeptCopies: // only if the host has some
    case AlertAction::None: break;
    }
    return {};
}

WatchPanel::WatchPanel(QWidget *parent)
    : QWidget(parent),
      alerts_(new AlertModel(this)),
      alertTable_(tableOf(alerts_, tr("Alerts"), {AlertModel::What, AlertModel::Next})),
      fine_(textLabel({})),
      consequences_(new QPushButton),
      wayOut_(new QPushButton),
      host_(new QPushButton(tr("Show host"))),
      help_(new QPushButton(tr("Help"))),
      copy_(new QPushButton(tr("Cop&y")))
{
    auto *card = new Card;
    card->body()->setContentsMargins(0, 0, 0, 0);
    card->body()->setSpacing(0);
    auto *head = new QHBoxLayout;
    head->setContentsMargins(10, 5, 10, 5);
    head->setSpacing(8);
    head->addWidget(boldLabel(tr("Alerts")));
    fine_->setWordWrap(false);
    head->addWidget(fine_);
    consequences_->setCheckable(true);
    head->addWidget(consequences_);
    head->addStretch(1);
    help_->setAccessibleName(tr("Help for this alert"));
    help_->setToolTip(tr("Open the manual at this alert (F1)"));
    for (QPushButton *button : {wayOut_, host_, help_, copy_})
        head->addWidget(button);
    for (QPushButton *button : {consequences_, wayOut_, host_, help_, copy_})
        button->setAutoDefault(false);
    card->body()->addLayout(head);
    card->body()->addWidget(alertTable_, 1);
    card->body()->addStretch(0);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(card);

    connect(consequences_, &QPushButton::toggled, this, [this](bool shows) {
        alerts_->setShowsConsequences(shows);
        alertTable_->setCurrentIndex(alerts_->index(0, 0));
    });
    connect(help_, &QPushButton::clicked, this, &WatchPanel::requestHelp);
    connect(copy_, &QPushButton::clicked, this, [this] { QGuiApplication::clipboard()->setText(alerts_->asText()); });
    connect(alertTable_->selectionModel(), &QItemSelectionModel::currentRowChanged, this, &WatchPanel::followAlert);
    connect(wayOut_, &QPushButton::clicked, this, [this] {
        if (const MonitorFinding *finding = alerts_->at(alertTable_->currentIndex().row()))
            Q_EMIT wayOutRequested(Alert(finding->alert));
    });
    connect(host_, &QPushButton::clicked, this, [this] {
        if (const MonitorFinding *finding = alerts_->at(alertTable_->currentIndex().row()))
            Q_EMIT hostChosen(QString(finding->alert.host));
    });
    followAlert();
}

void WatchPanel::show(const ClusterPicture &picture, const ClusterMonitor &monitor, qint64 now)
{
    monitor_ = &monitor;
    alerts_->setFindings(picture.findings, now);
    fine_->setText(picture.waiting ? tr("No data yet.") : tr("No problems detected."));
    if (!alertTable_->currentIndex().isValid() && alerts_->rowCount() > 0)
        alertTable_->setCurrentIndex(alerts_->index(0, 0));
    followAlert();
}

void WatchPanel::setAllowed(const std::function<bool(const Alert &)> &allowed)
{
    allowed_ = allowed;
}

void WatchPanel::setCollapsible(bool collapsible)
{
    collapsible_ = collapsible;
    limitHeight();
}

bool WatchPanel::event(QEvent *event)
{
    if (event->type() == QEvent::LayoutRequest || event->type() == QEvent::Resize)
        limitHeight();
    return QWidget::event(event);
}

void WatchPanel::limitHeight()
{
    const int collapsed = hasHeightForWidth() ? heightForWidth(width()) : sizeHint().height();
    const int limit = collapsible_ && alertTable_->isHidden() ? collapsed : QWIDGETSIZE_MAX;
    if (limit == maximumHeight())
        return;
    setMaximumHeight(limit);
    Q_EMIT maximumHeightChanged();
}

/// The window opens the manual at the "helpTopic" of the focused widget.
void WatchPanel::requestHelp()
{
    alertTable_->setFocus();
    QKeyEvent press(QEvent::KeyPress, Qt::Key_F1, Qt::NoModifier);
    QCoreApplication::sendEvent(alertTable_, &press);
}

void WatchPanel::followAlert()
{
    const MonitorFinding *finding = alerts_->at(alertTable_->currentIndex().row());
    const bool hasCopies = finding != nullptr && monitor_ != nullptr
                           && definitionOf(finding->alert.kind).action == AlertAction::KeptCopies
                           && !monitor_->facts().value(finding->alert.host).oldCopies.isEmpty();
    const QString text = finding == nullptr   ? QString()
                         : finding->resumable ? tr("Resume failover…")
                         : hasCopies          ? tr("Kept copies…")
                                              : wayOutText(finding->alert);
    wayOut_->setText(text.isEmpty() ? tr("No action available") : text);
    wayOut_->setVisible(!text.isEmpty());
    wayOut_->setEnabled(!text.isEmpty() && (!allowed_ || allowed_(finding->alert)));
    host_->setEnabled(finding != nullptr && !finding->alert.host.isEmpty());
    const bool isEmpty = alerts_->rowCount() == 0;
    fine_->setVisible(isEmpty);
    alertTable_->setVisible(!isEmpty);
    copy_->setVisible(!isEmpty);
    const QString topic =
        finding == nullptr ? QStringLiteral("alerts.md") : QStringLiteral("alerts.md#") + name(finding->alert.kind);
    alertTable_->setProperty("helpTopic", topic);
    for (QPushButton *button : {host_, help_})
        button->setVisible(!isEmpty);
    help_->setProperty("helpTopic", topic);
    consequences_->setText(tr("Consequences (%1)").arg(alerts_->consequences()));
    consequences_->setVisible(alerts_->consequences() > 0);
}

} // namespace howdah::ui
