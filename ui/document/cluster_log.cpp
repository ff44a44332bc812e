#include "ui/document/cluster_log.h"

#include "ui/document/hand_over.h"

#include <QCoreApplication>
#include <QPointer>
#include <QThreadPool>

#include <algorithm>

namespace howdah::ui {

namespace {

constexpr int keptDays = 31;
constexpr std::size_t keptEntries = 5000;

template <typename Work> void aside(Work work)
{
    QThreadPool::globalInstance()->start(Handed(std::move(work)));
}

} // namespace

void ClusterLog::open(const ClusterJournal &journal)
{
    journal_ = journal;
    entries_.clear();
    Q_EMIT changed();
    if (journal.file().isEmpty())
        return;
    aside([journal, self = QPointer<ClusterLog>(this)] {
        std::vector<JournalEntry> read = journal.read(QDateTime::currentDateTimeUtc().addDays(-keptDays));
        handOver(QCoreApplication::instance(), [self, journal, read = std::move(read)] {
            if (self.isNull() || self->journal_.file() != journal.file())
                return;
            // What was added meanwhile may have been read, too.
            std::vector<JournalEntry> all = read;
            for (const JournalEntry &entry : self->entries_) {
                if (std::find(all.begin(), all.end(), entry) == all.end())
                    all.push_back(entry);
            }
            self->entries_ = std::move(all);
            Q_EMIT self->changed();
        });
    });
}

void ClusterLog::add(const JournalEntry &entry)
{
    if (!journal_.file().isEmpty())
        aside([journal = journal_, entry] { (void)journal.append(entry); });
    addRecorded(entry);
}

void ClusterLog::addRecorded(const JournalEntry &entry)
{
    entries_.push_back(entry);
    if (entries_.size() > keptEntries)
        entries_.erase(entries_.begin());
    Q_EMIT changed();
}

void ClusterLog::compare(const ClusterStatus &before, const ClusterStatus &now, const QDateTime &when)
{
    const auto seen = [&](const QString &host, const QString &what) {
        add({JournalEntry::Kind::Seen, when, {}, host, what, {}});
    };
    if (before.leader != now.leader) {
        if (now.leader.isEmpty())
            seen({}, tr("no leader (was %1)").arg(before.leader));
        else if (!before.leader.isEmpty())
            seen({}, tr("%1 → %2").arg(before.leader, now.leader));
        else
            seen({}, tr("%1 is the leader").arg(now.leader));
    }
    for (const MemberStatus &member : now.members) {
        const auto old = std::find_if(before.members.begin(), before.members.end(),
                                      [&](const MemberStatus &other) { return other.name == member.name; });
        if (old != before.members.end() && old->state != member.state)
            seen(member.name, tr("%1: %2").arg(member.name, member.state));
    }
    if (before.paused != now.paused)
        seen({}, now.paused ? tr("paused") : tr("resumed"));
}

} // namespace howdah::ui
