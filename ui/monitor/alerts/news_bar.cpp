#include "ui/monitor/alerts/news_bar.h"

#include "core/cluster/incident/incident_text.h"
#include "ui/widgets/chip.h"
#include "ui/widgets/text.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>

#include <algorithm>

namespace howdah::ui {

NewsBar::NewsBar(ClusterMonitor &monitor, QWidget *parent)
    : QWidget(parent), monitor_(monitor), chip_(new ChipLabel), text_(textLabel()), dismiss_(new QPushButton)
{
    QSizePolicy wrapping = text_->sizePolicy();
    wrapping.setHorizontalPolicy(QSizePolicy::Ignored);
    text_->setSizePolicy(wrapping);
    auto *events = new QPushButton(tr("Show events"));
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(12, 0, 12, 0);
    row->setSpacing(10);
    row->addWidget(chip_);
    row->addWidget(text_, 1);
    row->addWidget(events);
    row->addWidget(dismiss_);
    connect(events, &QPushButton::clicked, this, &NewsBar::eventsRequested);
    connect(dismiss_, &QPushButton::clicked, this, &NewsBar::dismiss);
    refresh(false);
}

/// Without those that this user's own operations have caused.
std::vector<Incident> NewsBar::unseenIncidents() const
{
    static const QString user = u'(' + whoIsHere() + u')';
    QDateTime since = std::max(monitor_.log().lastWatched(), dismissed_.value(monitor_.project().id));
    if (!since.isValid())
        since = QDateTime::currentDateTimeUtc().addDays(-1);
    std::vector<Incident> unseen;
    std::ranges::copy_if(monitor_.past().incidents(), std::back_inserter(unseen), [&](const Incident &incident) {
        return std::max(incident.from, incident.to) > since && !incident.operation.endsWith(user);
    });
    return unseen;
}

void NewsBar::refresh(bool bannerHasFailover)
{
    bannerHasFailover_ = bannerHasFailover;
    losses_ = unacknowledgedLosses(monitor_.past().incidents(), monitor_.log().entries());
    const bool hasLoss = !losses_.empty();
    const std::vector<Incident> shown = hasLoss             ? losses_
                                        : bannerHasFailover ? std::vector<Incident>()
                                                            : unseenIncidents();
    setVisible(!shown.empty());
    chip_->setChip(hasLoss ? stateChip(State::Problem, tr("Data lost"))
                           : stateChip(State::Waiting, tr("Since you last looked")));
    dismiss_->setText(hasLoss ? tr("Acknowledge") : tr("Dismiss"));
    if (shown.empty())
        return;
    const QString line = incidentLine(shown.back(), QDateTime::currentDateTime());
    text_->setText(shown.size() == 1 ? line : tr("%1 Earlier incidents: %2.").arg(line).arg(shown.size() - 1));
}

void NewsBar::dismiss()
{
    const QDateTime now = QDateTime::currentDateTimeUtc();
    for (const Incident &incident : losses_) {
        if (incident.loss && incident.loss->record.state == LossRecord::State::Unsupported)
            monitor_.log().add(acknowledgmentOf(incident, now));
    }
    dismissed_.insert(monitor_.project().id, now);
    refresh(bannerHasFailover_);
    if (!losses_.empty())
        Q_EMIT acknowledgmentRequested();
}

} // namespace howdah::ui
