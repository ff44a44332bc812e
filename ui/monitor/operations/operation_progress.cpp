#include "ui/monitor/operations/operation_progress.h"

#include "ui/monitor/operations/run_logs.h"
#include "ui/run/log_lines.h"
#include "ui/theme/fonts.h"
#include "ui/widgets/inline_question.h"
#include "ui/widgets/scrolled.h"
#include "ui/widgets/state_icon.h"
#include "ui/widgets/text.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QProgressBar>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace howdah::ui {

OperationProgress::OperationProgress(OperationRun &run, QWidget *parent)
    : QWidget(parent),
      run_(run),
      icon_(new StateIcon(State::Running, 20)),
      title_(textLabel()),
      clock_(mutedLabel()),
      transfer_(new QProgressBar),
      transferText_(textLabel()),
      list_(new FactGrid),
      end_(new InlineQuestion(Tone::Ok)),
      failure_(new FailureCard),
      logs_(new RunLogs)
{
    title_->setFont(nameFont());
    failure_->hideResume(); // the dialog has to plan again, and ask for consent
    auto *head = new QHBoxLayout;
    head->addWidget(icon_);
    head->addWidget(title_, 1);
    head->addWidget(clock_);
    auto *content = new QWidget;
    auto *column = new QVBoxLayout(content);
    column->setContentsMargins(0, 0, 8, 0);
    column->setSpacing(12);
    column->addWidget(list_);
    column->addWidget(end_);
    column->addWidget(failure_);
    column->addStretch(1);
    scroll_ = scrolled(content);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(12);
    layout->addLayout(head);
    layout->addWidget(transfer_);
    layout->addWidget(transferText_);
    layout->addWidget(scroll_, 1);
    layout->addWidget(logs_);
    transfer_->setAccessibleName(tr("Restore progress"));
    showTransfer({});
    end_->hide();
    timer_.setInterval(200);
    connect(&timer_, &QTimer::timeout, this, &OperationProgress::tick);
    const QScrollBar *bar = scroll_->verticalScrollBar();
    connect(bar, &QScrollBar::actionTriggered, this,
            [this, bar] { follows_ = bar->sliderPosition() == bar->maximum(); });
    // Queued: the range changes before the content is laid out again.
    connect(bar, &QScrollBar::rangeChanged, this, &OperationProgress::showNewest, Qt::QueuedConnection);
    connect(logs_, &RunLogs::foldChanged, this, [this, layout] {
        layout->setStretchFactor(logs_, logs_->isFolded() ? 0 : 2);
        askForRoom();
    });
    connect(failure_, &FailureCard::logRequested, logs_, &RunLogs::showStep);
    connect(failure_, &FailureCard::saveLogsRequested, logs_, &RunLogs::saveAs);
    connect(&run, &OperationRun::noted, this, [this](const QString &text) { addRow(text); });
    connect(&run, &OperationRun::planStarted, logs_, &RunLogs::setPlan);
    connect(&run, &OperationRun::eventsArrived, this, &OperationProgress::take);
    connect(&run, &OperationRun::endChanged, this, &OperationProgress::showEnd);
}

void OperationProgress::begin(const QString &title, Logs logs)
{
    title_->setText(title);
    setAccessibleName(title);
    rows_.clear();
    endsWithWait_ = false;
    failed_.reset();
    end_->hide();
    failure_->setFailures({});
    logs_->reset(logs == Logs::Folded);
    follows_ = true;
    icon_->setState(State::Running);
    timer_.start();
    tick();
    rows_.push_back({durationText(0), tr("Check the current state of the cluster")});
    list_->setRows(rows_);
}

void OperationProgress::tick()
{
    clock_->setText(durationText(run_.elapsed()));
}

void OperationProgress::take(const std::vector<RunEvent> &events)
{
    logs_->append(events);
    const RunTimeline &timeline = logs_->timeline();
    for (const RunEvent &event : events) {
        if (const auto *started = std::get_if<StepStarted>(&event.what)) {
            showTransfer({});
            addRow(showsHosts_ ? started->host + QStringLiteral(": ") + started->title : started->title);
        } else if (const auto *log = std::get_if<StepLog>(&event.what)) {
            if (log->level == LogLevel::Wait)
                showTransfer(log->progress, log->line);
            if (log->level == LogLevel::Wait && !log->progress)
                addRow(log->line, true);
        } else if (const auto *failed = std::get_if<StepFailed>(&event.what)) {
            failed_ = Failure{failed->host, failed->step, timeline.numberOf(failed->step),
                              timeline.titleOf(failed->step), failed->error};
        } else if (std::holds_alternative<HostNote>(event.what)) {
            if (const auto line = logLine(event, timeline))
                addRow(line->first + QStringLiteral(": ") + line->second.text);
        }
    }
}

void OperationProgress::showTransfer(const std::optional<TransferProgress> &progress, const QString &text)
{
    transfer_->setVisible(progress.has_value());
    transferText_->setVisible(progress.has_value());
    if (!progress)
        return;
    const qint64 percent = progress->done * 100 / std::max<qint64>(1, progress->total);
    transfer_->setValue(static_cast<int>(std::clamp<qint64>(percent, 0, 100)));
    transferText_->setText(text);
}

void OperationProgress::addRow(const QString &text, bool isWait)
{
    // A wait is reported every ten seconds, for hours in the case of a backup. The logs keep every report.
    if (std::exchange(endsWithWait_, isWait))
        rows_.pop_back();
    rows_.push_back({durationText(run_.elapsed()), text});
    list_->setRows(rows_);
    askForRoom();
}

void OperationProgress::askForRoom()
{
    // A small dialog grows with its first lines, and stays within a laptop's screen.
    const int most = logs_->isFolded() ? 360 : 240;
    scroll_->setMinimumHeight(std::clamp(scroll_->widget()->heightForWidth(scroll_->viewport()->width()), 0, most));
}

void OperationProgress::showNewest()
{
    QScrollBar *bar = scroll_->verticalScrollBar();
    const QWidget *result = failure_->isHidden() ? static_cast<QWidget *>(end_) : failure_;
    if (follows_)
        bar->setValue(result->isHidden() ? bar->maximum() : result->y()); // a long result is read from its headline on
}

void OperationProgress::showEnd()
{
    showTransfer({});
    const OperationEnd end = run_.end().value_or(OperationEnd{});
    timer_.stop();
    tick();
    if (end.kind == OperationEnd::Kind::Failed && failed_) {
        // The workflow has added the state in which the failure leaves the cluster.
        failed_->error = {failed_->error.kind, end.text, end.hint, end.evidence};
        failure_->setFailures({*failed_});
        icon_->setState(State::Problem);
    } else {
        showResult(end);
    }
    logs_->setRunLog(end.runLog, end.runLogError);
    follows_ = true;
    askForRoom();
}

void OperationProgress::showResult(const OperationEnd &end)
{
    using Kind = OperationEnd::Kind;
    const bool good = end.kind == Kind::Done || end.kind == Kind::Scheduled;
    icon_->setState(good                            ? State::Ok
                    : end.kind == Kind::Unconfirmed ? State::Unknown
                    : end.kind == Kind::Cancelled   ? State::Off
                                                    : State::Problem);
    end_->setTone(good                                                           ? Tone::Ok
                  : end.kind == Kind::Unconfirmed || end.kind == Kind::Cancelled ? Tone::Warn
                                                                                 : Tone::Problem);
    end_->setHeadline(end.text);
    end_->setDetail(end.hint);
    end_->setEvidence(end.evidence);
    end_->clearButtons();
    if (!end.evidence.isEmpty())
        connect(end_->addButton(tr("Copy")), &QPushButton::clicked, this,
                [text = end.evidence] { QGuiApplication::clipboard()->setText(text); });
    end_->show();
}

} // namespace howdah::ui
