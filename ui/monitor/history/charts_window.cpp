#include "ui/monitor/history/charts_window.h"

#include "core/base/amount.h"
#include "ui/monitor/history/chart_scale.h"
#include "ui/monitor/trouble_line.h"
#include "ui/monitor/view_switch.h"
#include "ui/widgets/card.h"
#include "ui/widgets/screen_room.h"
#include "ui/widgets/text.h"

#include <QEvent>
#include <QGridLayout>
#include <QListWidget>

namespace howdah::ui {

namespace {

struct ChartSpan {
    const char *title;
    qint64 seconds;
    qint64 step;
};

constexpr ChartSpan chartSpans[] = {
    {QT_TRANSLATE_NOOP("howdah::ui::ChartsWindow", "&30 minutes"), 1800, 15},
    {QT_TRANSLATE_NOOP("howdah::ui::ChartsWindow", "&4 hours"), 4 * 3600, 60},
    {QT_TRANSLATE_NOOP("howdah::ui::ChartsWindow", "&Day"), 86400, 360},
    {QT_TRANSLATE_NOOP("howdah::ui::ChartsWindow", "&Week"), 7 * 86400, 3600},
    {QT_TRANSLATE_NOOP("howdah::ui::ChartsWindow", "&Month"), 31 * 86400, 3 * 3600},
    {QT_TRANSLATE_NOOP("howdah::ui::ChartsWindow", "&Year"), 366 * 86400, 2 * 86400},
};

/// The title, and what a point of it is.
std::pair<QString, QString> chartWords(Figure figure)
{
    switch (figure) {
    case Figure::Transactions: return {ChartsWindow::tr("Transactions"), ChartsWindow::tr("a second, mean")};
    case Figure::Sessions: return {ChartsWindow::tr("Sessions"), ChartsWindow::tr("peak")};
    case Figure::Wal: return {ChartsWindow::tr("WAL written"), ChartsWindow::tr("mean")};
    case Figure::Lag: return {ChartsWindow::tr("Replay lag"), ChartsWindow::tr("peak")};
    case Figure::Disk: return {ChartsWindow::tr("Disk used"), ChartsWindow::tr("the fullest with data")};
    case Figure::Checkpoints: break;
    }
    return {ChartsWindow::tr("Checkpoints"), ChartsWindow::tr("completed")};
}

} // namespace

ChartsWindow::ChartsWindow(const ClusterMonitor &monitor, const HistoryKeeper &keeper, QWidget *parent)
    : QDialog(parent),
      monitor_(monitor),
      keeper_(keeper),
      project_(monitor.project()),
      span_(new ViewSwitch),
      note_(mutedLabel()),
      trouble_(new TroubleLine),
      members_(new QListWidget)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Charts of %1").arg(project_.cluster));
    resizeWithinScreen(*this, 1120, 660);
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
    members_->setAccessibleName(tr("Members that are shown"));
    members_->setFixedWidth(std::clamp(members_->sizeHintForColumn(0) + 24, 110, 280));

    auto *head = new QHBoxLayout;
    head->addWidget(span_);
    head->addWidget(note_, 1);
    auto *middle = new QHBoxLayout;
    middle->addLayout(makeCharts(), 1);
    middle->addWidget(members_);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(12, 10, 12, 12);
    layout->setSpacing(8);
    layout->addLayout(head);
    layout->addWidget(trouble_);
    layout->addLayout(middle, 1);

    connect(span_, &ViewSwitch::chosen, this, &ChartsWindow::read);
    connect(members_, &QListWidget::itemChanged, this, &ChartsWindow::showFound);
    connect(&keeper, &HistoryKeeper::kept, this, &ChartsWindow::read);
    connect(&again_, &QTimer::timeout, this, &ChartsWindow::read);
    read();
}

QLayout *ChartsWindow::makeCharts()
{
    auto *grid = new QGridLayout;
    for (const Figure figure : allFigures) {
        const auto [title, note] = chartWords(figure);
        auto *chart = new TimeChart(figure);
        chart->setAccessibleName(title);
        auto *card = new Card(title);
        card->setNote(note);
        card->body()->addWidget(chart, 1);
        const int place = grid->count();
        grid->addWidget(card, place / 2, place % 2);
        grid->setColumnStretch(place % 2, 1);
        charts_.push_back(chart);
    }
    return grid;
}

ChartsWindow::Found ChartsWindow::readFiles(const Project &project, const ChartFrame &frame)
{
    Found found{frame};
    int place = 0;
    for (const Host *host : project.withRole(Role::Postgres)) {
        if (const auto readings = HistoryFile::of(project.id, host->name).read(frame.from, frame.step)) {
            for (const Figure figure : allFigures)
                found.lines[figure].push_back({host->name, place, stretchesOf(*readings, figure, frame.step)});
        } else {
            found.trouble = troubleText(readings.error());
        }
        ++place;
    }
    return found;
}

void ChartsWindow::read()
{
    again_.start(std::chrono::seconds(20)); // time goes on while no host answers
    if (work_.isRunning())
        return;
    const int chosen = span_->current();
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const QDateTime since = now.addSecs(-chartSpans[chosen].seconds);
    ChartFrame frame{since.toSecsSinceEpoch(), now.toSecsSinceEpoch(), chartSpans[chosen].step,
                     monitor_.events(since, now)};
    std::erase_if(frame.marks,
                  [&](const ClusterEvent &event) { return event.lane == EventLane::Watched || event.from < since; });
    work_.start([project = project_, frame](const std::stop_token &) { return readFiles(project, frame); },
                [this, chosen](Found found) {
                    found_ = std::move(found);
                    if (chosen == span_->current())
                        showFound();
                    else
                        read();
                });
}

void ChartsWindow::showFound()
{
    for (TimeChart *chart : charts_) {
        std::vector<ChartLine> lines = found_.lines.value(chart->figure());
        std::erase_if(
            lines, [this](const ChartLine &line) { return members_->item(line.place)->checkState() != Qt::Checked; });
        chart->setLines(std::move(lines), found_.frame);
    }
    note_->setText(tr("A point every %1 · shaded: not seen · ▾ event").arg(spanText(found_.frame.step)));
    trouble_->setText(found_.trouble.isEmpty() ? keeper_.trouble() : found_.trouble);
}

void ChartsWindow::colorMembers()
{
    const QSignalBlocker quiet(members_);
    for (int place = 0; place < members_->count(); ++place)
        members_->item(place)->setData(Qt::DecorationRole, lineColor(place, tokensOf(palette())));
}

void ChartsWindow::changeEvent(QEvent *event)
{
    QDialog::changeEvent(event);
    if (event->type() == QEvent::PaletteChange)
        colorMembers();
}

} // namespace howdah::ui
