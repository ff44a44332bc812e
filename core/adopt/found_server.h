#pragma once

#include "core/base/result.h"
#include "core/project/project.h"

#include <QJsonArray>
#include <QJsonObject>

namespace howdah {

/// Who is connected at this moment.
struct FoundClient {
    QString role;
    QString database;
    QString address;
};

/// Of somebody else, which runs that server.
struct FoundPatroni {
    QString unit; ///< "" = there is none
    QString file;
    QString member;
    QJsonArray members;   ///< as patronictl lists them
    QJsonObject config;   ///< the dynamic one, without PostgreSQL's part
    QStringList roleKeys; ///< such as pg_hba_replica, in its file or in the dynamic configuration
};

/// A PostgreSQL that runs on a host, as core/plan/recipes/adoption/read_server.sh tells of it.
struct FoundServer {
    QString data;           ///< "" = none runs at that port
    QStringList otherPorts; ///< at which others do
    std::vector<Error> obstacles;

    QString identifier;          ///< "" = it could not be asked, and an obstacle says why; then the rest is empty
    QString programs;            ///< their directory
    bool liesByHome = false;     ///< on the mount of the home of postgres
    QString ownerAbove;          ///< of the directory above the data
    QStringList cronFiles;       ///< that speak of PostgreSQL
    QStringList pgbackrestFiles; ///< that name a data directory
    QStringList environment;     ///< names of the variables that were set for the server
    QString walDirectory;        ///< where pg_wal leads; "" = it is not a link
    FoundPatroni patroni;
    bool standby = false;
    bool streams = false;
    QMap<QString, QString> settings; ///< all but the hidden ones
    QStringList ownSettings;         ///< of those, which somebody has set
    QStringList hiddenSettings;      ///< set, too, and not read: they may hold a secret
    QStringList hba;                 ///< its rules, without comments
    std::vector<Database> databases;
    QStringList locales; ///< of all databases
    QStringList md5Roles;
    QStringList tablespaces; ///< their directories
    QStringList subscriptions;
    std::vector<LogicalSlot> logicalSlots;
    QMap<QString, QString> physicalSlots; ///< name → address of who reads it; "" = nobody does
    QStringList followers;                ///< addresses that stream its WAL
    std::vector<FoundClient> clients;
};

/// Error: Parse.
[[nodiscard]] Result<FoundServer> parseFoundServer(const QByteArray &output);

} // namespace howdah
