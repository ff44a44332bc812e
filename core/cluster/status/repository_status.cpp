#include "core/cluster/status/repository_status.h"

#include "core/cluster/status/restore_points.h"
#include "core/facts/live/repository_access.h"

#include <algorithm>

namespace howdah {

namespace {

/// The stanza gets a new database with each major upgrade and each rollback.
void addStanzaContent(ClusterStatus &status, RepositoryStatus &repository, const QJsonObject &stanza)
{
    QMap<int, int> versions; // by the id of the database
    for (const QJsonValue database : stanza[QLatin1String("db")].toArray())
        versions.insert(database[QLatin1String("id")].toInt(), database[QLatin1String("version")].toString().toInt());
    for (const QJsonValue backup : stanza[QLatin1String("backup")].toArray()) {
        const int id = backup[QLatin1String("database")][QLatin1String("id")].toInt();
        std::vector<BackupStatus> &list =
            versions.contains(id) && id < versions.lastKey() ? status.earlierBackups : status.backups;
        const QJsonValue info = backup[QLatin1String("info")];
        list.push_back({backup[QLatin1String("label")].toString(), backup[QLatin1String("type")].toString(),
                        backup[QLatin1String("timestamp")][QLatin1String("stop")].toInteger(),
                        info[QLatin1String("size")].toInteger(),
                        info[QLatin1String("repository")][QLatin1String("delta")].toInteger(),
                        backup[QLatin1String("timestamp")][QLatin1String("start")].toInteger(),
                        backup[QLatin1String("archive")][QLatin1String("start")].toString(),
                        backup[QLatin1String("archive")][QLatin1String("stop")].toString(),
                        backup[QLatin1String("error")].toBool(),
                        backup[QLatin1String("lsn")][QLatin1String("stop")].toString()});
        list.back().replica = backup[u"annotation"][u"howdah-source"].toString().simplified().left(64);
        list.back().fallback = backup[u"annotation"][u"howdah-fallback"].toString().simplified().left(200);
        list.back().points = restorePointsIn(backup[u"annotation"].toObject());
        list.back().repository = repository.number;
        list.back().version = versions.value(id);
    }
    const QJsonArray archives = stanza[QLatin1String("archive")].toArray();
    if (!archives.isEmpty()) {
        repository.archivedFrom = archives.last()[QLatin1String("min")].toString();
        repository.archivedTo = archives.last()[QLatin1String("max")].toString();
    }
}

/// From the first member that can read the repository. A directory that is not shared may be empty on some members.
RepositoryStatus addRepository(ClusterStatus &status, const Project &project, const ClusterFacts &facts, int number)
{
    RepositoryStatus repository{number};
    const size_t before = status.backups.size();
    for (const Host *member : project.withRole(Role::Postgres)) {
        const auto host = facts.constFind(member->name);
        if (host == facts.constEnd() || status.backups.size() > before)
            continue;
        const QString fault = repositoryFaultOn(*host, status.cluster, number);
        const std::optional<QJsonArray> &info = host->backupInfoOf(number);
        if (!info || !fault.isEmpty()) {
            // pgBackRest's own message says more than a timeout.
            if (!repository.read && (info || repository.fault.isEmpty()))
                repository.fault = fault;
            continue;
        }
        repository.read = true;
        repository.fault.clear();
        for (const QJsonValue stanza : *info) {
            if (stanza[QLatin1String("name")].toString() == status.cluster)
                addStanzaContent(status, repository, stanza.toObject());
        }
    }
    return repository;
}

} // namespace

void addRepositoryStatus(ClusterStatus &status, const Project &project, const ClusterFacts &facts)
{
    const RepositoryStatus first = addRepository(status, project, facts, 1);
    status.repositoryRead = first.read;
    status.repositoryFault = first.fault;
    status.archivedFrom = first.archivedFrom;
    status.archivedTo = first.archivedTo;
    if (project.backup.second.type == RepositoryType::None)
        return;
    status.secondRepository = addRepository(status, project, facts, 2);
    std::stable_sort(status.backups.begin(), status.backups.end(),
                     [](const BackupStatus &a, const BackupStatus &b) { return a.stopped < b.stopped; });
}

} // namespace howdah
