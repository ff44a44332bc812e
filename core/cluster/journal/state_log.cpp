#include "core/cluster/journal/state_log.h"

#include <QCoreApplication>

#include <utility>

namespace howdah {

namespace {

struct StateWords {
    Q_DECLARE_TR_FUNCTIONS(howdah::Events)
};

QString leaderChangeText(const QString &before, const QString &now)
{
    if (now.isEmpty())
        return StateWords::tr("no leader (was %1)").arg(before);
    return before.isEmpty() ? StateWords::tr("%1 is the leader").arg(now) : StateWords::tr("%1 → %2").arg(before, now);
}

} // namespace

std::vector<JournalEntry> StateLog::update(const ClusterStatus &status, const QDateTime &when)
{
    std::vector<JournalEntry> entries;
    const auto seen = [&](const QString &host, const QString &what) {
        entries.push_back({JournalEntry::Kind::Seen, when, {}, host, what, {}});
    };
    if (!status.isLeaderUnknown()) {
        if (const QString before = std::exchange(leader_, status.leader).value_or(status.leader);
            before != status.leader)
            seen({}, leaderChangeText(before, status.leader));
    }
    for (const MemberStatus &member : status.members) {
        if (status.isListUnread && status.unreachable.contains(member.name))
            continue;
        if (states_.value(member.name, member.state) != member.state)
            seen(member.name, StateWords::tr("%1: %2").arg(member.name, member.state));
        states_.insert(member.name, member.state);
    }
    const bool isPauseKnown = std::ranges::any_of(status.members, &MemberStatus::patroniAnswers);
    if (isPauseKnown && std::exchange(paused_, status.paused).value_or(status.paused) != status.paused)
        seen({}, status.paused ? StateWords::tr("paused") : StateWords::tr("resumed"));
    return entries;
}

} // namespace howdah
