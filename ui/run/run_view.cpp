#include "ui/run/run_view.h"

#include "core/base/moment.h"
#include "ui/run/lane_view.h"
#include "ui/run/log_area.h"
#include "ui/run/log_lines.h"
#include "ui/run/run_text.h"
#include "ui/run/step_bar.h"
#include "ui/widgets/confirmation.h"
#include "ui/widgets/fitted_scroll_area.h"
#include "ui/widgets/text.h"

#include <QProgressBar>
#include <QPushButton>
#include <QScrollBar>
#include <QVBoxLayout>

namespace howdah::ui {

RunView::RunView(Workspace &workspace, QWidget *parent)
    : QWidget(parent),
      workspace_(workspace),
      head_(new QHBoxLayout),
      progress_(textLabel()),
      clock_(mutedLabel()),
      stop_(new QPushButton(tr("Stop…"))),
      bar_(new StepBar),
      transfer_(new QProgressBar),
      result_(new RunResult(workspace)),
      lanes_(new LaneView(timeline_)),
      logs_(new LogArea)
{
    progress_->setForegroundRole(QPalette::PlaceholderText);
    stop_->setProperty("changesHosts", true);
    transfer_->setAccessibleName(tr("Restore progress"));
    transfer_->setMaximumWidth(200);
    transfer_->setFormat(tr("This step: %p %"));
    head_->setSpacing(10);
    head_->addWidget(progress_, 1);
    head_->addWidget(transfer_);
    head_->addWidget(clock_);
    head_->addWidget(stop_);
    auto *content = new QWidget;
    auto *column = new QVBoxLayout(content);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(8);
    column->addWidget(result_);
    column->addWidget(lanes_);
    column->addStretch();
    overview_ = new FittedScrollArea(content);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(6);
    layout->addLayout(head_);
    layout->addWidget(bar_);
    layout->addWidget(overview_);
    layout->addWidget(logs_, 1);
    layout->addStretch(0);

    connect(stop_, &QPushButton::clicked, this, &RunView::askToStop);
    connect(result_, &RunResult::told, progress_, &QLabel::setText);
    connect(result_->failures(), &FailureCard::saveLogsRequested, logs_, &LogArea::saveAs);
    connect(result_->failures(), &FailureCard::logRequested, this, &RunView::showStep);
    connect(lanes_, &LaneView::stepActivated, this, &RunView::showStep);
    connect(lanes_, &LaneView::hostActivated, this, [this](const QString &host) {
        Q_EMIT logsRequested();
        logs_->showHost(host);
    });
    connect(&workspace.comparison, &Comparison::runningChanged, this, &RunView::refresh);
    connect(&history_, &RunHistory::changed, this, [this] {
        left_.setEarlier(history_.times());
        refreshHead();
    });
    tick_.setInterval(1000);
    connect(&tick_, &QTimer::timeout, this, &RunView::refreshHead);
    begin();
}

void RunView::setRun(Run *run)
{
    if (run_)
        run_->disconnect(this);
    run_ = run;
    if (run != nullptr) {
        connect(run, &Run::started, this, &RunView::begin);
        connect(run, &Run::cleared, this, &RunView::begin);
        connect(run, &Run::events, this, &RunView::take);
        connect(run, &Run::noticeChanged, this, &RunView::refreshHead);
        connect(run, &Run::followUpChanged, this, &RunView::refresh);
        connect(run, &Run::finished, this, [this] {
            transfer_->hide();
            refresh();
            overview_->verticalScrollBar()->setValue(0);
            Q_EMIT finished();
        });
    }
    begin();
}

void RunView::begin()
{
    const std::shared_ptr<const ComparedPlan> compared = run_ ? run_->compared() : nullptr;
    failures_.clear();
    result_->reset();
    for (QWidget *widget : std::initializer_list<QWidget *>{transfer_, stop_})
        widget->hide();
    progress_->clear();
    clock_->clear();
    bar_->setVisible(compared != nullptr);
    timeline_ = compared ? RunTimeline(compared->project, compared->plan) : RunTimeline();
    if (isBrief_)
        timeline_.dropIdleLanes();
    left_ = compared ? TimeLeft(compared->plan) : TimeLeft();
    QStringList hosts;
    for (const Lane &lane : timeline_.lanes())
        hosts << lane.host;
    logs_->setHosts(hosts);
    lanes_->hide();
    if (!compared)
        return;
    history_.read(compared->project.cluster);
    take(run_->history());
    if (run_->end())
        transfer_->hide();
}

void RunView::take(const std::vector<RunEvent> &events)
{
    QMap<QString, std::vector<LogLine>> lines;
    for (const RunEvent &event : events) {
        timeline_.apply(event);
        left_.apply(event);
        if (auto line = logLine(event, timeline_))
            lines[line->first].push_back(std::move(line->second));
        if (const auto *failed = std::get_if<StepFailed>(&event.what))
            failures_.push_back({failed->host, failed->step, timeline_.numberOf(failed->step),
                                 timeline_.titleOf(failed->step), failed->error});
        const auto *log = std::get_if<StepLog>(&event.what);
        if (log != nullptr && log->progress) {
            const qint64 percent = log->progress->done * 100 / std::max<qint64>(1, log->progress->total);
            transfer_->setValue(static_cast<int>(std::clamp<qint64>(percent, 0, 100)));
        }
        if (log == nullptr || log->level == LogLevel::Wait)
            transfer_->setVisible(log != nullptr && log->progress);
    }
    for (auto host = lines.cbegin(); host != lines.cend(); ++host)
        logs_->append(host.key(), host.value());
    logs_->refresh(timeline_);
    refresh();
}

void RunView::refresh()
{
    if (run_ && run_->compared())
        result_->setRun(*run_, timeline_, failures_);
    lanes_->setVisible(!timeline_.lanes().empty() && !(isBrief_ && logs_->isHidden() && run_ && run_->end()));
    refreshHead();
}

void RunView::refreshHead()
{
    if (!run_ || !run_->compared() || run_->end())
        tick_.stop();
    else if (!tick_.isActive())
        tick_.start();
    if (!run_ || !run_->compared())
        return;
    stop_->setVisible(!run_->end());
    stop_->setEnabled(!run_->isStopping());
    progress_->setText(run_ == &workspace_.deployment && workspace_.comparison.isRunning()
                           ? tr("Comparing the hosts again…")
                           : progressText(*run_, timeline_));
    const qint64 now = run_->isRunning() ? QDateTime::currentMSecsSinceEpoch() : timeline_.lastEvent();
    clock_->setText(timeline_.started() == 0 ? QString() : clockText(now));
    const StepCounts counts = countsOf(*run_, timeline_);
    bar_->setCounts(counts.planned == 0 && run_->info().isDeployment ? 1 : counts.done, counts.failed, counts.running,
                    std::max(1, counts.planned));
    lanes_->refresh(now);
}

QString RunView::clockText(qint64 now) const
{
    const qint64 last = timeline_.ended() != 0 ? timeline_.ended() : std::max(now, timeline_.lastEvent());
    // The event of a finished operation includes its verification, as its result does.
    const std::optional<RunEnd> &end = run_->end();
    const std::optional<JournalEntry> event = end ? end->event : std::nullopt;
    QString text = durationText(event ? event->from.msecsTo(event->to) : last - timeline_.started());
    const std::optional<Remaining> left = !run_->end() && !run_->isStopping() ? left_.at(last) : std::nullopt;
    if (!left || timeline_.outcome())
        return text;
    return text + QStringLiteral(" · ")
           + (left->overdue ? tr("taking longer than previous runs")
                            : tr("about %1 left").arg(roughDurationText(left->time)));
}

void RunView::setLogsVisible(bool visible)
{
    logs_->setVisible(visible);
    refresh();
    shareHeight();
}

void RunView::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    shareHeight();
}

/// The logs get their space first. The timeline and the result scroll if the rest is too low.
void RunView::shareHeight()
{
    constexpr int roomForHighLanes = 640;
    constexpr int lowestOverview = 60;
    const int rest = height() - overview_->y() - layout()->spacing() - logs_->comfortableHeight();
    overview_->setMaximumHeight(logs_->isHidden() ? QWIDGETSIZE_MAX : std::max(lowestOverview, rest));
    lanes_->setCompact(logs_->isHidden() || height() < roomForHighLanes);
}

void RunView::showStep(const QString &host, const QString &step)
{
    Q_EMIT logsRequested();
    logs_->showStep(host, QStringLiteral("%1 %2").arg(timeline_.numberOf(step)).arg(timeline_.titleOf(step)));
}

void RunView::askToStop()
{
    auto *question =
        new Confirmation(run_->title(), tr("Stop this run?"),
                         run_ == &workspace_.deployment
                             ? remainingText(timeline_) + u'\n' + tr("Completed steps are not rolled back.")
                             : tr("Steps that cannot be interrupted are finished first. What was already requested "
                                  "from the cluster continues there."),
                         this);
    question->button(QMessageBox::Cancel)->setText(tr("Keep running"));
    connect(question->addAnswer(tr("Stop")), &QPushButton::clicked, run_, &Run::requestStop);
    connect(run_, &Run::finished, question, &QWidget::close);
    question->open();
}

} // namespace howdah::ui
