#include "ui/run/log_area.h"

#include "ui/run/host_log.h"
#include "ui/theme/fonts.h"
#include "ui/theme/icons.h"
#include "ui/widgets/glyph.h"
#include "ui/widgets/save_file.h"
#include "ui/widgets/text.h"

#include <QAction>
#include <QButtonGroup>
#include <QCheckBox>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSaveFile>
#include <QStackedWidget>
#include <QTabBar>
#include <QTabWidget>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace howdah::ui {

namespace {

constexpr int minimumColumns = 60; ///< of a pane in the grid
constexpr int minimumRows = 6;
constexpr int comfortableRows = 12;
constexpr int gridSpacing = 4;

int paneWidthFor(int columns)
{
    constexpr int marginsAndScrollBar = 28;
    return columns * QFontMetrics(codeFont()).horizontalAdvance(QLatin1Char('0')) + marginsAndScrollBar + gridSpacing;
}

int paneHeightFor(int rows)
{
    constexpr int marginsAndScrollBar = 24;
    return rows * (QFontMetrics(codeFont()).height() + 1) + QFontMetrics(boldFont()).height() + marginsAndScrollBar
           + gridSpacing;
}

/// Returns why it could not, "" = it is there.
QString writeLogs(const QString &path, const std::vector<std::pair<QString, LogBuffer>> &logs,
                  const std::stop_token &stop)
{
    QSaveFile file(path);
    if (!file.open(QIODevice::WriteOnly))
        return file.errorString();
    for (const auto &[host, buffer] : logs) {
        file.write(QStringLiteral("== %1\n").arg(host).toUtf8());
        for (qint64 line = buffer.firstLine(); line < buffer.endLine() && !stop.stop_requested(); ++line) {
            LogLine shown = buffer.at(line);
            shown.text = shownText(shown);
            file.write((plainText(shown) + QLatin1Char('\n')).toUtf8());
        }
        file.write("\n");
    }
    if (stop.stop_requested())
        file.cancelWriting();
    return file.commit() || stop.stop_requested() ? QString() : file.errorString();
}

} // namespace

LogArea::LogArea(QWidget *parent)
    : QWidget(parent),
      merged_(new LogView),
      modes_(new QButtonGroup(this)),
      search_(new QLineEdit),
      filter_(new QCheckBox(tr("Only &warnings and errors"))),
      wrap_(new QCheckBox(tr("Wrap lines"))),
      note_(mutedLabel()),
      grid_(new QGridLayout),
      tabs_(new QTabWidget),
      stack_(new QStackedWidget)
{
    auto *bar = new QHBoxLayout;
    bar->setSpacing(8);
    auto *segments = new QHBoxLayout;
    segments->setSpacing(0);
    for (const auto &[mode, text] : {std::pair{Mode::Grid, tr("Grid")}, std::pair{Mode::Tabs, tr("Tabs")},
                                     std::pair{Mode::Merged, tr("Merged by time")}}) {
        auto *button = new QPushButton(text);
        button->setCheckable(true);
        modes_->addButton(button, static_cast<int>(mode));
        segments->addWidget(button);
    }
    modes_->setExclusive(true);
    bar->addLayout(segments);
    search_->setPlaceholderText(tr("Find in logs"));
    search_->setAccessibleName(tr("Find in all logs"));
    search_->setToolTip(tr("Find: Ctrl+F, next: F3, previous: Shift+F3"));
    search_->setClearButtonEnabled(true);
    search_->addAction(icon(QStringLiteral("edit-find")), QLineEdit::LeadingPosition);
    search_->setMinimumWidth(120);
    search_->setMaximumWidth(240);
    bar->addWidget(search_, 1);
    bar->addWidget(filter_);
    bar->addWidget(wrap_);
    bar->addStretch(1);
    bar->addWidget(note_);
    auto *save = new QPushButton(icon(QStringLiteral("document-save")), tr("Save lo&gs…"));
    bar->addWidget(save);

    auto *gridPage = new QWidget;
    gridPage->setLayout(grid_);
    grid_->setContentsMargins(0, 0, 0, 0);
    grid_->setSpacing(gridSpacing);
    tabs_->setDocumentMode(true);
    tabs_->tabBar()->setAccessibleName(tr("Hosts"));
    merged_->setAccessibleName(tr("Logs of all hosts, merged by time"));
    merged_->setWrapping(false);
    stack_->addWidget(gridPage);
    stack_->addWidget(tabs_);
    stack_->addWidget(merged_);

    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(6);
    layout->addLayout(bar);
    layout->addWidget(stack_, 1);

    // Not clicked: a screen reader toggles without a click. What arrange() checks is the mode already.
    connect(modes_, &QButtonGroup::idToggled, this, [this](int mode, bool on) {
        if (on && static_cast<Mode>(mode) != mode_)
            setMode(static_cast<Mode>(mode));
    });
    connect(save, &QPushButton::clicked, this, &LogArea::saveAs);
    connect(search_, &QLineEdit::textChanged, this, [this](const QString &text) {
        for (HostLog *log : logs_)
            log->view()->setSearch(text);
        merged_->setSearch(text);
        note_->clear();
    });
    connect(search_, &QLineEdit::returnPressed, this, [this] { findNext(false); });
    connect(filter_, &QCheckBox::toggled, this, [this](bool on) {
        const LineLevel level = on ? LineLevel::Warning : LineLevel::Normal;
        for (HostLog *log : logs_)
            log->view()->setMinimumLevel(level);
        merged_->setMinimumLevel(level);
    });
    connect(wrap_, &QCheckBox::toggled, this, [this](bool on) {
        for (HostLog *log : logs_)
            log->view()->setWrapping(on);
        merged_->setWrapping(on);
    });
    connect(merged_, &LogView::findRequested, this, &LogArea::focusSearch);
    connect(merged_, &LogView::searchEnded, this, &LogArea::searchEnded);
    arrange();
}

void LogArea::setHosts(const QStringList &hosts)
{
    searching_ = nullptr;
    firstFailed_ = nullptr;
    chosen_ = Mode::Grid;
    columns_ = 0;
    tabs_->clear();
    for (HostLog *log : logs_)
        delete log;
    logs_.clear();
    merged_->clear();
    merged_->setSources(hosts);
    for (const QString &host : hosts) {
        auto *log = new HostLog(host);
        log->view()->setSearch(search_->text());
        log->view()->setWrapping(wrap_->isChecked());
        log->view()->setMinimumLevel(filter_->isChecked() ? LineLevel::Warning : LineLevel::Normal);
        connect(log->view(), &LogView::findRequested, this, &LogArea::focusSearch);
        connect(log->view(), &LogView::searchEnded, this, &LogArea::searchEnded);
        logs_.push_back(log);
    }
    arrange();
}

void LogArea::append(const QString &host, std::span<const LogLine> lines)
{
    const auto at = std::find_if(logs_.begin(), logs_.end(), [&](const HostLog *log) { return log->host() == host; });
    if (at == logs_.end())
        return;
    (*at)->append(lines);
    std::vector<LogLine> tagged(lines.begin(), lines.end());
    for (LogLine &line : tagged)
        line.source = static_cast<quint8>(at - logs_.begin());
    merged_->append(tagged);
}

void LogArea::refresh(const RunTimeline &timeline)
{
    for (HostLog *log : logs_) {
        log->refresh(timeline);
        updateTab(log);
        // Only once: later failures often follow from the first, and the user may be reading another log by then.
        if (firstFailed_ == nullptr && log->hasFailed()) {
            firstFailed_ = log;
            tabs_->setCurrentIndex(tabs_->indexOf(log));
        }
    }
}

void LogArea::updateTab(HostLog *log)
{
    const int tab = tabs_->indexOf(log);
    if (tab < 0)
        return;
    const QString name = QString(log->host()).replace(QLatin1Char('&'), QStringLiteral("&&"));
    tabs_->setTabText(tab, log->hasFailed() ? tr("%1 (failed)").arg(name) : name);
    tabs_->setTabIcon(tab, stateIcon(log->state()));
    tabs_->setTabToolTip(tab, QStringLiteral("%1: %2").arg(log->host(), word(log->state())));
}

int LogArea::gridColumns() const
{
    const int panes = static_cast<int>(logs_.size());
    const int most = std::min(panes, (width() + gridSpacing) / paneWidthFor(minimumColumns));
    for (const int lines : {comfortableRows, minimumRows}) {
        for (int columns = std::clamp(panes, 1, 2); columns <= most; ++columns) {
            const int rows = (panes + columns - 1) / columns;
            if (rows * paneHeightFor(lines) <= stack_->height() + gridSpacing)
                return columns;
        }
    }
    return 0;
}

/// They would show fewer than 80 characters beside the time.
bool LogArea::hasNarrowPanes() const
{
    return columns_ * paneWidthFor(90) > width();
}

int LogArea::comfortableHeight() const
{
    const int bar = search_->sizeHint().height() + 6;
    return bar + std::max(bar + paneHeightFor(comfortableRows), 2 * paneHeightFor(minimumRows)) + gridSpacing;
}

void LogArea::setMode(Mode mode)
{
    chosen_ = mode;
    arrange();
}

void LogArea::arrange()
{
    const int columns = gridColumns();
    mode_ = chosen_ == Mode::Grid && columns == 0 ? Mode::Tabs : chosen_;
    modes_->button(static_cast<int>(mode_))->setChecked(true);
    QAbstractButton *grid = modes_->button(static_cast<int>(Mode::Grid));
    grid->setEnabled(columns > 0);
    grid->setToolTip(columns > 0 ? QString() : tr("The window is too small to show all logs at once"));
    if (mode_ == Mode::Grid)
        fillGrid(columns);
    else
        fillTabs();
    for (const HostLog *log : logs_)
        log->view()->setTimesVisible(!hasNarrowPanes());
    stack_->setCurrentIndex(static_cast<int>(mode_));
}

void LogArea::fillGrid(int columns)
{
    if (std::exchange(columns_, columns) == columns)
        return;
    tabs_->clear();
    int place = 0;
    for (HostLog *log : logs_) {
        grid_->removeWidget(log);
        const int column = place % columns;
        grid_->addWidget(log, place / columns, column, 1, log == logs_.back() ? columns - column : 1);
        log->setVisible(true);
        ++place;
    }
    for (int column = 0; column < grid_->columnCount(); ++column)
        grid_->setColumnStretch(column, column < columns ? 1 : 0);
}

void LogArea::fillTabs()
{
    columns_ = 0;
    if (tabs_->count() > 0)
        return;
    for (HostLog *log : logs_) {
        grid_->removeWidget(log);
        tabs_->addTab(log, QString());
        updateTab(log);
    }
    if (firstFailed_ != nullptr)
        tabs_->setCurrentWidget(firstFailed_);
}

void LogArea::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    arrange();
}

HostLog *LogArea::log(const QString &host) const
{
    const auto found =
        std::find_if(logs_.begin(), logs_.end(), [&](const HostLog *log) { return log->host() == host; });
    return found == logs_.end() ? nullptr : *found;
}

void LogArea::showHost(const QString &host)
{
    HostLog *wanted = log(host);
    if (wanted == nullptr)
        return;
    if (mode_ == Mode::Merged)
        setMode(Mode::Grid);
    if (hasNarrowPanes())
        setMode(Mode::Tabs);
    if (mode_ == Mode::Tabs)
        tabs_->setCurrentWidget(wanted);
    wanted->view()->setFocus();
}

void LogArea::showStep(const QString &host, const QString &startText)
{
    showHost(host);
    HostLog *wanted = log(host);
    if (wanted == nullptr)
        return;
    const LogBuffer &buffer = wanted->view()->buffer();
    // Backwards: a step that is tried again is shown where it ran last.
    qint64 next = buffer.endLine() - 1;
    while (const std::optional<qint64> line = buffer.find(startText, next, true, buffer.size(), next)) {
        if (buffer.at(*line).mark == LineMark::StepStarted) {
            wanted->view()->showLine(*line);
            return;
        }
        next = *line - 1;
    }
}

std::vector<LogView *> LogArea::views() const
{
    if (mode_ == Mode::Merged)
        return {merged_};
    std::vector<LogView *> all;
    for (const HostLog *log : logs_)
        all.push_back(log->view());
    return all;
}

LogView *LogArea::currentView() const
{
    if (mode_ == Mode::Merged)
        return merged_;
    if (mode_ == Mode::Tabs) {
        auto *log = qobject_cast<HostLog *>(tabs_->currentWidget());
        return log == nullptr ? nullptr : log->view();
    }
    const std::vector<LogView *> all = views();
    const auto focused = std::find_if(all.begin(), all.end(), [](const LogView *view) { return view->hasFocus(); });
    if (focused != all.end())
        return *focused;
    const auto found = std::find_if(all.begin(), all.end(), [](const LogView *view) { return view->foundLine() >= 0; });
    return found != all.end() ? *found : all.empty() ? nullptr : all.front();
}

void LogArea::focusSearch()
{
    search_->setFocus(Qt::ShortcutFocusReason);
    search_->selectAll();
}

void LogArea::findNext(bool backwards)
{
    searching_ = currentView();
    searchTries_ = static_cast<int>(views().size());
    backwards_ = backwards;
    note_->clear();
    if (searching_ != nullptr)
        searching_->findNext(backwards);
}

void LogArea::searchEnded(bool found)
{
    if (sender() != searching_)
        return;
    const std::vector<LogView *> all = views();
    const auto here = std::find(all.begin(), all.end(), searching_);
    if (found) {
        if (mode_ == Mode::Tabs && here != all.end())
            tabs_->setCurrentIndex(static_cast<int>(here - all.begin()));
        searching_ = nullptr;
        return;
    }
    if (--searchTries_ <= 0 || here == all.end()) {
        searching_ = nullptr;
        note_->setText(search_->text().isEmpty() ? QString() : tr("not found"));
        return;
    }
    searching_ = std::next(here) == all.end() ? all.front() : *std::next(here);
    searching_->findNext(backwards_);
}

void LogArea::saveAs()
{
    askWhereToSave(this, tr("Save logs"), QStringLiteral("howdah-logs.txt"), tr("Text (*.txt)"),
                   [this](const QString &path) { writeTo(path); });
}

void LogArea::writeTo(const QString &path)
{
    if (saving_.isRunning())
        return;
    // Buffers share their lines, so that taking them costs nothing and the logs may go on meanwhile.
    std::vector<std::pair<QString, LogBuffer>> taken;
    for (const HostLog *log : logs_)
        taken.emplace_back(log->host(), log->view()->buffer());
    note_->setText(tr("saving…"));
    saving_.start(
        [taken = std::move(taken), path](const std::stop_token &stop) { return writeLogs(path, taken, stop); },
        [this](const QString &problem) {
            note_->setText(problem.isEmpty() ? tr("saved") : tr("not saved: %1").arg(problem));
        });
}

void LogArea::keyPressEvent(QKeyEvent *event)
{
    if (event->matches(QKeySequence::Find))
        focusSearch();
    else if (event->matches(QKeySequence::FindNext))
        findNext(false);
    else if (event->matches(QKeySequence::FindPrevious))
        findNext(true);
    else if (event->key() == Qt::Key_Escape && search_->hasFocus() && !search_->text().isEmpty())
        search_->clear();
    else {
        QWidget::keyPressEvent(event);
        return;
    }
    event->accept();
}

} // namespace howdah::ui
