#pragma once

#include "core/base/result.h"
#include "core/project/project.h"
#include "core/remote/command.h"

#include <QJsonObject>

#include <vector>

namespace howdah {

/// What pg_stat_statements has added up of one query, since its figures were last reset.
struct KnownQuery {
    QString user;
    QString database;
    QString query; ///< its beginning, without passwords
    qint64 calls = 0;
    qint64 rows = 0;
    double milliseconds = 0; ///< of all calls
    double share = 0;        ///< of the time of all queries, 0 to 1
    QString id{};            ///< "DBID.USERID.QUERYID"
    qint64 callsBefore = 0;  ///< in a comparison: of the earlier period. The other figures are then of the later one
    double millisecondsBefore = 0;

    [[nodiscard]] double meanBefore() const
    {
        return callsBefore > 0 ? millisecondsBefore / static_cast<double>(callsBefore) : 0;
    }
    [[nodiscard]] double meanMilliseconds() const { return calls > 0 ? milliseconds / static_cast<double>(calls) : 0; }
};

struct TopQueries {
    std::vector<KnownQuery> queries; ///< which took most time first
    int known = 0;                   ///< to the server, without those of Howdah and the cluster's services
    qint64 comparedSeconds = 0;      ///< the length of each period; 0 = no comparison
};

/// One look: `limit` queries, through one of 20 databases at most, however many there are of both.
[[nodiscard]] Command topQueriesCommand(const Project &project, int limit = 50);
/// Errors: Blocked where there is no pg_stat_statements; Parse.
[[nodiscard]] Result<TopQueries> parseTopQueries(const QByteArray &output);
[[nodiscard]] QJsonObject toJson(const QString &member, const TopQueries &top);

} // namespace howdah
