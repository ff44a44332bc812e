#include "core/cluster/journal/event_list.h"

#include "core/cluster/incident/incident_text.h"

#include <QCoreApplication>

#include <algorithm>

namespace howdah {

namespace {

bool covers(const EventEntry &entry, const QDateTime &time)
{
    constexpr int secondsBefore = 15;
    constexpr int secondsAfter = 180; // the members rejoin
    const QDateTime end =
        std::max({entry.event.from, entry.event.to, entry.parts.empty() ? QDateTime() : entry.parts.back().from});
    return entry.category != EventEntry::Category::Backup && time >= entry.event.from.addSecs(-secondsBefore)
           && time <= end.addSecs(secondsAfter);
}

/// An incident has precedence over an operation, unless that began after it and is running. A later entry has it over an earlier one.
void addObservation(const ClusterEvent &event, std::vector<EventEntry> &entries)
{
    EventEntry *owner = nullptr;
    for (EventEntry &entry : entries) {
        const bool hasTakenOver = owner != nullptr && entry.category == EventEntry::Category::Run
                                  && entry.event.from > std::max(owner->event.from, owner->event.to)
                                  && entry.event.from <= event.from && event.from <= entry.event.to;
        if (covers(entry, event.from) && (owner == nullptr || entry.category == owner->category || hasTakenOver))
            owner = &entry;
    }
    if (owner == nullptr)
        owner = &entries.emplace_back(
            EventEntry{EventEntry::Category::Problem,
                       {EventLane::Members,
                        event.from,
                        {},
                        QCoreApplication::translate("howdah::Events", "Members changed their state."),
                        {}}});
    const bool isAlert = event.bad || event.to.isValid();
    const bool hasTitle = owner->event.isObserved;
    if (owner->category == EventEntry::Category::Problem && isAlert && !hasTitle)
        owner->event = event;
    else
        owner->parts.push_back(event);
}

} // namespace

std::vector<EventEntry> eventEntries(const std::vector<Incident> &incidents, const std::vector<ClusterEvent> &events)
{
    using Category = EventEntry::Category;
    std::vector<EventEntry> entries;
    entries.reserve(incidents.size());
    for (const Incident &incident : incidents) {
        // The loss goes on the second line, where a narrow window does not cut it off.
        const QString loss = lossSentence(incident);
        const QString details = incidentDetails(incident).join(QStringLiteral("; "));
        const ClusterEvent event{EventLane::Leader,
                                 incident.from,
                                 incident.to,
                                 incidentText(incident).chopped(loss.size()).trimmed(),
                                 loss.isEmpty() ? details : QStringLiteral("%1 (%2)").arg(loss, details),
                                 incident.hasLost()};
        const bool isPlanned = incident.kind == Incident::Kind::Switchover && !incident.hasLost();
        entries.push_back({isPlanned ? Category::Run : Category::Incident, event, incident});
    }
    for (const ClusterEvent &event : events) {
        if (event.lane == EventLane::Backups || (event.lane == EventLane::Members && !event.isObserved))
            entries.push_back({event.lane == EventLane::Backups ? Category::Backup : Category::Run, event});
    }
    for (const ClusterEvent &event : events) {
        if (event.isObserved)
            addObservation(event, entries);
    }
    std::ranges::stable_sort(entries, std::greater(), [](const EventEntry &entry) { return entry.event.from; });
    return entries;
}

} // namespace howdah
