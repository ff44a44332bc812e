#pragma once

#include "core/base/result.h"
#include "core/base/secret.h"
#include "core/project/project.h"

#include <QJsonObject>

namespace howdah {

/// Where `howdahctl` looks for the source's password before it asks.
inline constexpr QLatin1String sourcePasswordSecret{"migration/source-password"};

struct MigrationOrder {
    /// A trial is the check, which ends with a trial of the schema.
    enum class Action { Trial, Start, Cutover, Abort };

    Action action = Action::Trial;
    QString source{};  ///< a connection string or URI without a password; "" = that of the migration that has begun
    Secret password{}; ///< without a source, it replaces the one that the members have
    QStringList databases{}; ///< NAME or NAME=NEW-NAME; none = that of the connection string, or else all
    bool isOnline = false;
    int jobs = 4;
    bool replaces = false; ///< starts over, even if the copy could be continued
    bool comparesRows = true;
    bool writersStopped = false;
    bool withoutSource = false; ///< the source is gone, so nothing is removed from it
    QString owner{};            ///< of the databases in the cluster; "" = the project's, or else the source's
    QStringList accepted{};     ///< the IDs of differences
};

/// The request that core/programs/howdah/migrate/order.py reads, without its id and password. Reads the file of sslrootcert. Errors: Usage, Io.
[[nodiscard]] Result<QJsonObject> migrationRequest(const Project &project, const MigrationOrder &order);

} // namespace howdah
