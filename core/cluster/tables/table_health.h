#pragma once

#include "core/base/result.h"
#include "core/cluster/status/cluster_status.h"
#include "core/remote/transport.h"

#include <QDateTime>
#include <QHash>

#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace howdah {

/// A table with its TOAST table and indexes. The root of a partitioned table has the totals of its partitions.
struct TableStatistics {
    qint64 id = 0; ///< OID
    QString name;  ///< with its schema, quoted for SQL
    std::optional<qint64> partitions;
    qint64 bytes = 0;
    std::optional<qint64> growth; ///< bytes since TableHealth::growthSince
    std::optional<qint64> rows;   ///< an estimate; absent if PostgreSQL has none
    qint64 deadRows = 0;
    qint64 deadToastRows = 0;
    std::optional<qint64> threshold; ///< the dead rows at which autovacuum starts
    QDateTime vacuumed;              ///< invalid: not since the statistics were reset
    QDateTime analyzed;
    qint64 xidAge = 0;
    qint64 multixactAge = 0;
    bool isBehind = false;    ///< it or its TOAST table has far more dead rows than its threshold
    bool isAged = false;      ///< it is far beyond the age at which autovacuum freezes it
    bool isDisabled = false;  ///< autovacuum_enabled is off
    bool isUncounted = false; ///< its dead rows from before the last reset of the statistics are not counted
    bool isVacuuming = false;
    bool isTemporary = false;
};

struct IndexFinding {
    QString name;
    QString table;
    QString state; ///< "unused", "invalid", "building" (concurrently), or "incomplete" (a partitioned index)
    qint64 bytes = 0;
    std::vector<qint64> parts; ///< the OIDs of an unused index and of its partitions
};

/// Something that keeps vacuum from removing dead rows.
struct VacuumHolder {
    QString kind; ///< "session", "prepared", "standby", "slot" or "catalog-slot"
    QString name; ///< a PID, a transaction's identifier, or the name of a standby or slot
    QString user;
    QString database;
    std::optional<qint64> seconds;
    qint64 age = 0;          ///< transactions
    bool isInactive = false; ///< a slot without a consumer
    bool isLocal = false;    ///< it affects only its own database
};

struct DatabaseAge {
    QString name;
    bool isConnectable = false;
    bool isTemplate = false;
    qint64 xidAge = 0;
    qint64 multixactAge = 0;
};

struct TableCounts {
    qint64 tables = 0;
    qint64 behind = 0;
    qint64 aged = 0;
    qint64 disabled = 0;
    qint64 uncounted = 0;
    qint64 unscanned = 0; ///< indexes that the leader has not used
};

/// The statistics of one database, as the leader has them.
struct TableHealth {
    QString member;
    QString database;
    AlertLimits limits;
    bool hasOtherSite = false;

    bool isStandby = false; ///< the leader of a standby site
    bool autovacuum = true;
    qint64 freezeMaxAge = 0;
    qint64 multixactFreezeMaxAge = 0;
    std::vector<DatabaseAge> databases; ///< all of the server
    std::vector<VacuumHolder> holders;  ///< oldest first

    QDateTime read;   ///< by the server's clock
    QString identity; ///< of the cluster and the database, within which OIDs are comparable
    TableCounts counts;
    std::vector<TableStatistics> tables; ///< the 1,000 largest and those that need attention; largest first
    QHash<qint64, qint64> sizes;         ///< of all tables, by OID
    QDateTime growthSince;               ///< invalid: there is no earlier reading

    bool tracksCounts = true;
    QDateTime countedSince;            ///< the leader's statistics cover at least the time since then
    std::vector<IndexFinding> indexes; ///< none is "unused" unless knowsIndexUse()
    QStringList readMembers;           ///< whose index scans were counted
    QStringList unreadMembers;
    QDateTime scansSince; ///< the statistics of all of readMembers cover the time since then

    [[nodiscard]] bool knowsIndexUse() const { return unreadMembers.isEmpty() && !isStandby; }
};

struct TableReading {
    QStringList databases; ///< that can be chosen; empty if the leader did not answer
    QString database;
    Result<TableHealth> health;
};

using MemberConnection = std::function<Result<std::shared_ptr<Transport>>(const QString &member)>;

/// Reads the leader's statistics and every member's index scans. Without `database`, it reads the project's first. Each query has a time
/// limit, and locks no table. Growth is added by addGrowth().
[[nodiscard]] TableReading readTableHealth(const Project &project, const ClusterStatus &status, const QString &database,
                                           const MemberConnection &connect, const std::stop_token &stop);

// Each adds the result of one query. False: the output is not such a result.
[[nodiscard]] bool addVacuumOverview(TableHealth &health, const QByteArray &output);
[[nodiscard]] bool addTableStatistics(TableHealth &health, const QByteArray &output);
/// Removes the unused indexes that this member has scanned. If its scans are unknown, that is all of them.
void addIndexUse(TableHealth &health, const QString &member, const QByteArray &output);

} // namespace howdah
