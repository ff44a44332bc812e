#include "ui/monitor/history/events_tab.h"

#include "core/cluster/incident/incident_text.h"
#include "ui/document/tasks.h"
#include "ui/widgets/cell_delegate.h"
#include "ui/widgets/save_file.h"
#include "ui/widgets/state.h"
#include "ui/widgets/text.h"

#include <QClipboard>
#include <QComboBox>
#include <QGuiApplication>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QTextDocument>
#include <QTreeWidget>
#include <QVBoxLayout>

#include <algorithm>

namespace howdah::ui {

namespace {

enum EventColumn { TimeColumn, CategoryColumn, EventTextColumn };

QStringList categoryTitles()
{
    return {EventsTab::tr("Incident"), EventsTab::tr("Operation"), EventsTab::tr("Problem"), EventsTab::tr("Backup")};
}

bool isSameEntry(const EventEntry &a, const EventEntry &b)
{
    return a.event == b.event && a.parts == b.parts;
}

/// The entry, and then its parts.
std::vector<ClusterEvent> flattened(const EventEntry &entry)
{
    std::vector<ClusterEvent> events{entry.event};
    events.insert(events.end(), entry.parts.begin(), entry.parts.end());
    return events;
}

QTreeWidgetItem *itemOf(const ClusterEvent &event, const QString &category, bool isEstimate)
{
    const QString time = event.from.toLocalTime().toString(QStringLiteral("yyyy-MM-dd HH:mm:ss"));
    auto *item =
        new QTreeWidgetItem({isEstimate ? EventsTab::tr("%1 (estimated)").arg(time) : time, category, event.text});
    item->setData(EventTextColumn, SubTextRole, event.detail);
    const QString lines = QStringLiteral("%1\n%2").arg(event.text, event.detail).trimmed();
    item->setData(EventTextColumn, Qt::AccessibleTextRole, lines);
    item->setToolTip(EventTextColumn, Qt::convertFromPlainText(lines, Qt::WhiteSpaceNormal));
    if (event.bad)
        item->setData(EventTextColumn, StateRole, QVariant::fromValue(State::Problem));
    return item;
}

} // namespace

EventsTab::EventsTab(ClusterMonitor &monitor, QWidget *parent)
    : MonitorTab(parent),
      monitor_(monitor),
      filter_(new QLineEdit),
      category_(new QComboBox),
      range_(new QComboBox),
      tree_(new QTreeWidget),
      note_(mutedLabel()),
      logs_(new QPushButton(tr("&Logs of that moment"))),
      copy_(new QPushButton(tr("Cop&y report")))
{
    tree_->setAccessibleName(tr("Events"));
    tree_->setHeaderLabels({tr("Time"), tr("Category"), tr("Event")});
    tree_->setItemDelegate(new CellDelegate(tree_));
    tree_->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    tree_->header()->setSectionResizeMode(EventTextColumn, QHeaderView::Stretch);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(12, 2, 12, 8);
    layout->setSpacing(8);
    layout->addLayout(makeFilters());
    layout->addWidget(tree_, 1);
    layout->addLayout(makeButtons());
    connect(tree_, &QTreeWidget::currentItemChanged, this, &EventsTab::updateButtons);
    connect(&monitor.past(), &IncidentLog::changed, this, &EventsTab::refresh);
    tick_.setInterval(std::chrono::seconds(5));
    connect(&tick_, &QTimer::timeout, this, &EventsTab::startPolling);
    updateButtons();
}

QLayout *EventsTab::makeFilters()
{
    filter_->setPlaceholderText(tr("Filter events"));
    filter_->setAccessibleName(tr("Filter events"));
    filter_->setClearButtonEnabled(true);
    category_->addItems(QStringList{tr("All categories")} + categoryTitles());
    category_->setAccessibleName(tr("Category"));
    for (const auto &[title, days] :
         {std::pair(tr("Last 24 hours"), 1), {tr("Last 7 days"), 7}, {tr("Last 30 days"), 30}})
        range_->addItem(title, days);
    range_->setCurrentIndex(range_->count() - 1);
    range_->setAccessibleName(tr("Time range"));
    auto *row = new QHBoxLayout;
    row->addWidget(filter_, 1);
    connect(filter_, &QLineEdit::textChanged, this, &EventsTab::refresh);
    for (QComboBox *choice : {category_, range_}) {
        row->addWidget(choice);
        connect(choice, &QComboBox::currentIndexChanged, this, &EventsTab::refresh);
    }
    return row;
}

QLayout *EventsTab::makeButtons()
{
    auto *deployments = new QPushButton(tr("Deployments…"));
    deployments->setToolTip(tr("Show what each deployment changed, or revert it"));
    offerTask(*deployments, {TaskId::Revert});
    auto *save = new QPushButton(tr("E&xport…"));
    connect(save, &QPushButton::clicked, this, &EventsTab::exportEvents);
    connect(copy_, &QPushButton::clicked, this, &EventsTab::copyReport);
    connect(logs_, &QPushButton::clicked, this, [this] {
        if (const EventEntry *entry = current())
            Q_EMIT logsRequested(entry->event.from, std::max(entry->event.from, entry->event.to).addSecs(10));
    });
    auto *row = new QHBoxLayout;
    row->addWidget(logs_);
    row->addWidget(copy_);
    row->addWidget(note_, 1);
    row->addWidget(deployments);
    row->addWidget(save);
    return row;
}

void EventsTab::startPolling()
{
    tick_.start();
    monitor_.past().read(false);
    refresh();
}

void EventsTab::stopPolling()
{
    tick_.stop();
}

std::vector<EventEntry> EventsTab::matchingEntries() const
{
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const QDateTime since = now.addDays(-range_->currentData().toInt());
    std::vector<EventEntry> entries = eventEntries(monitor_.past().incidents(), monitor_.events(since, now));
    const auto hasText = [text = filter_->text().trimmed()](const ClusterEvent &event) {
        return event.text.contains(text, Qt::CaseInsensitive) || event.detail.contains(text, Qt::CaseInsensitive);
    };
    std::erase_if(entries, [&](const EventEntry &entry) {
        const int category = category_->currentIndex() - 1;
        return (std::max(entry.event.from, entry.event.to) < since && !(entry.incident && entry.incident->hasLost()))
               || (category >= 0 && category != static_cast<int>(entry.category))
               || std::ranges::none_of(flattened(entry), hasText);
    });
    return entries;
}

const EventEntry *EventsTab::current() const
{
    const QTreeWidgetItem *item = tree_->currentItem();
    const int row = item == nullptr
                        ? -1
                        : tree_->indexOfTopLevelItem(item->parent() != nullptr ? item->parent() : tree_->currentItem());
    return row >= 0 && row < std::ssize(entries_) ? &entries_[static_cast<std::size_t>(row)] : nullptr;
}

void EventsTab::refresh()
{
    if (!isActive())
        return;
    std::vector<EventEntry> entries = matchingEntries();
    note_->setText(entries.empty() ? tr("No events found.") : QString());
    if (std::ranges::equal(entries, entries_, isSameEntry))
        return;
    const QDateTime chosen = current() != nullptr ? current()->event.from : QDateTime();
    QList<QDateTime> expanded;
    for (int row = 0; row < tree_->topLevelItemCount(); ++row) {
        if (tree_->topLevelItem(row)->isExpanded())
            expanded << entries_[static_cast<std::size_t>(row)].event.from;
    }
    const int scrolled = tree_->verticalScrollBar()->value();
    tree_->clear();
    entries_ = std::move(entries);
    for (const EventEntry &entry : entries_) {
        QTreeWidgetItem *item = itemOf(entry.event, categoryTitles().at(static_cast<int>(entry.category)),
                                       entry.incident && entry.incident->isEstimate);
        tree_->addTopLevelItem(item);
        for (const ClusterEvent &part : entry.parts)
            item->addChild(itemOf(part, {}, false));
        item->setExpanded(expanded.contains(entry.event.from));
        if (entry.event.from == chosen || tree_->currentItem() == nullptr)
            tree_->setCurrentItem(item);
    }
    tree_->verticalScrollBar()->setValue(scrolled);
    updateButtons();
}

void EventsTab::updateButtons()
{
    logs_->setEnabled(current() != nullptr);
    copy_->setEnabled(current() != nullptr);
}

void EventsTab::copyReport()
{
    if (const EventEntry *entry = current())
        QGuiApplication::clipboard()->setText(entry->incident
                                                  ? incidentReport(monitor_.project().cluster, *entry->incident)
                                                  : eventsText(flattened(*entry)));
}

void EventsTab::exportEvents()
{
    QString text;
    for (const EventEntry &entry : entries_)
        text.prepend(eventsText(flattened(entry)));
    askWhereToSave(this, tr("Export events"), QStringLiteral("%1-events.txt").arg(monitor_.project().cluster),
                   tr("Text (*.txt)"), [this, text](const QString &path) {
                       const QString why = writeText(path, text);
                       note_->setText(why.isEmpty() ? tr("saved to %1").arg(path) : why);
                   });
}

} // namespace howdah::ui
