#pragma once

#include "core/project/project.h"
#include "core/remote/command.h"

#include <QDateTime>
#include <QJsonArray>

#include <set>

namespace howdah {

/// One entry of a host's systemd journal that matters for an incident. Times are in milliseconds since the epoch, by the host's clock.
struct JournalMark {
    /// In the order of their names in journal_marks.cpp.
    enum class Kind {
        PowerLost,  ///< the host has booted without a shutdown; `other` is the last entry before that
        Rebooted,   ///< the same after a shutdown
        Booted,     ///< the journal of the boot before was not kept
        FencedDisk, ///< `other` is when the check began to fail
        FencedServer,
        DiskFull,
        DiskError,
        Switchover,
        PatroniStopped,
        Crashed,
        EtcdLost,
        PatroniKilled,
        Recovering, ///< PostgreSQL starts after a crash
        Shutdown,
        Elected,
        LastCommit, ///< a replica is promoted; `other` is the last commit that it has replayed
        Writable,
        RouteDown, ///< HAProxy's port for writes has no server
        RouteUp
    };
    qint64 when = 0;
    QString host;
    Kind kind = Kind::Booted;
    qint64 other = 0;

    bool operator==(const JournalMark &) const = default;
    bool operator<(const JournalMark &mark) const
    {
        return std::tie(when, host, kind) < std::tie(mark.when, mark.host, mark.kind);
    }
};

using JournalMarks = std::set<JournalMark>;

/// Reads the period from `since`. The minutes around the last changes of leader in Patroni's `history` come first, so that they are
/// found in a journal that is too large to read within the time limit.
[[nodiscard]] Command journalMarksCommand(const Project &project, const QJsonArray &history, const QDateTime &since,
                                          const QDateTime &now, std::chrono::seconds limit);

/// The output comes from a host, and is not trusted. Lines of another form are skipped.
[[nodiscard]] JournalMarks parseJournalMarks(const QString &host, const QByteArray &output);

} // namespace howdah
