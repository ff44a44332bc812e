#include "ui/monitor/alerts/monitor_banner.h"

#include "core/base/moment.h"
#include "ui/monitor/alerts/monitor_findings.h"
#include "ui/widgets/text.h"

#include <QHBoxLayout>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace howdah::ui {

namespace {

QString endOfPause(const QDateTime &promised, const QDateTime &now)
{
    return (promised > now ? MonitorBanner::tr("Automatic failover resumes at %1.")
                           : MonitorBanner::tr(
                               "Automatic failover was due to resume at %1, but Monitor was not open at that time."))
        .arg(clockText(promised, now));
}

std::optional<Alert> alertToOffer(const ClusterPicture &picture)
{
    for (const AlertKind kind : {AlertKind::SecondWriter, AlertKind::OperationInterrupted, AlertKind::NotDeployed}) {
        for (const MonitorFinding &finding : picture.findings) {
            if (finding.alert.kind == kind && (kind == AlertKind::OperationInterrupted || !finding.alert.isExpected))
                return finding.alert;
        }
    }
    return std::nullopt;
}

QString offerText(const Alert &alert)
{
    if (alert.kind == AlertKind::SecondWriter)
        return MonitorBanner::tr("Stop %1…").arg(alert.host);
    return alert.kind == AlertKind::NotDeployed ? MonitorBanner::tr("Go to Review") : resumeText(alert);
}

/// What has happened matters more than what would.
QString secondLine(const ClusterPicture &picture, const QDateTime &resumesAt)
{
    const Alert worst = picture.findings.empty() ? Alert() : picture.findings.front().alert;
    QStringList parts;
    const auto other = std::ranges::find_if(picture.findings, [](const MonitorFinding &finding) {
        return finding.state < State::Running && finding.alert.kind != AlertKind::OperationInterrupted;
    });
    const auto further = std::ranges::find_if(picture.findings, [&](const MonitorFinding &finding) {
        return finding.state == State::Problem && finding.alert.host != picture.news.lost;
    });
    if (!picture.lockWait.isEmpty())
        parts << picture.lockWait;
    else if (!picture.headline.isEmpty() && picture.headline == picture.news.event)
        parts << (further == picture.findings.end() ? picture.news.advice : further->text);
    else if (!picture.headline.isEmpty() && other != picture.findings.end())
        parts << other->text;
    else if ((picture.state() == State::Problem || worst.level == AlertLevel::Problem) && !worst.isExpected
             && !worst.cause.isEmpty())
        parts << withTaskNames(worst.cause).simplified();
    else if (!picture.paused)
        parts << picture.whatIf;
    if (picture.paused && resumesAt.isValid())
        parts << endOfPause(resumesAt, QDateTime::currentDateTime());
    return parts.join(QStringLiteral(" · "));
}

QString bannerWords(const ClusterPicture &picture, int problems, int warnings)
{
    if (picture.waiting)
        return MonitorBanner::tr("Checking…");
    if (picture.nobodyReached)
        return MonitorBanner::tr("Unreachable");
    if (picture.operation && picture.operation->isRunning && problems == 0)
        return MonitorBanner::tr("In progress");
    if (picture.operation && !picture.operation->isRunning
        && (problems == 0 || picture.expectsOutage() || picture.undeployed))
        return MonitorBanner::tr("Interrupted");
    if (picture.decommissioned)
        return MonitorBanner::tr("Decommissioned");
    if (picture.undeployed)
        return MonitorBanner::tr("Not deployed yet");
    if (picture.leader.isEmpty())
        return picture.isLeaderUnknown ? MonitorBanner::tr("Leader unknown") : MonitorBanner::tr("No leader");
    if (problems > 0)
        return MonitorBanner::tr("%n problem(s)", nullptr, problems);
    return warnings > 0 ? MonitorBanner::tr("%n warning(s)", nullptr, warnings) : MonitorBanner::tr("Healthy");
}

Chip bannerChip(const ClusterPicture &picture)
{
    const auto count = [&](State state) {
        return static_cast<int>(std::ranges::count(picture.findings, state, &MonitorFinding::state));
    };
    const int problems = count(State::Problem);
    const int warnings = count(State::Warning) + count(State::Unknown);
    const QString words = bannerWords(picture, problems, warnings);
    if (problems + warnings > 0)
        return stateChip(problems > 0 ? State::Problem : State::Warning, words);
    if (picture.waiting || picture.operation)
        return stateChip(State::Running, words);
    return stateChip(picture.undeployed ? State::Waiting : State::Ok, words);
}

} // namespace

MonitorBanner::MonitorBanner(QWidget *parent)
    : QWidget(parent),
      chip_(new ChipLabel),
      finding_(textLabel()),
      whatIf_(textLabel()),
      resume_(new QPushButton(tr("Res&ume failover…"))),
      offer_(new QPushButton(tr("Go to Review")))
{
    // It wraps, as its end says what follows from it; and no long word of a host's widens the page.
    QSizePolicy wrapping = finding_->sizePolicy();
    wrapping.setHorizontalPolicy(QSizePolicy::Ignored);
    finding_->setSizePolicy(wrapping);
    whatIf_->setSizePolicy(wrapping);
    whatIf_->setForegroundRole(QPalette::PlaceholderText);
    resume_->setProperty("changesHosts", true);
    auto *row = new QHBoxLayout;
    row->setSpacing(10);
    row->addStrut(resume_->sizeHint().height()); // the tabs below stay in place when a button appears
    whatIf_->setMinimumHeight(fontMetrics().height());
    row->addWidget(chip_);
    row->addWidget(finding_, 1);
    row->addWidget(resume_);
    row->addWidget(offer_);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(1);
    layout->addLayout(row);
    // The whole width, and not a wrapped text: the page would jump whenever the lag makes the sentence longer.
    layout->addWidget(whatIf_);
    // Never both at once: room for them would widen the page.
    resume_->hide();
    offer_->hide();
    connect(offer_, &QPushButton::clicked, this, [this] { Q_EMIT actionRequested(Alert(offered_)); });
    connect(resume_, &QPushButton::clicked, this, &MonitorBanner::resumeRequested);
}

void MonitorBanner::setPicture(const ClusterPicture &picture, const QDateTime &resumesAt)
{
    bool resumable = std::ranges::any_of(picture.findings, &MonitorFinding::resumable);
    chip_->setChip(bannerChip(picture));

    QStringList all;
    for (const MonitorFinding &finding : picture.findings)
        all << finding.text;
    finding_->setText(!picture.headline.isEmpty() ? picture.headline
                      : !all.isEmpty()            ? all.first()
                      : picture.waiting           ? tr("Waiting for the hosts to respond.")
                                                  : tr("%1 is the leader.").arg(picture.leader));
    finding_->setAccessibleDescription(all.join(QLatin1Char('\n')));
    chip_->setToolTip(all.join(QLatin1Char('\n')));
    whatIf_->setText(secondLine(picture, resumesAt));
    const std::optional<Alert> offered = alertToOffer(picture);
    // Resuming would discard the rows that only the second primary has.
    resumable = resumable && !(offered && offered->kind == AlertKind::SecondWriter);
    resume_->setVisible(resumable);
    offer_->setVisible(!resumable && offered.has_value());
    if (offered) {
        offered_ = *offered;
        offer_->setText(offerText(offered_));
    }
}

void MonitorBanner::setAllowed(bool resume)
{
    resume_->setEnabled(resume);
}

QString MonitorBanner::text() const
{
    return QStringLiteral("%1 | %2 | %3").arg(chip_->chip().text, finding_->text(), whatIf_->text());
}

} // namespace howdah::ui
