#include "core/cluster/incident/incidents.h"

#include "core/base/task_table.h"
#include "core/cluster/incident/promotion.h"

#include <algorithm>

namespace howdah {

namespace {

using Mark = JournalMark::Kind;

constexpr qint64 sameIncident = 15'000; // milliseconds
constexpr qint64 sameRestart = 120'000;
constexpr qint64 shortestOutage = 3000; // HAProxy logs shorter gaps when it is reloaded

QDateTime momentOf(qint64 milliseconds)
{
    return QDateTime::fromMSecsSinceEpoch(milliseconds, Qt::UTC);
}

bool overlaps(const Incident &incident, qint64 from, qint64 to)
{
    return from <= std::max(incident.from, incident.to).toMSecsSinceEpoch() + sameIncident
           && incident.from.toMSecsSinceEpoch() <= to + sameIncident;
}

Incident undatedFailover(const FailoverLoss &loss, int timeline)
{
    return {.kind = Incident::Kind::Failover,
            .from = loss.transactions.back().committed,
            .to = {},
            .isEstimate = true,
            .host = loss.member,
            .timeline = timeline,
            .loss = loss};
}

void addTimelineEnds(const IncidentSources &sources, std::vector<Incident> &incidents)
{
    TimelineEnd previous;
    for (const TimelineEnd &end : timelineEnds(sources.history)) {
        const std::optional<FailoverLoss> loss = lossAt(end, sources.cluster, sources.facts);
        const bool hasLost = loss && loss->count > 0;
        if (end.when.isValid() && (!loss || (end.endsRestore && !hasLost)))
            incidents.push_back({.kind = Incident::Kind::Restore,
                                 .from = end.when,
                                 .to = end.when,
                                 .newLeader = end.newLeader,
                                 .timeline = end.timeline});
        else if (end.when.isValid())
            incidents.push_back(promotionIncident(end, previous, loss, sources.marks));
        else if (hasLost) // Patroni has lost the times of its history with the data of etcd
            incidents.push_back(undatedFailover(*loss, end.timeline));
        previous = end;
    }
    for (const FailoverLoss &loss : openLosses(sources.cluster, sources.facts)) { // a major upgrade clears the history
        const auto isListed = [&](const Incident &known) {
            return known.loss && known.loss->record.id == loss.record.id;
        };
        if (std::ranges::none_of(incidents, isListed))
            incidents.push_back(undatedFailover(loss, loss.record.timeline));
    }
}

/// The leader's server has stopped, and has accepted writes again on the same timeline.
void addServerRestarts(const JournalMarks &marks, std::vector<Incident> &incidents)
{
    std::optional<JournalMark> stop;
    QString leader;
    for (const JournalMark &mark : marks) {
        const bool isStop = mark.kind == Mark::Crashed || mark.kind == Mark::DiskFull || mark.kind == Mark::DiskError
                            || mark.kind == Mark::Shutdown;
        if (isStop && (leader.isEmpty() || mark.host == leader) && (!stop || stop->host != mark.host))
            stop = mark;
        if (mark.kind != Mark::Writable)
            continue;
        const auto isKnown = [&](const Incident &known) { return overlaps(known, mark.when, mark.when); };
        if (stop && stop->host == mark.host && std::ranges::none_of(incidents, isKnown))
            incidents.push_back({.from = momentOf(stop->when),
                                 .to = momentOf(mark.when),
                                 .isMeasured = true,
                                 .host = mark.host,
                                 .cause = stop->kind});
        leader = mark.host;
        stop.reset();
    }
}

/// A load balancer has had no leader, for a reason that no member has logged.
void addRouteGaps(const JournalMarks &marks, std::vector<Incident> &incidents)
{
    QMap<QString, qint64> downSince;
    const auto first = std::ranges::find(marks, Mark::Writable, &JournalMark::kind);
    for (const JournalMark &mark : marks) {
        if (mark.kind == Mark::RouteDown && !downSince.contains(mark.host))
            downSince.insert(mark.host, mark.when);
        if (mark.kind != Mark::RouteUp || !downSince.contains(mark.host))
            continue;
        const qint64 from = downSince.take(mark.host);
        const auto isKnown = [&](const Incident &known) { return overlaps(known, from, mark.when); };
        const bool isFirstStart = first != marks.end() && from - sameRestart < first->when && first->when <= mark.when;
        if (!isFirstStart && mark.when - from >= shortestOutage && std::ranges::none_of(incidents, isKnown))
            incidents.push_back(
                {.from = momentOf(from), .to = momentOf(mark.when), .isEstimate = true, .isMeasured = true});
    }
}

void addHostRestarts(const JournalMarks &marks, std::vector<Incident> &incidents)
{
    for (const JournalMark &mark : marks) {
        if (mark.kind > Mark::Booted)
            continue;
        const qint64 from = mark.kind == Mark::Booted ? mark.when : mark.other;
        const auto known = std::ranges::find_if(incidents, [&](const Incident &incident) {
            return incident.cause == mark.kind
                   && overlaps(incident, from - (mark.kind == Mark::PowerLost ? sameRestart : 0),
                               incident.host == mark.host ? mark.when : from)
                   && (incident.host == mark.host
                           ? incident.kind != Incident::Kind::Restart
                           : !incident.others.contains(mark.host) && overlaps(incident, from, mark.when));
        });
        if (known == incidents.end())
            incidents.push_back({.kind = Incident::Kind::Restart,
                                 .from = momentOf(from),
                                 .to = momentOf(mark.when),
                                 .isEstimate = mark.kind == Mark::PowerLost,
                                 .isMeasured = mark.kind != Mark::Booted,
                                 .host = mark.host,
                                 .cause = mark.kind});
        else if (known->host != mark.host)
            known->others << mark.host;
    }
}

} // namespace

QString Incident::lossKey() const
{
    return hasLost()
               ? QStringLiteral("%1/%2").arg(timeline).arg(loss->transactions.back().committed.toMSecsSinceEpoch())
               : QString();
}

QJsonArray patroniHistoryOf(const ClusterFacts &facts)
{
    QJsonArray history;
    for (const HostFacts &host : facts) {
        if (host.patroniHistory && host.patroniHistory->size() > history.size())
            history = *host.patroniHistory;
    }
    return history;
}

std::vector<Incident> incidentsOf(const IncidentSources &sources)
{
    std::vector<Incident> incidents;
    addTimelineEnds(sources, incidents);
    addServerRestarts(sources.marks, incidents);
    addRouteGaps(sources.marks, incidents);
    addHostRestarts(sources.marks, incidents);
    for (Incident &incident : incidents) {
        for (const HostFacts &host : sources.facts) { // an operation is recorded only when it ends
            for (const RunFact &run : host.operations.runs) {
                const bool interrupts = taskRow(run.kind).reach != OperationReach::Nothing;
                if (run.cluster == sources.cluster && interrupts && run.since.isValid() && run.since <= incident.from)
                    incident.operation = QStringLiteral("%1 (%2)").arg(runTitle(run.kind, run.member), run.who);
            }
        }
        // An operation that begins after a power cut is the response to it.
        const QDateTime latest =
            incident.cause == Mark::PowerLost ? incident.from : std::max(incident.from, incident.to);
        for (const JournalEntry &entry : sources.operations) {
            if (entry.kind == JournalEntry::Kind::Asked && entry.from <= latest && incident.from <= entry.to)
                incident.operation =
                    entry.who.isEmpty() ? entry.what : QStringLiteral("%1 (%2)").arg(entry.what, entry.who);
        }
    }
    std::ranges::stable_sort(incidents, {}, &Incident::from);
    return incidents;
}

std::vector<Incident> unacknowledgedLosses(const std::vector<Incident> &incidents,
                                           const std::vector<JournalEntry> &journal)
{
    std::vector<Incident> losses;
    std::ranges::copy_if(incidents, std::back_inserter(losses), [&](const Incident &incident) {
        if (!incident.loss || !incident.hasLost())
            return false;
        if (incident.loss->record.state != LossRecord::State::Unsupported)
            return incident.loss->record.state == LossRecord::State::Open;
        return std::ranges::none_of(journal, [&](const JournalEntry &entry) {
            return entry.kind == JournalEntry::Kind::Acknowledged && entry.what == incident.lossKey();
        });
    });
    return losses;
}

JournalEntry acknowledgmentOf(const Incident &incident, const QDateTime &now)
{
    return {JournalEntry::Kind::Acknowledged, now, {}, {}, incident.lossKey(), {}, whoIsHere()};
}

} // namespace howdah
