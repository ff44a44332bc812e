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
    states_ = {};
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
    const auto canGo = [](const JournalEntry &old) { return old.kind != JournalEntry::Kind::Acknowledged; };
    if (const auto oldest = std::ranges::find_if(entries_, canGo);
        entries_.size() > keptEntries && oldest != entries_.end())
        entries_.erase(oldest);
    Q_EMIT changed();
}

void ClusterLog::compare(const ClusterStatus &now, const QDateTime &when)
{
    for (const JournalEntry &entry : states_.update(now, when))
        add(entry);
}

QDateTime ClusterLog::lastWatched() const
{
    QDateTime last;
    for (const JournalEntry &entry : entries_)
        last = entry.kind == JournalEntry::Kind::Watched ? std::max(last, entry.to) : last;
    return last;
}

} // namespace howdah::ui
