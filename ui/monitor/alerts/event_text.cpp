#include "ui/monitor/alerts/event_text.h"

#include "ui/widgets/text.h"

#include <QCoreApplication>

namespace howdah::ui {

namespace {

struct EventWords {
    Q_DECLARE_TR_FUNCTIONS(howdah::ui::EventText)
};

} // namespace

QString laneTitle(EventLane lane)
{
    switch (lane) {
    case EventLane::Leader: return EventWords::tr("Leader");
    case EventLane::Members: return EventWords::tr("Cluster");
    case EventLane::Backups: return EventWords::tr("Backups");
    case EventLane::Restorable: return EventWords::tr("Restorable");
    case EventLane::Watched: break;
    }
    return EventWords::tr("Monitored");
}

QString timeText(const ClusterEvent &event)
{
    const QString from = event.from.toLocalTime().toString(QStringLiteral("yyyy-MM-dd HH:mm:ss"));
    if (!event.to.isValid() || event.to == event.from)
        return from;
    return EventWords::tr("%1, for %2").arg(from, durationText(event.from.msecsTo(event.to)));
}

} // namespace howdah::ui
