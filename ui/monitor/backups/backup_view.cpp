#include "ui/monitor/backups/backup_view.h"

#include "core/base/moment.h"
#include "core/workflow/restore/point_in_time/restorable_stretches.h"
#include "ui/monitor/alerts/event_lanes.h"
#include "ui/monitor/backups/backup_model.h"
#include "ui/monitor/backups/restore_test_bar.h"
#include "ui/theme/icons.h"
#include "ui/widgets/card.h"
#include "ui/widgets/cell_delegate.h"
#include "ui/widgets/chip.h"
#include "ui/widgets/text.h"

#include <QHBoxLayout>
#include <QHeaderView>
#include <QPushButton>
#include <QStackedWidget>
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

Chip untilChip(const Restorable &found, const std::vector<Alert> &alerts, qint64 now)
{
    const QString until = momentText(found.until);
    if (!found.missing.isEmpty())
        return stateChip(State::Problem,
                         BackupView::tr("Restorable only up to %1: WAL %2 is missing").arg(until, found.missing));
    if (!found.archiving)
        return stateChip(State::Problem,
                         BackupView::tr("Restorable only up to %1: WAL %2 is not archived").arg(until, found.waitsFor));
    // Archiving that hangs has no file that failed; a cluster that writes nothing has an old WAL, and is well.
    if (const auto late = std::ranges::find(alerts, AlertKind::Archiving, &Alert::kind); late != alerts.end())
        return stateChip(late->level == AlertLevel::Problem ? State::Problem : State::Warning,
                         BackupView::tr("Restorable only up to %1: WAL archiving is delayed").arg(until));
    const qint64 old = std::max<qint64>(0, now - found.until.toMSecsSinceEpoch());
    return stateChip(State::Ok, BackupView::tr("Restorable up to %1, %2 ago").arg(until, durationText(old)));
}

} // namespace

BackupView::BackupView(Workspace &workspace, QWidget *parent)
    : Page(tr("Backups"), tr("Backups in the repository and the time range available for point-in-time recovery."),
           parent),
      workspace_(workspace),
      backUp_(new QPushButton(icon(QStringLiteral("backup")), tr("Back up &now…"))),
      point_(new QPushButton(tr("Create restore p&oint…"))),
      restore_(new QPushButton(icon(QStringLiteral("edit-undo")), tr("Point-in-time &recovery…"))),
      settings_(new QPushButton(icon(QStringLiteral("configure")), tr("&Schedule and repository…"))),
      until_(new ChipLabel),
      since_(new ChipLabel),
      count_(new ChipLabel),
      tests_(new RestoreTestBar),
      kit_(new QWidget),
      stack_(new QStackedWidget),
      none_(textLabel()),
      setUp_(new QPushButton(tr("Set &up backups…"))),
      lanes_(new EventLanes({EventLane::Leader, EventLane::Backups, EventLane::Restorable})),
      model_(new BackupModel(this)),
      table_(new QTableView),
      chosen_(textLabel())
{
    setAccessibleName(tr("Backups"));
    for (QPushButton *changing : {backUp_, point_, restore_})
        changing->setProperty("changesHosts", true);
    addToHead(settings_);
    addToHead(restore_);
    addToHead(backUp_);
    auto *chips = new QHBoxLayout;
    chips->setSpacing(8);
    chips->addWidget(since_);
    chips->addWidget(count_);
    chips->addStretch(1);
    auto *copies = new QPushButton(icon(QStringLiteral("document-open")), tr("&Kept copies…"));
    connect(copies, &QPushButton::clicked, this, &BackupView::copiesRequested);
    connect(point_, &QPushButton::clicked, this, &BackupView::pointRequested);
    chips->addWidget(point_);
    chips->addWidget(copies);
    body()->addWidget(until_, 0, Qt::AlignLeft); // a line of its own: it may have a cause to tell
    body()->addLayout(chips);
    body()->addWidget(tests_);
    addKitWarning();

    auto *time = new Card(tr("Recent history"));
    time->setNote(tr("leaders, backups and restorable time ranges"));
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
    auto *list = new Card(tr("Backups in the repository"));
    list->fill(table_);
    auto *full = new QWidget;
    auto *column = new QVBoxLayout(full);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(10);
    column->addWidget(time);
    column->addWidget(list, 1);
    column->addWidget(chosen_);
    auto *empty = new QWidget;
    auto *message = new QVBoxLayout(empty);
    message->addWidget(none_);
    message->addWidget(setUp_, 0, Qt::AlignLeft);
    message->addStretch(1);
    stack_->addWidget(full);
    stack_->addWidget(empty);
    body()->addWidget(stack_, 1);

    connect(backUp_, &QPushButton::clicked, this, &BackupView::backupRequested);
    connect(tests_, &RestoreTestBar::testRequested, this, &BackupView::testRequested);
    connect(restore_, &QPushButton::clicked, this, [this] {
        Q_EMIT restoreRequested(chosenMoment());
        table_->clearSelection(); // the next restore begins with the moment that this one tries
    });
    connect(settings_, &QPushButton::clicked, this, &BackupView::settingsRequested);
    connect(setUp_, &QPushButton::clicked, this, &BackupView::settingsRequested);
    connect(table_->selectionModel(), &QItemSelectionModel::currentRowChanged, this, &BackupView::showChosen);
    connect(&workspace.monitor, &ClusterMonitor::changed, this, [this] {
        if (isVisible())
            refresh();
    });
    refresh();
}

void BackupView::addKitWarning()
{
    auto *chip = new ChipLabel;
    chip->setChip(stateChip(State::Warning, tr("No recovery kit has been saved on this computer")));
    QLabel *reason = mutedLabel(tr("A kit rebuilds the cluster if this computer and the hosts are lost."));
    reason->setWordWrap(true);
    auto *save = new QPushButton(tr("Save recovery kit…"));
    connect(save, &QPushButton::clicked, this, &BackupView::kitRequested);
    auto *row = new QHBoxLayout(kit_);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(chip);
    row->addWidget(reason, 1);
    row->addWidget(save);
    kit_->setObjectName(QStringLiteral("kitMissing"));
    kit_->hide();
    body()->addWidget(kit_);
}

void BackupView::setKitMissing(bool isMissing)
{
    isKitMissing_ = isMissing;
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
    for (QPushButton *button : {backUp_, point_}) {
        button->setEnabled(why.isEmpty());
        button->setToolTip(why);
    }
    restore_->setEnabled(why.isEmpty() && any);
    restore_->setToolTip(why.isEmpty() && !any ? tr("No backups found") : why);
    none_->setText(!exists                 ? tr("Backups are not set up.")
                   : !monitor.hasAnswers() ? tr("Waiting for the hosts to respond.")
                   : !monitor.status().repositoryRead
                       ? tr("Could not read the repository, so the list of backups is unavailable.")
                       : tr("The repository has no backups yet, so there is nothing to restore."));
    setUp_->setVisible(!exists);
    kit_->setVisible(isKitMissing_ && exists && !monitor.project().isForeign());
    stack_->setCurrentIndex(exists && any ? 0 : 1);
    showChips(now);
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

void BackupView::showChips(qint64 now)
{
    const ClusterMonitor &monitor = workspace_.monitor;
    const Restorable found = restorable(monitor.status(), monitor.facts());
    for (ChipLabel *chip : {until_, since_, count_})
        chip->setVisible(found.since.isValid());
    if (!found.since.isValid())
        return;
    until_->setChip(untilChip(found, monitor.alerts(), now));
    const auto gaps = static_cast<int>(restorableGaps(found, leftBranchesOf(monitor)).size());
    const QString since = momentText(found.since);
    since_->setChip(gaps == 0 ? stateChip(State::Ok, tr("Since %1").arg(since))
                              : stateChip(State::Warning,
                                          tr("Since %1, with %n gap(s) left by a restore", nullptr, gaps).arg(since)));
    if (!found.gaps.empty())
        since_->setChip(stateChip(State::Warning, tr("Since %1, with gaps: WAL is missing").arg(since)));
    count_->setChip(stateChip(
        found.full > 0 ? State::Ok : State::Problem,
        tr("%1 full, %2 differential, %3 incremental").arg(found.full).arg(found.differential).arg(found.incremental)));
}

void BackupView::showChosen()
{
    const BackupStatus *backup = model_->at(table_->currentIndex().row());
    chosen_->setVisible(backup != nullptr);
    if (backup == nullptr)
        return;
    const QString end = momentText(QDateTime::fromSecsSinceEpoch(backup->stopped));
    chosen_->setText(backup->failed
                         ? tr("This backup contains pages with checksum errors. A restore uses it only on request.")
                     : model_->isEarlier(table_->currentIndex().row())
                         ? tr("This backup is from before the major version changed. You can restore it as a copy, or "
                              "recover a table or database from it.")
                         : tr("From this backup, you can restore to any time from %1 onward for which WAL is archived. "
                              "This list does not detect missing WAL files; a restore test does.")
                               .arg(end));
}

} // namespace howdah::ui
