#include "core/cluster/journal/problem_log.h"

#include "core/cluster/alerts/alert_table.h"

#include <QCoreApplication>

#include <algorithm>

namespace howdah {

namespace {

/// Longer than two polls of every host.
constexpr qint64 confirmationSeconds = 12;

bool isReportable(const Alert &alert)
{
    return alert.level == AlertLevel::Problem && !isMuted(alert);
}

} // namespace

ProblemLog::Changes ProblemLog::update(const std::vector<Alert> &alerts, const ClusterFacts &facts,
                                       const QDateTime &now)
{
    Changes changes;
    std::erase_if(problems_, [&](const Problem &problem) {
        const auto current =
            std::ranges::find_if(alerts, [&](const Alert &alert) { return isSame(alert, problem.alert); });
        if (!problem.entry)
            return current == alerts.end() || !isReportable(*current);
        if (current != alerts.end()
            || !(problem.alert.host.isEmpty() ? !facts.isEmpty() : facts.contains(problem.alert.host)))
            return false;
        changes.entries.push_back({JournalEntry::Kind::Seen, problem.entry->from, now, problem.entry->host,
                                   problem.entry->what, QCoreApplication::translate("howdah::Events", "resolved")});
        return true;
    });
    for (const Alert &alert : alerts) {
        if (!isReportable(alert))
            continue;
        const auto known =
            std::ranges::find_if(problems_, [&](const Problem &problem) { return isSame(alert, problem.alert); });
        if (known == problems_.end()) {
            problems_.push_back({alert, now, {}, !hasStarted_});
        } else if (!known->entry && !known->isOld && known->firstSeen.secsTo(now) >= confirmationSeconds) {
            known->entry = JournalEntry{JournalEntry::Kind::Raised, known->firstSeen, {}, alert.host, alert.what, {}};
            changes.entries.push_back(*known->entry);
            changes.confirmed.push_back(alert);
        }
    }
    hasStarted_ = true;
    return changes;
}

bool resolves(const JournalEntry &end, const JournalEntry &raised)
{
    return end.kind == JournalEntry::Kind::Seen && raised.kind == JournalEntry::Kind::Raised && end.to.isValid()
           && std::tie(end.from, end.host, end.what) == std::tie(raised.from, raised.host, raised.what);
}

} // namespace howdah
