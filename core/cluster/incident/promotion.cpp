#include "core/cluster/incident/promotion.h"

#include <algorithm>

namespace howdah {

namespace {

using MarkKind = JournalMark::Kind;

constexpr qint64 second = 1000;
constexpr qint64 longestFailover = 600 * second;
/// A fault shows in a log within this time: Patroni's cycle and its retries, or the member check's interval.
constexpr qint64 detectionTime = 30 * second;

/// The marks between the previous promotion and shortly after this one.
class PromotionMarks {
public:
    PromotionMarks(const JournalMarks &marks, qint64 begin, qint64 promoted)
        : marks_(marks), begin_(begin), promoted_(promoted)
    {}

    /// Of `host`, or of any if that is empty. Null if there is none in the range.
    [[nodiscard]] const JournalMark *last(MarkKind kind, const QString &host, qint64 from, qint64 to) const
    {
        const JournalMark *found = nullptr;
        for (auto mark = marks_.lower_bound({std::max(from, begin_), {}}); mark != marks_.end() && mark->when <= to;
             ++mark) {
            if (mark->kind == kind && (host.isEmpty() || mark->host == host))
                found = &*mark;
        }
        return found;
    }

    [[nodiscard]] const JournalMark *first(MarkKind kind, const QString &host, qint64 from, qint64 to) const
    {
        const auto found =
            std::find_if(marks_.lower_bound({std::max(from, begin_), {}}), marks_.end(), [&](const JournalMark &mark) {
                return mark.kind == kind && (host.isEmpty() || mark.host == host);
            });
        return found != marks_.end() && found->when <= to ? &*found : nullptr;
    }

    /// The boot of a host that went down before the promotion, however long it stayed down.
    [[nodiscard]] const JournalMark *restartOf(const QString &host, qint64 serving) const
    {
        const auto found = std::find_if(marks_.lower_bound({serving, {}}), marks_.end(), [&](const JournalMark &mark) {
            return mark.kind < MarkKind::Booted && mark.host == host && mark.other <= promoted_
                   && (mark.when > promoted_ - longestFailover);
        });
        return found == marks_.end() ? nullptr : &*found;
    }

    /// The most specific reason that the former leader has logged since it last became writable.
    [[nodiscard]] const JournalMark *causeOn(const QString &host) const
    {
        const JournalMark *writable = last(MarkKind::Writable, host, begin_, promoted_ - 2 * second);
        const qint64 serving = writable != nullptr ? writable->when : begin_;
        const JournalMark *cause = nullptr;
        for (int kind = static_cast<int>(MarkKind::FencedDisk);
             cause == nullptr && kind <= static_cast<int>(MarkKind::Shutdown); ++kind)
            cause = first(static_cast<MarkKind>(kind), host, std::max(serving, promoted_ - longestFailover), promoted_);
        const JournalMark *restart = restartOf(host, serving);
        // A restart that follows a fault is its repair, and the stop of Patroni is a part of a shutdown.
        const bool isRestartFirst =
            restart != nullptr
            && (cause == nullptr || cause->when > restart->other || cause->kind == MarkKind::PatroniStopped);
        return isRestartFirst ? restart : cause;
    }

private:
    const JournalMarks &marks_;
    qint64 begin_;
    qint64 promoted_;
};

/// When the fault began, by its own mark.
qint64 startOf(const JournalMark &cause)
{
    return cause.other > 0 ? cause.other : cause.when;
}

/// When the former leader acknowledged its last commit; 0 = unknown.
qint64 lastCommitOf(const PromotionMarks &marks, const Incident &incident, qint64 promoted)
{
    const JournalMark *replayed =
        marks.last(MarkKind::LastCommit, incident.newLeader, promoted - detectionTime, promoted + 5 * second);
    const qint64 lost = incident.hasLost() ? incident.loss->transactions.back().committed.toMSecsSinceEpoch() : 0;
    return std::max(replayed != nullptr ? replayed->other : 0, lost);
}

/// Writes stop with the last commit, unless the cluster was idle before the fault. They return when a load balancer routes to the
/// new leader. Without a known cause, the former leader may have gone on accepting writes, so there is no duration.
void measure(const PromotionMarks &marks, const JournalMark *cause, qint64 promoted, Incident &incident)
{
    const JournalMark *writable =
        marks.first(MarkKind::Writable, incident.newLeader, promoted - 2 * second, promoted + longestFailover);
    qint64 end = writable != nullptr ? writable->when : promoted;
    if (const JournalMark *routed = marks.first(MarkKind::RouteUp, {}, promoted - 2 * second, end + detectionTime))
        end = std::max(end, routed->when);
    incident.to = QDateTime::fromMSecsSinceEpoch(end, Qt::UTC);
    const qint64 commit = lastCommitOf(marks, incident, promoted);
    const JournalMark *unrouted = marks.last(MarkKind::RouteDown, {}, promoted - longestFailover, promoted);
    if (unrouted != nullptr
        && marks.first(MarkKind::RouteUp, unrouted->host, unrouted->when, promoted - 2 * second) != nullptr)
        unrouted = nullptr;
    const qint64 noticed =
        std::min(cause != nullptr ? startOf(*cause) : promoted, unrouted != nullptr ? unrouted->when : promoted);
    // A host's last journal entry and a switchover are logged without that delay.
    const bool isExact = cause != nullptr && (cause->kind < MarkKind::Booted || cause->kind == MarkKind::Switchover);
    const bool wasBusy = commit > noticed - (isExact ? 5 * second : detectionTime);
    const qint64 start = std::min(wasBusy ? commit : noticed, unrouted != nullptr ? unrouted->when : promoted);
    incident.from = QDateTime::fromMSecsSinceEpoch(start, Qt::UTC);
    incident.isEstimate = cause == nullptr || cause->kind != MarkKind::Switchover;
    incident.isMeasured = cause != nullptr && writable != nullptr;
}

} // namespace

Incident promotionIncident(const TimelineEnd &end, const TimelineEnd &previous, const std::optional<FailoverLoss> &loss,
                           const JournalMarks &marks)
{
    const qint64 promoted = end.when.toMSecsSinceEpoch();
    const PromotionMarks around(marks, previous.when.isValid() ? previous.when.toMSecsSinceEpoch() : 0, promoted);
    Incident incident{.kind = Incident::Kind::Failover,
                      .from = end.when,
                      .to = end.when,
                      .newLeader = end.newLeader,
                      .timeline = end.timeline,
                      .loss = loss};
    incident.host = loss && !loss->member.isEmpty() ? loss->member : previous.newLeader;
    // The history does not name the leader of the first timeline.
    if (const JournalMark *writable = around.last(MarkKind::Writable, {}, 0, promoted - 2 * second);
        incident.host.isEmpty() && writable != nullptr)
        incident.host = writable->host;
    const JournalMark *cause = incident.host.isEmpty() ? nullptr : around.causeOn(incident.host);
    if (cause != nullptr)
        incident.cause = cause->kind;
    measure(around, cause, promoted, incident);
    if (incident.cause == MarkKind::Switchover)
        incident.kind = Incident::Kind::Switchover;
    else if (!incident.host.isEmpty() && incident.host == incident.newLeader)
        incident.kind = Incident::Kind::Outage;
    return incident;
}

} // namespace howdah
