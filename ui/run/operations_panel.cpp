#include "ui/run/operations_panel.h"

#include "core/base/moment.h"
#include "ui/run/past_run.h"
#include "ui/run/run_text.h"
#include "ui/theme/icons.h"
#include "ui/widgets/glyph.h"
#include "ui/widgets/panes.h"

#include <QComboBox>
#include <QDesktopServices>
#include <QPushButton>
#include <QToolButton>
#include <QUrl>
#include <QVBoxLayout>

#include <algorithm>
#include <span>

namespace howdah::ui {

namespace {

constexpr std::size_t listedRunLogs = 50;

State stateOfRun(const Run &run)
{
    const std::optional<RunEnd> &end = run.end();
    if (!end)
        return State::Running;
    if (!end->error)
        return State::Ok;
    const ErrorKind kind = end->error->kind;
    return kind == ErrorKind::Cancelled || kind == ErrorKind::NotConverged ? State::Warning : State::Problem;
}

/// The time that Events shows too.
QDateTime beginningOf(const Run *run, const RunLogFile &file)
{
    const std::optional<JournalEntry> event = run != nullptr ? run->end().value_or(RunEnd()).event : std::nullopt;
    return event ? event->from : file.began;
}

/// A run learns the name of its run log at its end.
bool writesTo(const Run &run, const RunLogFile &file)
{
    const std::optional<RunEnd> &end = run.end();
    return end ? end->runLog == file.path : file.began >= run.began().addSecs(-1);
}

} // namespace

OperationsPanel::OperationsPanel(Workspace &workspace, QWidget *parent)
    : QFrame(parent),
      workspace_(workspace),
      choice_(new QComboBox),
      view_(new RunView(workspace)),
      logs_(new QPushButton(tr("Show logs"))),
      runLog_(new QPushButton(tr("Open run log")))
{
    setAccessibleName(tr("Operations"));
    setProperty("helpTopic", QStringLiteral("monitor.md#operations"));
    setFrameShape(QFrame::StyledPanel);
    markPane(this);
    choice_->setAccessibleName(tr("Running and past operations"));
    choice_->setPlaceholderText(tr("No operation has run from this computer"));
    choice_->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    choice_->setMinimumContentsLength(32);
    logs_->setCheckable(true);
    auto *close = new QToolButton;
    close->setIcon(icon(QStringLiteral("window-close")));
    close->setAutoRaise(true);
    close->setAccessibleName(tr("Close the Operations panel"));
    close->setToolTip(tr("Close this panel. Running operations continue."));
    view_->head()->insertWidget(0, choice_, 1);
    for (QWidget *button : std::initializer_list<QWidget *>{runLog_, logs_, close})
        view_->head()->addWidget(button);
    view_->setLogsVisible(false);
    view_->setBrief();
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(12, 6, 12, 8);
    layout->addWidget(view_);
    runLog_->hide();
    hide();

    connect(close, &QToolButton::clicked, this, &OperationsPanel::closePanel);
    connect(&workspace, &Workspace::wasReset, this, [this] {
        files_.clear();
        fill();
        closePanel();
    });
    // Queued: others add a follow-up to the run when it has finished.
    connect(view_, &RunView::finished, this, &OperationsPanel::closeAfterSuccess, Qt::QueuedConnection);
    connect(logs_, &QPushButton::toggled, this, [this](bool isOn) {
        view_->setLogsVisible(isOn);
        runLog_->setVisible(isOn);
        Q_EMIT shapeChanged();
    });
    connect(runLog_, &QPushButton::clicked, this, [this] {
        if (const Run *run = view_->run(); run != nullptr && run->end())
            QDesktopServices::openUrl(QUrl::fromLocalFile(run->end()->runLog));
    });
    connect(view_, &RunView::logsRequested, this, [this] { logs_->setChecked(true); });
    connect(choice_, &QComboBox::currentIndexChanged, this, &OperationsPanel::showChosen);
    connect(&workspace.operations, &Operations::changed, this, &OperationsPanel::fill);
    connect(&workspace.deployment, &Run::started, this, &OperationsPanel::fill);
    connect(&workspace.deployment, &Run::finished, this, &OperationsPanel::fill);
}

void OperationsPanel::closePanel()
{
    hide();
    logs_->setChecked(false);
    Q_EMIT shapeChanged();
}

void OperationsPanel::closeAfterSuccess()
{
    const Run *run = view_->run();
    const QString line = run != nullptr && run != &past_ ? successLine(*run) : QString();
    if (line.isEmpty() || showsLogs())
        return;
    Q_EMIT succeeded(line);
    if (workspace_.deployment.isRunning() || !workspace_.operations.titles().isEmpty())
        open();
    else
        closePanel();
}

void OperationsPanel::hideSuccess()
{
    if (const Run *run = view_->run();
        run != nullptr && !showsLogs() && !showsSnippets() && !run->followUp() && stateOfRun(*run) == State::Ok)
        closePanel();
}

bool OperationsPanel::showsLogs() const
{
    return !isHidden() && logs_->isChecked();
}

bool OperationsPanel::showsSnippets() const
{
    const Run *run = view_->run();
    return !isHidden() && run != nullptr && run->end() && !run->end()->snippets.empty();
}

void OperationsPanel::open(Run *run)
{
    logs_->setChecked(false);
    show();
    fill();
    const auto wanted = std::ranges::find_if(entries_, [run](const Entry &entry) {
        return entry.run && (run != nullptr ? entry.run == run : entry.run->isRunning());
    });
    choice_->setCurrentIndex(wanted == entries_.end() ? 0 : static_cast<int>(wanted - entries_.begin()));
    Q_EMIT shapeChanged();
    if (listing_.isRunning())
        return;
    const QString cluster = workspace_.document.project().cluster;
    listing_.start([cluster](const std::stop_token &) { return recentRunLogs(cluster); },
                   [this, cluster](const std::vector<Entry> &files) {
                       if (cluster == workspace_.document.project().cluster)
                           files_ = files;
                       fill();
                   });
}

/// A run log ends before the verification, so one without a failed step is not marked as a success.
std::vector<OperationsPanel::Entry> OperationsPanel::recentRunLogs(const QString &cluster)
{
    const std::vector<RunLogFile> files = runLogsOf(journalFolder(), cluster);
    std::vector<Entry> entries;
    for (const RunLogFile &file : std::span(files).last(std::min(files.size(), listedRunLogs))) {
        const std::optional<RunOutcome> outcome = outcomeIn(file);
        entries.push_back({nullptr, file});
        if (outcome != RunOutcome::Succeeded)
            entries.back().fault = outcome == RunOutcome::Failed ? State::Problem : State::Warning;
    }
    return entries;
}

void OperationsPanel::fill()
{
    const int chosen = choice_->currentIndex();
    const Entry before = chosen < 0 ? Entry() : entries_[static_cast<std::size_t>(chosen)];
    entries_.clear();
    if (workspace_.deployment.compared())
        entries_.push_back({&workspace_.deployment, {{}, workspace_.deployment.began(), {}}});
    for (const std::unique_ptr<Run> &run : workspace_.operations.runs())
        entries_.push_back({run.get(), {{}, run->began(), {}}});
    for (const Entry &past : files_) {
        if (std::ranges::none_of(entries_,
                                 [&](const Entry &entry) { return entry.run && writesTo(*entry.run, past.file); }))
            entries_.push_back(past);
    }
    std::ranges::sort(entries_, std::greater(), [](const Entry &entry) { return entry.file.began; });

    const QSignalBlocker quiet(choice_);
    choice_->clear();
    int current = 0;
    for (const Entry &entry : entries_) {
        if (entry.run == before.run && entry.file.path == before.file.path)
            current = choice_->count();
        choice_->addItem(entry.run     ? stateIcon(stateOfRun(*entry.run))
                         : entry.fault ? stateIcon(*entry.fault)
                                       : icon(QStringLiteral("view-list-details")),
                         QStringLiteral("%1 · %2").arg(
                             entry.run ? entry.run->title()
                                       : titleOf(entry.file, eventOf(entry.file, workspace_.monitor.log().entries())),
                             clockText(beginningOf(entry.run, entry.file), QDateTime::currentDateTimeUtc())));
    }
    choice_->setCurrentIndex(entries_.empty() ? -1 : current);
    showChosen();
}

void OperationsPanel::showChosen()
{
    const int chosen = choice_->currentIndex();
    const Entry entry = chosen < 0 || isHidden() ? Entry() : entries_[static_cast<std::size_t>(chosen)];
    const bool isLoaded = !entry.file.path.isEmpty() && entry.file.path == loaded_;
    Run *run = isLoaded ? &past_ : entry.run.data();
    if (run != view_->run())
        view_->setRun(run);
    Q_EMIT shapeChanged();
    logs_->setEnabled(chosen >= 0);
    runLog_->setEnabled(run != nullptr && run->end() && !run->end()->runLog.isEmpty());
    if (entry.file.path.isEmpty() || isLoaded || reading_.isRunning())
        return;
    reading_.start([file = entry.file, project = workspace_.document.project(),
                    event = eventOf(entry.file, workspace_.monitor.log().entries())](
                       const std::stop_token &) { return readPastRun(file, project, event); },
                   [this, path = entry.file.path](const PastRun &past) {
                       loaded_ = path;
                       past_.replay(past.compared, past.events, past.end);
                       showChosen();
                   });
}

} // namespace howdah::ui
