#include "ui/monitor/backups/backup_view.h"

#include "core/base/moment.h"
#include "core/cluster/status/next_backup.h"
#include "core/cluster/status/restore_estimate.h"
#include "core/workflow/restore/point_in_time/restorable_stretches.h"
#include "ui/monitor/alerts/event_lanes.h"
#include "ui/monitor/backups/backup_model.h"
#include "ui/monitor/backups/restore_test_bar.h"
#include "ui/theme/icons.h"
#include "ui/widgets/card.h"
#include "ui/widgets/cell_delegate.h"
#include "ui/widgets/summary_head.h"
#include "ui/widgets/text.h"

#include <QHBoxLayout>
#include <QHeaderView>
#include <QPushButton>
#include <QTableView>
#include <QVBoxLayout>

#include <algorithm>

namespace howdah::ui {

namespace {

constexpr int shownDays = 14;

std::vector<LeftBranch> leftBranchesOf(const ClusterMonitor &monitor)
{
    return leftBranches(monitor.facts().value(monitor.status().leader).patroniHistory.value_or(QJsonArray()));
}

/// Why the newest commits cannot be restored; absent if they can.
std::optional<std::pair<State, QString>> archiveFault(const Restorable &found, const std::vector<Alert> &alerts)
{
    const QString until = momentText(found.until);
    if (!found.missing.isEmpty())
        return {
            {State::Problem, BackupView::tr("Restorable only up to %1: WAL %2 is missing").arg(until, found.missing)}};
    if (!found.archiving)
        return {{State::Problem,
                 BackupView::tr("Restorable only up to %1: WAL %2 is not archived").arg(until, found.waitsFor)}};
    // Archiving that hangs has no file that failed. A cluster that writes nothing has old WAL, which is no fault.
    if (const auto late = std::ranges::find(alerts, AlertKind::Archiving, &Alert::kind); late != alerts.end())
        return {{late->level == AlertLevel::Problem ? State::Problem : State::Warning,
                 BackupView::tr("Restorable only up to %1: WAL archiving is delayed").arg(until)}};
    return std::nullopt;
}

QString outlookText(const ClusterMonitor &monitor, const QDateTime &now)
{
    const std::optional<RestoreEstimate> estimate = fastestRestoreEstimate(monitor.status());
    const QDateTime next = nextBackup(monitor.project(), monitor.facts().value(monitor.status().leader));
    return (estimate ? BackupView::tr("A restore takes %1.").arg(restoreTimeText(*estimate))
                     : BackupView::tr("A restore test measures how long a restore takes."))
           + (next > now ? u' ' + BackupView::tr("Next backup: %1.").arg(clockText(next, now)) : QString());
}

} // namespace

BackupView::BackupView(Workspace &workspace, QWidget *parent)
    : Page({}, {}, parent),
      workspace_(workspace),
      backUp_(new QPushButton(icon(QStringLiteral("backup")), tr("Back up &now…"))),
      restore_(new QPushButton(icon(QStringLiteral("edit-undo")), tr("Point-in-time &recovery…"))),
      settings_(new QPushButton(icon(QStringLiteral("configure")), tr("&Settings…"))),
      head_(new SummaryHead({settings_, restore_, backUp_})),
      tests_(new RestoreTestBar),
      list_(new QWidget),
      lanes_(new EventLanes({EventLane::Leader, EventLane::Members, EventLane::Backups, EventLane::Restorable})),
      model_(new BackupModel(this)),
      table_(new QTableView),
      chosen_(textLabel())
{
    setAccessibleName(tr("Backups"));
    for (QPushButton *changing : {backUp_, restore_})
        changing->setProperty("changesHosts", true);
    body()->addWidget(head_);
    body()->addWidget(tests_);

    auto *time = new Card;
    time->fill(lanes_);
    table_->setModel(model_);
    table_->setItemDelegate(new CellDelegate(table_));
    table_->setSelectionBehavior(QAbstractItemView::SelectRows);
    table_->setSelectionMode(QAbstractItemView::SingleSelection);
    table_->setShowGrid(false);
    table_->setTabKeyNavigation(false);
    table_->verticalHeader()->hide();
    table_->setAccessibleName(tr("Backups in the repository, newest first"));
    table_->horizontalHeader()->setHighlightSections(false);
    table_->horizontalHeader()->setStretchLastSection(true);
    auto *list = new Card;
    list->fill(table_);
    auto *column = new QVBoxLayout(list_);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(10);
    column->addWidget(time);
    column->addWidget(list, 1);
    column->addWidget(chosen_);
    body()->addWidget(list_, 1);
    body()->addStretch(0);

    connect(backUp_, &QPushButton::clicked, this, &BackupView::backupRequested);
    connect(tests_, &RestoreTestBar::testRequested, this, &BackupView::testRequested);
    connect(restore_, &QPushButton::clicked, this, [this] {
        Q_EMIT restoreRequested(chosenMoment());
        table_->clearSelection(); // the next restore begins with the moment that this one tries
    });
    connect(settings_, &QPushButton::clicked, this, &BackupView::settingsRequested);
    connect(table_->selectionModel(), &QItemSelectionModel::currentRowChanged, this, &BackupView::showChosen);
    connect(&workspace.monitor, &ClusterMonitor::changed, this, [this] {
        if (isVisible())
            refresh();
    });
    refresh();
}

void BackupView::setReadOnly(bool readOnly)
{
    readOnly_ = readOnly;
    refresh();
}

void BackupView::refresh()
{
    const ClusterMonitor &monitor = workspace_.monitor;
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    const bool exists = monitor.project().backup.type != RepositoryType::None;
    const bool any = !monitor.status().backups.empty() || !monitor.status().earlierBackups.empty();
    const QString why = readOnly_                           ? tr("Read-only mode is on")
                        : !exists                           ? tr("No backup repository is configured")
                        : monitor.status().leader.isEmpty() ? tr("The cluster has no leader")
                                                            : QString();
    backUp_->setEnabled(why.isEmpty());
    backUp_->setToolTip(why);
    restore_->setEnabled(why.isEmpty() && any);
    restore_->setToolTip(why.isEmpty() && !any ? tr("No backups found") : why);
    list_->setVisible(exists && any);
    showSummary();
    tests_->refresh(monitor, readOnly_);
    const int before = model_->rowCount();
    model_->setBackups(monitor.status().backups, monitor.status().earlierBackups);
    if (model_->rowCount() != before && any) {
        table_->resizeColumnsToContents();
        if (before == 0)
            table_->selectionModel()->setCurrentIndex(model_->index(0, 0), QItemSelectionModel::NoUpdate);
    }
    const QDateTime end = QDateTime::fromMSecsSinceEpoch(now, Qt::UTC);
    // The days before the oldest backup would only take space from today.
    const QDateTime oldest = !monitor.status().backups.empty()
                                 ? QDateTime::fromSecsSinceEpoch(monitor.status().backups.front().stopped)
                                 : end;
    const QDateTime begin = std::max(end.addDays(-shownDays), std::min(oldest, end).addSecs(-3600));
    std::vector<ClusterEvent> events = monitor.events(begin, end);
    std::erase_if(events,
                  [](const ClusterEvent &event) { return event.isLandmark || event.lane == EventLane::Members; });
    std::ranges::copy(monitor.landmarks(begin, end), std::back_inserter(events));
    std::ranges::stable_sort(events, {}, &ClusterEvent::from); // a label ends where the next event begins
    const std::vector<ClusterEvent> stretches =
        restorableStretches(restorable(monitor.status(), monitor.facts()), leftBranchesOf(monitor));
    events.insert(events.end(), stretches.begin(), stretches.end());
    lanes_->setEvents(events, begin, end);
    showChosen();
}

QDateTime BackupView::chosenMoment() const
{
    // Just before what happened, or the end of a backup: the first moment that it leads back to.
    if (const ClusterEvent *event = lanes_->chosen())
        return event->lane == EventLane::Backups && event->to.isValid() ? event->to : event->from.addSecs(-1);
    const BackupStatus *backup = model_->at(table_->selectionModel()->selectedRows().value(0).row());
    return backup == nullptr ? QDateTime() : QDateTime::fromSecsSinceEpoch(backup->stopped, Qt::UTC);
}

void BackupView::showSummary()
{
    const ClusterMonitor &monitor = workspace_.monitor;
    const Restorable found = restorable(monitor.status(), monitor.facts());
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const QString since = clockText(found.since, now);
    QStringList notes{outlookText(monitor, now)};
    const bool hasGaps = !restorableGaps(found, leftBranchesOf(monitor)).empty() || !found.gaps.empty();
    if (hasGaps)
        notes.prepend(found.gaps.empty() ? tr("A restore has left a gap.") : tr("Missing WAL has left a gap."));
    if (monitor.project().backup.type == RepositoryType::None)
        head_->setSummary(State::Warning, tr("Backups are not set up."));
    else if (!monitor.hasAnswers())
        head_->setSummary(State::Waiting, tr("Waiting for the hosts to respond."));
    else if (!found.since.isValid() && !monitor.status().repositoryRead)
        head_->setSummary(State::Unknown, tr("Could not read the repository, so the list of backups is unavailable."));
    else if (!found.since.isValid())
        head_->setSummary(State::Problem, tr("The repository has no backup from which this cluster can be restored."));
    else if (const auto fault = archiveFault(found, monitor.alerts()))
        head_->setSummary(fault->first, fault->second, tr("Restorable from %1.").arg(since) + u' ' + notes.join(u' '));
    else
        head_->setSummary(hasGaps ? State::Warning : State::Ok,
                          tr("Restorable from %1 to %2").arg(since, clockText(found.until, now)), notes.join(u' '));
}

void BackupView::showChosen()
{
    const int row = table_->currentIndex().row();
    const BackupStatus *backup = model_->at(row);
    chosen_->setText(backup == nullptr ? QString()
                     : backup->failed
                         ? tr("This backup contains pages with checksum errors. A restore uses it only on request.")
                     : model_->isEarlier(row)
                         ? tr("This backup is from before the major version changed. You can restore it as a copy, or "
                              "recover a table or database from it.")
                         : QString());
}

} // namespace howdah::ui
