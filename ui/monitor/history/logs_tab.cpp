#include "ui/monitor/history/logs_tab.h"

#include "core/base/moment.h"
#include "core/project/services.h"
#include "ui/monitor/trouble_line.h"
#include "ui/widgets/text.h"
#include "ui/widgets/viewers/log_view.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QVBoxLayout>

#include <algorithm>

namespace howdah::ui {

namespace {

/// `before`: of the host's previous line, which DETAIL, STATEMENT and the like belong to.
LineLevel severityOf(const QString &text, LineLevel before)
{
    static const QRegularExpression continued(
        QStringLiteral("\\b(DETAIL|HINT|QUERY|CONTEXT|STATEMENT):  |^\\t|^\\S+\\]: \\s"));
    if (text.contains(continued))
        return before;
    if (text.contains(QLatin1String("LOG:  duration: ")) || text.contains(QLatin1String("LOG:  statement: ")))
        return LineLevel::Normal; // the rest is SQL
    if (text.contains(QLatin1String("WARNING")))
        return LineLevel::Warning;
    for (const char *word : {"ERROR", "FATAL", "PANIC", "CRITICAL", "Failed", "failed", "ALERT"}) {
        if (text.contains(QLatin1String(word)))
            return LineLevel::Error;
    }
    return LineLevel::Normal;
}

} // namespace

LogsTab::LogsTab(Workspace &workspace, const QString &host, QWidget *parent)
    : MonitorTab(parent),
      workspace_(workspace),
      project_(workspace.monitor.project()),
      host_(new QComboBox),
      unit_(new QComboBox),
      moment_(new QLineEdit),
      earlier_(new QPushButton(tr("Ear&lier"))),
      status_(mutedLabel()),
      trouble_(new TroubleLine),
      log_(new LogView)
{
    log_->setAccessibleName(tr("systemd journal"));
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(12, 2, 12, 8);
    layout->setSpacing(8);
    layout->addLayout(makeChoices(host));
    layout->addWidget(trouble_);
    layout->addWidget(log_, 1);
    layout->addLayout(makeSearch());
    drain_.setInterval(250);
    connect(&drain_, &QTimer::timeout, this, [this] { showNews(watch_->take()); });
}

QLayout *LogsTab::makeChoices(const QString &host)
{
    host_->addItem(tr("All hosts"));
    unit_->addItem(tr("All services"));
    QStringList names;
    for (const Host &one : project_.hosts) {
        names << one.name;
        host_->addItem(one.name, one.name);
        for (const ClusterService *service : servicesOn(project_, one)) {
            const QStringList units = service->units(project_);
            for (const QString &unit : units) {
                if (unit_->findData(unit) < 0)
                    unit_->addItem(units.size() == 1 ? titleOf(*service) : unit, unit);
            }
        }
    }
    log_->setSources(names);
    host_->setCurrentIndex(static_cast<int>(names.indexOf(host)) + 1);
    moment_->setPlaceholderText(tr("now, or 14:05, or 2026-05-01 14:05"));
    moment_->setMinimumWidth(fontMetrics().horizontalAdvance(moment_->placeholderText()) + 30);
    auto *row = new QHBoxLayout;
    const auto add = [row](const QString &name, QWidget *field) {
        auto *label = new QLabel(name);
        label->setBuddy(field);
        row->addWidget(label);
        row->addWidget(field, 1);
    };
    add(tr("H&ost"), host_);
    add(tr("&Service"), unit_);
    add(tr("Un&til"), moment_);
    row->addWidget(earlier_);
    for (QComboBox *choice : {host_, unit_})
        connect(choice, &QComboBox::currentIndexChanged, this, &LogsTab::read);
    connect(moment_, &QLineEdit::returnPressed, this, &LogsTab::readTypedMoment);
    connect(earlier_, &QPushButton::clicked, this, [this] {
        until_ = QDateTime::fromMSecsSinceEpoch(*merged_.wholeSince());
        moment_->setText(until_.toString(u"yyyy-MM-dd HH:mm:ss"));
        read();
    });
    return row;
}

QLayout *LogsTab::makeSearch()
{
    auto *search = new QLineEdit;
    search->setPlaceholderText(tr("Find in log"));
    search->setAccessibleName(tr("Find in log"));
    search->setClearButtonEnabled(true);
    auto *bad = new QCheckBox(tr("Only &warnings and errors"));
    auto *fold = new QCheckBox(tr("Fold repeats"));
    fold->setChecked(true);
    connect(fold, &QCheckBox::toggled, this, [this](bool folds) {
        folds_ = folds;
        showLines(0);
    });
    status_->setWordWrap(true);
    status_->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    auto *row = new QHBoxLayout;
    row->addWidget(search, 1);
    row->addWidget(bad);
    row->addWidget(fold);
    row->addWidget(status_, 2);
    connect(search, &QLineEdit::textChanged, log_, &LogView::setSearch);
    connect(search, &QLineEdit::returnPressed, this, [this] { log_->findNext(); });
    connect(log_, &LogView::findRequested, search, qOverload<>(&QWidget::setFocus));
    connect(bad, &QCheckBox::toggled, this,
            [this](bool only) { log_->setMinimumLevel(only ? LineLevel::Warning : LineLevel::Normal); });
    return row;
}

void LogsTab::showHost(const QString &host, const QDateTime &until, const QDateTime &from)
{
    const QSignalBlocker quietHost(host_);
    const QSignalBlocker quietUnit(unit_);
    host_->setCurrentIndex(std::max(0, host_->findData(host)));
    unit_->setCurrentIndex(0);
    until_ = until.toLocalTime();
    scrollTarget_ = from;
    moment_->setText(until_.toString(u"yyyy-MM-dd HH:mm:ss"));
    isComplete_ = false;
    if (isActive())
        read();
}

void LogsTab::startPolling()
{
    if (!isComplete_)
        read();
}

void LogsTab::stopPolling()
{
    again_ = false;
    drain_.stop();
    work_.requestStop();
}

void LogsTab::readTypedMoment()
{
    const QString typed = moment_->text().trimmed();
    const std::optional<QDateTime> moment =
        typed.isEmpty() || typed == tr("now") ? QDateTime() : readMoment(typed, QDateTime::currentDateTime());
    if (moment) {
        until_ = *moment;
        read();
        return;
    }
    stopPolling();
    status_->clear();
    trouble_->setText(tr("Invalid time “%1”. Examples: %2").arg(typed, moment_->placeholderText()));
}

void LogsTab::read()
{
    isComplete_ = false;
    again_ = work_.isRunning();
    if (again_) {
        work_.requestStop();
        return;
    }
    merged_ = MergedLog();
    log_->clear();
    log_->setFollowing(true);
    watch_ = std::make_unique<LogWatch>(
        project_, LogWish{host_->currentData().toString(), unit_->currentData().toString(), until_},
        Redactor(workspace_.vault.secrets()));
    showNews(watch_->take());
    drain_.start();
    work_.start(
        [watch = watch_.get(), connect = workspace_.access().connect,
         knownHosts = workspace_.access().knownHostsFile](const std::stop_token &stop) {
            watch->run(connect, knownHosts, stop);
            return !stop.stop_requested();
        },
        [this](bool isThrough) {
            drain_.stop();
            isComplete_ = isThrough && !again_ && until_.isValid();
            if (again_) {
                read();
            } else if (isThrough) {
                showNews(watch_->take());
                scrollToTarget();
            }
        });
}

void LogsTab::scrollToTarget()
{
    const QDateTime target = std::exchange(scrollTarget_, {});
    const LogBuffer &lines = log_->buffer();
    for (qint64 line = lines.firstLine(); target.isValid() && line < lines.endLine(); ++line) {
        if (lines.at(line).time >= target.toMSecsSinceEpoch()) {
            log_->showLine(line);
            return;
        }
    }
}

void LogsTab::showNews(LogWatch::News news)
{
    if (!news.lines.empty())
        showLines(merged_.add(std::move(news.lines)));
    trouble_->setText(news.troubles.isEmpty() ? QString()
                                              : tr("Log entries from %1 are missing. %2")
                                                    .arg(news.troubles.keys().join(QStringLiteral(", ")),
                                                         troubleText(news.troubles.first())));
    const QDateTime now = QDateTime::currentDateTime();
    QStringList words{!news.awaited.isEmpty() ? tr("waiting for %1").arg(news.awaited.join(QStringLiteral(", ")))
                      : until_.isValid()      ? tr("until %1").arg(clockText(until_, now))
                                              : tr("following"),
                      tr("lines: %L1").arg(merged_.lines().size())};
    if (merged_.wholeSince())
        words << tr("entries before %1 are incomplete")
                     .arg(clockText(QDateTime::fromMSecsSinceEpoch(*merged_.wholeSince()), now));
    status_->setText(words.join(QStringLiteral(" · ")));
    earlier_->setEnabled(merged_.wholeSince().has_value());
}

void LogsTab::showLines(std::size_t first)
{
    const std::vector<HostLine> &all = merged_.lines();
    const auto dayOf = [](const HostLine &line) { return QDateTime::fromMSecsSinceEpoch(line.when).date(); };
    const auto nextDay = [&](const HostLine &line) { return dayOf(line).addDays(1).startOfDay().toMSecsSinceEpoch(); };
    constexpr quint8 nobody = 255;
    if (first == 0) {
        log_->clear();
        folder_ = {};
        midnight_ = 0;
    }
    std::vector<FoldedLine> shown;
    if (folds_)
        shown = folder_.fold(std::span(all).subspan(first));
    else
        std::ranges::transform(std::span(all).subspan(first), std::back_inserter(shown),
                               [](const HostLine &line) { return FoldedLine{line}; });
    std::vector<LogLine> lines;
    for (const auto &[line, repeats] : shown) {
        const auto host = static_cast<quint8>(line.host);
        if (line.when >= midnight_) {
            lines.push_back({0, dayOf(line).toString(Qt::ISODate), LineLevel::Normal, LineMark::Note, nobody});
            midnight_ = nextDay(line);
        }
        if (line.isCut)
            lines.push_back(
                {0, tr("Earlier entries from this host were not loaded"), LineLevel::Warning, LineMark::Note, host});
        const QString count = repeats == 0 ? QString() : QStringLiteral("(%1×) ").arg(repeats + 1);
        levels_[host] = severityOf(line.text, levels_.value(host, LineLevel::Normal));
        lines.push_back({line.when, count + line.text, levels_[host], LineMark::None, host});
    }
    log_->append(lines);
}

} // namespace howdah::ui
