#include "ui/monitor/history/charts_tab.h"

#include "core/base/amount.h"
#include "core/cluster/status/member_detail.h"
#include "ui/document/tasks.h"
#include "ui/monitor/history/chart_scale.h"
#include "ui/monitor/trouble_line.h"
#include "ui/monitor/view_switch.h"
#include "ui/widgets/card.h"
#include "ui/widgets/scrolled.h"
#include "ui/widgets/text.h"

#include <QEvent>
#include <QGridLayout>
#include <QListWidget>
#include <QPushButton>
#include <QScrollArea>

namespace howdah::ui {

namespace {

struct ChartSpan {
    const char *title;
    qint64 seconds;
    qint64 step;
};

constexpr ChartSpan chartSpans[] = {
    {QT_TRANSLATE_NOOP("howdah::ui::ChartsTab", "30 minutes"), 1800, 15},
    {QT_TRANSLATE_NOOP("howdah::ui::ChartsTab", "4 hours"), 4 * 3600, 60},
    {QT_TRANSLATE_NOOP("howdah::ui::ChartsTab", "&Day"), 86400, 360},
    {QT_TRANSLATE_NOOP("howdah::ui::ChartsTab", "&Week"), 7 * 86400, 3600},
    {QT_TRANSLATE_NOOP("howdah::ui::ChartsTab", "Mo&nth"), 31 * 86400, 3 * 3600},
    {QT_TRANSLATE_NOOP("howdah::ui::ChartsTab", "&Year"), 366 * 86400, 2 * 86400},
};

/// The title, and what a point of it is.
std::pair<QString, QString> chartWords(Figure figure)
{
    switch (figure) {
    case Figure::Transactions: return {ChartsTab::tr("Transactions/s"), ChartsTab::tr("average")};
    case Figure::Sessions: return {ChartsTab::tr("Sessions"), ChartsTab::tr("peak")};
    case Figure::Wal: return {ChartsTab::tr("WAL written"), ChartsTab::tr("average")};
    case Figure::Lag: return {ChartsTab::tr("Replay lag"), ChartsTab::tr("peak")};
    case Figure::Disk: return {ChartsTab::tr("Disk used"), ChartsTab::tr("fullest data disk")};
    case Figure::Cpu: return {ChartsTab::tr("CPU busy"), ChartsTab::tr("average")};
    case Figure::Memory: return {ChartsTab::tr("Memory used"), ChartsTab::tr("peak, without the file cache")};
    case Figure::DiskBusy: return {ChartsTab::tr("Disk I/O"), ChartsTab::tr("time that the busiest disk was working")};
    case Figure::Checkpoints: break;
    }
    return {ChartsTab::tr("Checkpoints"), ChartsTab::tr("completed")};
}

} // namespace

ChartsTab::ChartsTab(const Workspace &workspace, const HistoryKeeper &keeper, QWidget *parent)
    : MonitorTab(parent),
      monitor_(workspace.monitor),
      keeper_(keeper),
      project_(monitor_.project()),
      prometheus_(project_, workspace.access().connect, workspace.access().knownHostsFile),
      span_(new ViewSwitch),
      note_(mutedLabel()),
      trouble_(new TroubleLine),
      members_(new QListWidget)
{
    for (int i = 0; i < std::ssize(chartSpans); ++i)
        span_->addView(i, tr(chartSpans[i].title));
    span_->setCurrent(0);
    note_->setWordWrap(true);
    note_->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    for (const Host *host : project_.withRole(Role::Postgres))
        (new QListWidgetItem(host->name, members_))->setCheckState(Qt::Checked);
    colorMembers();
    members_->setIconSize({16, 4});
    members_->setSpacing(3);
    members_->setAccessibleName(tr("Members to show"));
    members_->setFixedWidth(std::clamp(members_->sizeHintForColumn(0) + 24, 110, 280));

    auto *head = new QHBoxLayout;
    head->addWidget(span_);
    head->addWidget(note_, 1);
    if (!project_.monitoring.prometheus && !project_.isForeign()) {
        auto *record = new QPushButton(tr("Record while Howdah is closed…"));
        offerTask(*record, {TaskId::ShowSetting, QStringLiteral("monitoring.prometheus")});
        head->addWidget(record);
    }
    auto *middle = new QHBoxLayout;
    middle->addWidget(makeCharts(), 1);
    middle->addWidget(members_);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(12, 2, 12, 8);
    layout->setSpacing(8);
    layout->addLayout(head);
    layout->addWidget(trouble_);
    layout->addLayout(middle, 1);

    connect(span_, &ViewSwitch::chosen, this, &ChartsTab::read);
    connect(members_, &QListWidget::itemChanged, this, &ChartsTab::showFound);
    connect(&keeper, &HistoryKeeper::kept, this, &ChartsTab::read);
    connect(&again_, &QTimer::timeout, this, &ChartsTab::read);
}

void ChartsTab::startPolling()
{
    read();
}

void ChartsTab::stopPolling()
{
    again_.stop();
    fetching_.requestStop();
}

QWidget *ChartsTab::makeCharts()
{
    constexpr int columns = 3;
    auto *content = new QWidget;
    auto *grid = new QGridLayout(content);
    grid->setContentsMargins(0, 0, 0, 0);
    std::array figures = allFigures;
    std::rotate(figures.begin(), std::ranges::find(figures, Figure::Cpu), figures.end()); // the host's figures first
    for (const Figure figure : figures) {
        const auto [title, note] = chartWords(figure);
        auto *chart = new TimeChart(figure);
        chart->setAccessibleName(title);
        auto *card = new Card(title);
        card->setToolTip(note);
        chart->setMinimumSize(160, 80); // a low window scrolls
        card->body()->addWidget(chart, 1);
        const int place = grid->count();
        grid->addWidget(card, place / columns, place % columns);
        grid->setColumnStretch(place % columns, 1);
        charts_.push_back(chart);
    }
    return scrolled(content);
}

ChartsTab::Found ChartsTab::readFiles(const Project &project, const ChartFrame &frame, const MemberReadings &stored)
{
    Found found{frame};
    int place = 0;
    for (const Host *host : project.withRole(Role::Postgres)) {
        const Result<std::vector<Reading>> own = HistoryFile::of(project.id, host->name).read(frame.from, frame.step);
        if (!own)
            found.trouble = troubleText(own.error());
        const std::vector<Reading> readings =
            combined(stored.value(host->name), own.value_or(std::vector<Reading>()), frame.step);
        for (const Figure figure : allFigures)
            found.lines[figure].push_back({host->name, place, stretchesOf(readings, figure, frame.step)});
        ++place;
    }
    return found;
}

void ChartsTab::read()
{
    if (!isActive())
        return;
    again_.start(std::chrono::seconds(20)); // time goes on while no host answers
    if (work_.isRunning())
        return;
    const int chosen = span_->current();
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const QDateTime since = now.addSecs(-chartSpans[chosen].seconds);
    const ChartFrame frame{since.toSecsSinceEpoch(), now.toSecsSinceEpoch(), chartSpans[chosen].step,
                           monitor_.landmarks(since, now)};
    fetch(frame);
    work_.start(
        [project = project_, frame, stored = stored_ && storedStep_ == frame.step ? *stored_ : MemberReadings()](
            const std::stop_token &) { return readFiles(project, frame, stored); },
        [this, chosen, until = storedUntil_](Found found) {
            found_ = std::move(found);
            if (chosen == span_->current() && until == storedUntil_)
                showFound();
            else
                read();
        });
}

/// In a thread of its own, so that a monitor host that is down does not delay this computer's readings.
void ChartsTab::fetch(const ChartFrame &frame)
{
    QStringList mounts;
    for (const Host *member : project_.withRole(Role::Postgres)) {
        for (const Mount &mount : dataMounts(project_, monitor_.facts().value(member->name)))
            mounts << mount.target;
    }
    const bool isCurrent = stored_ && storedStep_ == frame.step && storedUntil_ / frame.step == frame.to / frame.step
                           && storedMounts_ == mounts;
    const bool hasJustFailed = !stored_ && storedStep_ == frame.step && frame.to - storedUntil_ < 60;
    if (!project_.monitoring.prometheus || fetching_.isRunning() || isCurrent || hasJustFailed)
        return;
    storedMounts_ = mounts;
    fetching_.start(
        [this, mounts, frame](const std::stop_token &stop) {
            return storedReadings(prometheus_, project_, mounts, frame.from, frame.to, frame.step, stop);
        },
        [this, frame](Result<MemberReadings> readings) {
            if (readings || readings.error().kind != ErrorKind::Cancelled) {
                stored_ = std::move(readings);
                storedStep_ = frame.step;
                storedUntil_ = frame.to;
            }
            read();
        });
}

void ChartsTab::showFound()
{
    for (TimeChart *chart : charts_) {
        std::vector<ChartLine> lines = found_.lines.value(chart->figure());
        std::erase_if(
            lines, [this](const ChartLine &line) { return members_->item(line.place)->checkState() != Qt::Checked; });
        chart->setLines(std::move(lines), found_.frame);
    }
    note_->setText(tr("One point per %1 · shaded: no data · ▾ operation or incident").arg(spanText(found_.frame.step)));
    trouble_->setText(!stored_                   ? troubleText(stored_.error())
                      : found_.trouble.isEmpty() ? keeper_.trouble()
                                                 : found_.trouble);
}

void ChartsTab::colorMembers()
{
    const QSignalBlocker quiet(members_);
    for (int place = 0; place < members_->count(); ++place)
        members_->item(place)->setData(Qt::DecorationRole, lineColor(place, tokensOf(palette())));
}

void ChartsTab::changeEvent(QEvent *event)
{
    MonitorTab::changeEvent(event);
    if (event->type() == QEvent::PaletteChange)
        colorMembers();
}

} // namespace howdah::ui
