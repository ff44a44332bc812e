#pragma once

#include "core/base/redactor.h"
#include "core/cluster/journal/journal_line.h"
#include "core/history/merged_log.h"
#include "core/remote/transport.h"

#include <mutex>

namespace howdah {

struct LogWish {
    QString host{};                          ///< "" = all
    QString unit{};                          ///< "" = all of the cluster
    QDateTime until{};                       ///< invalid = now, and what comes
    int lines = 2000;                        ///< of each host, back from then
    std::chrono::milliseconds retry{10'000}; ///< before a lost host is asked again
};

/// Reads the journals of a cluster's hosts, each in a thread of its own. One that was lost goes on at the line where it ended.
class LogWatch {
public:
    LogWatch(Project project, LogWish wish, Redactor redactor);

    /// Returns when all is read, which is never for what is followed, or when it is stopped.
    void run(const TransportFactory &connect, const QString &knownHostsFile, const std::stop_token &stop);

    struct News {
        std::vector<HostLine> lines;   ///< since the last time; without secrets and control characters
        QMap<QString, Error> troubles; ///< hosts whose lines are missing now
        QStringList awaited;           ///< hosts that have said nothing yet
    };
    [[nodiscard]] News take(); ///< any thread

private:
    struct Source {
        int place = 0;
        QStringList units;
        std::optional<QString> cursor{}; ///< absent until the past is read
        qint64 when = 0;                 ///< of its last line
    };

    void watch(Source &source, const HostAddress &address, const TransportFactory &connect,
               const std::stop_token &stop);
    [[nodiscard]] Result<> readPast(Source &source, Transport &transport, const std::stop_token &stop);
    [[nodiscard]] Result<> follow(Source &source, Transport &transport, const std::stop_token &stop);
    [[nodiscard]] HostLine lineOf(Source &source, const JournalLine &line) const;
    [[nodiscard]] const Host &hostOf(const Source &source) const;
    void tell(const Source &source, const Result<std::vector<HostLine>> &lines);

    const Project project_;
    const LogWish wish_;
    const Redactor redactor_;
    std::vector<Source> sources_;
    std::mutex mutex_;
    News news_;
};

} // namespace howdah
