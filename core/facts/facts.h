#pragma once

#include "core/base/secret.h"
#include "core/facts/host/firewall_facts.h"
#include "core/facts/host/host_load.h"
#include "core/facts/host/network_facts.h"
#include "core/facts/live/live_facts.h"
#include "core/facts/live/operation_facts.h"
#include "core/facts/member/member_facts.h"
#include "core/facts/observed.h"
#include "core/facts/postgres/packaged_cluster.h"
#include "core/facts/postgres/recovery_facts.h"
#include "core/facts/postgres/role_rights.h"
#include "core/facts/postgres/setting_facts.h"

#include <QByteArray>
#include <QJsonArray>
#include <QJsonObject>
#include <QMap>
#include <QString>
#include <QStringList>

#include <chrono>
#include <optional>
#include <vector>

namespace howdah {

/// What one host IS, as one script found it. Plain values; nothing here knows the project.

struct OsFacts {
    QString id;        ///< os-release ID: "debian"
    QString idLike;    ///< os-release ID_LIKE
    QString versionId; ///< "13"
    QString codename;  ///< "trixie"
    QString prettyName;
    QString architecture; ///< dpkg's or rpm's word: "amd64"
};

struct BlockDevice {
    QString path; ///< "/dev/sdb"
    QString type; ///< lsblk TYPE: disk, part, loop, lvm, raid1…
    /// What a WipePermission names: the by-id link without its directory, else "serial:…", else "path:/dev/…".
    QString stableId;
    QStringList links; ///< all of its other names: under /dev/disk/, /dev/mapper/, /dev/VG/
    qint64 size = 0;   ///< bytes
    QString model;
    QString serial;
    bool readOnly = false;
    /// What a low-level probe finds, or else udev: "xfs", "LVM2_member", "dos" (a partition table); "" = blank.
    /// "unreadable" when the device could not be read: it may carry anything, so it is not blank.
    QString signature;
    QString uuid; ///< of the filesystem, else of the partition table
    QString label;
    QStringList inside;      ///< a line each of what its filesystem holds; looked at only where it may be wiped
    QStringList mountPoints; ///< "[SWAP]" when it is swapped to
    QStringList children;    ///< paths of partitions, LVs… on it
    [[nodiscard]] bool isBlank() const { return signature.isEmpty() && children.isEmpty() && mountPoints.isEmpty(); }
    /// A local disk of a cloud instance, which is erased when the instance stops.
    [[nodiscard]] bool isInstanceStorage() const;
};

struct Mount {
    QString source; ///< "/dev/sdb"
    QString target; ///< "/data1"
    QString type;   ///< "xfs"
    QString options;
    qint64 size = 0;      ///< bytes
    qint64 available = 0; ///< bytes
    qint64 inodes = 0;    ///< for as many files there is room; 0 = without limit, or not told
    qint64 freeInodes = 0;
    qint64 extent = 0;      ///< the bytes of its device that it covers; 0 = unknown, as with FactRequest::live
    bool needsFstab = true; ///< false if a mount unit or a container's manager mounts it at boot
};

enum class FileKind { Absent, File, Directory, Link, Other };

struct FileFact {
    FileKind kind = FileKind::Absent;
    QString owner;
    QString group;
    int mode = 0;      ///< permission bits, 07777
    qint64 size = 0;   ///< bytes
    bool empty = true; ///< a directory without entries, a file without bytes
    std::optional<Secret>
        content; ///< of regular files that were asked for with their content (≤ 1 MiB); may hold secrets
    QString linkTarget;
    QString
        problem; ///< why it could not be looked at ("Permission denied"); the kind is then Other: something may be there
};

struct UnitFact {
    QString load = QStringLiteral("not-found");  ///< LoadState
    QString active = QStringLiteral("inactive"); ///< ActiveState
    QString sub;                                 ///< SubState
    QString enabled;                             ///< UnitFileState: enabled, disabled, masked, static, ""
    QString fragment;                            ///< FragmentPath
    bool needsReload = false;                    ///< NeedDaemonReload
    qint64 activeSince = 0;                      ///< seconds since the epoch; 0 = never
    qint64 nextElapse = 0;                       ///< of a timer, likewise
};

struct Listener {
    QString address; ///< "0.0.0.0", "127.0.0.1", "::", "*"
    int port = 0;
    QString process; ///< "postgres"; "" when not known
    int pid = 0;     ///< 0 when not known
    /// Only for PostgreSQL's port: where it runs; a data directory by the name that it was asked for, if it is one of these.
    QString directory{};
    QString unit{}; ///< "postgresql@17-main.service"; "" = none, or not known
    /// Its program or one of its libraries, of which a package has brought another since it started; "" = none.
    QString replaced{};
};

/// A part of a data directory that is stored outside it.
struct DataLink {
    QString name;             ///< relative to the data directory: "pg_wal", "pg_tblspc/16385"
    QString target;           ///< as the link has it
    QString resolved{};       ///< without symbolic links
    bool present = false;     ///< the target is a directory that is not empty
    bool isOfPostgres = true; ///< who owns the target
    [[nodiscard]] bool isWal() const { return name == QLatin1String("pg_wal"); }
};

/// pg_controldata of one data directory.
struct ControlData {
    QString systemIdentifier;
    QString state;        ///< "in production", "shut down", …
    int majorVersion = 0; ///< from PG_VERSION; the one field that is known when pg_controldata is not installed
    QString timeline;
    QString checkpointLocation;
    QString checkpointTime;    ///< UTC, as C's locale writes it: "Sun Nov 22 23:18:46 2026"
    QString minRecoveryEnd{};  ///< how far a standby must replay at least; "0/0" = it is none
    QString minRecoveryLine{}; ///< the timeline of that
    std::vector<DataLink> links{};
    /// The directories in which its unarchived WAL waits; absent if a disk could not be read. Not with FactRequest::live.
    std::optional<QStringList> walBacklogs = QStringList();
};

/// A data directory, its pg_wal or one of its tablespaces, as a restore has to copy it.
struct DataPart {
    QString link; ///< as DataLink::name; "" = the data directory without the other parts
    QString path;
    qint64 size = -1; ///< bytes; -1 = not known
    bool hasReflinks = false;
    QString obstacle{}; ///< why it cannot be renamed: a word of part_obstacle in data_layout.sh
};

struct DatabaseFact {
    QString name;
    QString owner;
    /// The installed ones; unread unless FactRequest::databases includes this database.
    Observed<QStringList> extensions = Observed<QStringList>::unread();
    QStringList outdated{}; ///< of those, which the host has in a newer version; asked for with `candidates`
    qint64 id = 0;
};

struct LogicalSlotFact {
    QString name;
    QString database;
    QString plugin;
};

/// What a local PostgreSQL answered over its socket; absent when none runs.
struct PostgresFacts {
    bool inRecovery = false;
    QStringList roles;                   ///< without the built-in pg_… ones
    std::vector<DatabaseFact> databases; ///< without templates
    QString archivedWal;                 ///< pg_stat_archiver.last_archived_wal
    QString failedWal;                   ///< last_failed_wal when newer than archivedWal
    /// Role → what opensRole() compares with, of those asked for that have a password.
    QMap<QString, Secret> passwords{};
    QStringList lostSlots{};              ///< invalidated physical replication slots
    QMap<QString, QString> tablespaces{}; ///< name → location, without the built-in ones
    QStringList publicTablespaces{};      ///< those in which every role may create objects
    QString poolerFunction{};             ///< the body of the function that PgBouncer calls; "" = not usable
    QString accessRecord{};               ///< JSON: the users and privileges that Howdah has set; "" = none
    QMap<QString, qint64> roleIds{};      ///< only with a record
    RoleRights rights{};
    QStringList impairedRoles{};                 ///< Patroni's, if they lack an attribute, a privilege or a setting
    QStringList disabledSessions{};              ///< roles that have a session although they cannot log in
    std::vector<LogicalSlotFact> logicalSlots{}; ///< without the temporary ones
};

struct HostFacts {
    QString host; ///< the project's name

    OsFacts os;
    QString hostname;
    QString machineId;
    QString bootId;
    bool container = false;
    int cores = 0;
    qint64 memory = 0;              ///< bytes
    qint64 clock = 0;               ///< the host's clock when asked, milliseconds since the epoch
    qint64 clockSkew = 0;           ///< milliseconds, host minus ours, ± half the round trip
    std::optional<HostLoad> load{}; ///< of a member, with FactRequest::live
    bool timeSynchronized = false;
    QString timeService; ///< active one: "chrony.service"; "" = none
    bool rebootRequired = false;
    QString packageManager;          ///< "apt", "dnf"; "" = none known
    bool packageManagerBusy = false; ///< another process holds its lock
    QString packageManagerHolder;    ///< that process: "unattended-upgr (process 812)"
    QStringList addresses;           ///< of the host's interfaces, without loopback
    QMap<QString, QString>
        firstOfSubnet;               ///< by a further IPv4 address of a subnet: the one from which connections come
    QStringList subnets{};           ///< of `addresses`, in CIDR notation
    QStringList locales;             ///< as `locale -a` writes them: "de_DE.utf8"
    QString libc{};                  ///< "glibc 2.36"
    bool selinux = false;            ///< it is there, enforcing or not
    bool haproxyIsConfined = false;  ///< SELinux lets HAProxy use only the ports that it knows
    bool allowsNonlocalBind = false; ///< a process can listen on an address that the host does not have
    QStringList untouched{};         ///< configuration that is as its package brought it, where rpm knows

    QMap<QString, QString> installed;  ///< package → version, of those asked for (and any server or extension)
    QStringList held{};                ///< of those, which are to stay at their version
    QMap<QString, QString> candidates; ///< package → version offered, of those asked for; absent = not offered
    bool hasAllPackageLists = false;   ///< apt has downloaded the list of every source; known with `candidates`
    QMap<QString, qint64> carried{};   ///< file below /var/lib/howdah/packages → bytes
    int upgradable = 0;                ///< packages that a full upgrade would change; counted only when asked for
    std::vector<BlockDevice> devices;
    std::vector<Mount> mounts;
    QMap<QString, FileFact> files;                 ///< every path asked for
    QMap<QString, UnitFact> units;                 ///< every unit asked for
    QMap<QString, QString> users;                  ///< user → home, of those asked for that exist
    std::vector<Listener> listeners;               ///< TCP
    std::vector<FirewallFact> firewalls;           ///< active ones; known only when asked for
    std::vector<PackagedCluster> packagedClusters; ///< of Debian's postgresql-common; with postgresPort
    QMap<QString, ControlData> control; ///< data directory → control data, of those asked for that hold a cluster

    NetworkFacts network{};

    QStringList oldCopies{}; ///< of the data, beside them: what a restore or a new copy has left for people

    std::optional<QJsonObject> patroni;        ///< GET /patroni of the local REST API
    std::optional<QJsonObject> patroniCluster; ///< GET /cluster
    QString patroniFailure{};                  ///< why the HTTPS API of a foreign Patroni gave no answer
    std::optional<QJsonObject> patroniConfig;  ///< GET /config
    std::optional<QJsonObject> etcdHealth;     ///< {"health":"true"} of the local client port
    /// Members of `etcdctl member list -w json`. IDs are strings of decimal digits: they do not fit into JSON's doubles.
    std::optional<QJsonArray> etcdMembers;
    /// The same goes for system-id in here.
    std::optional<QJsonArray>
        backupInfo; ///< `pgbackrest info --output=json` of the stanza; absent when not configured or not reachable
    QString backupFault{};               ///< why it is absent although it was asked for
    std::optional<HealthFacts> health{}; ///< only from a primary, with FactRequest::health
    Observed<PostgresFacts> postgres;
    /// GET /history: [[timeline, LSN, reason, time, new leader], …]; LSNs that do not fit into JSON's doubles are strings.
    std::optional<QJsonArray> patroniHistory;
    std::optional<EtcdFact> etcd;
    std::optional<LivePostgres> live;
    std::optional<ServerSettings> settings;        ///< absent: nobody could see what is in force
    std::optional<MemberFacts> member{};           ///< requested with `settings`
    std::optional<LoginFault> loginFault;          ///< why `live` is missing although it was asked for
    std::optional<std::vector<ProxyFact>> proxies; ///< HAProxy's statistics
    QMap<int, PoolerFact> poolers{};               ///< by port; of those in FactRequest::poolers that answered
    QMap<QString, QString> unitFaults{};           ///< unit → why it would not start; of FactRequest::checkedUnits
    QStringList closedServers{};                   ///< in HAProxy's file, those that take no connection from here
    QMap<QString, QString> lastWords{}; ///< unit → what its log says last of a failure; of those that do not listen
    bool isRewinding = false; ///< pg_rewind, or the crash recovery before it, is running in the data directory
    // Of a FactRequest::recovery alone. Where a data directory is not there, `control` and `wal` have what a restore has renamed it to.
    QMap<QString, WalFact> wal; ///< by data directory
    QStringList recovering;     ///< data directories with restored data that were not opened yet
    std::optional<EtcdStoreFact> etcdStore;
    std::optional<PatroniKeys> patroniKeys; ///< of a request with a scope, where etcd has a quorum
    /// As backupInfo and backupFault, for repository 2. Those two then describe only repository 1.
    std::optional<QJsonArray> secondBackupInfo{};
    QString secondBackupFault{};
    std::vector<DataPart> dataParts{}; ///< with FactRequest::sizes
    /// Path → bytes, of the data directories and parts that a restore has left unfinished. The size is 0 without FactRequest::sizes.
    QMap<QString, qint64> partialCopies{};
    OperationFacts operations{};   ///< with FactRequest::lockDirectory and stateDirectory
    std::vector<LinkFact> links{}; ///< with FactRequest::links
    bool isProxySilent = false;    ///< HAProxy has a statistics socket, and does not answer on it
    QStringList securityUpdates{}; ///< the packages of FactRequest::watchedPackages that have one pending
    /// Path → bytes, two levels deep, on the data disks that are filling. With FactRequest::sizes.
    QMap<QString, qint64> largestPaths{};
    QMap<QString, qint64> directorySizes{}; ///< bytes, of FactRequest::measured; one that takes too long is missing

    [[nodiscard]] const std::optional<QJsonArray> &backupInfoOf(int repository) const
    {
        return repository == 2 ? secondBackupInfo : backupInfo;
    }
    [[nodiscard]] const QString &backupFaultOf(int repository) const
    {
        return repository == 2 ? secondBackupFault : backupFault;
    }
    [[nodiscard]] const FileFact &file(const QString &path) const; ///< an absent one when it was not asked for
    [[nodiscard]] UnitFact unit(const QString &name) const;
    [[nodiscard]] const BlockDevice *device(const QString &anyName) const; ///< by path, link or stable id
    [[nodiscard]] const Mount *mountAt(const QString &target) const;       ///< exactly there
    [[nodiscard]] bool isListening(int port) const;
    [[nodiscard]] bool hasQuorum() const; ///< its etcd says that it serves with one
    /// "NOSPACE", "CORRUPT": what its etcd knows of, of whichever voter. While there is one, nothing can be written.
    [[nodiscard]] QStringList etcdAlarms() const;
};

using ClusterFacts = QMap<QString, HostFacts>; ///< by the project's host name

/// As value(), without a copy.
[[nodiscard]] const HostFacts &hostIn(const ClusterFacts &facts, const QString &host);

/// What the script shall look at on one host; made from the project by plan/. Paths are absolute; others are not looked at.
struct FactRequest {
    QStringList packages;    ///< installed version
    bool candidates = false; ///< also what the sources offer (slower; preflight)
    bool upgrades = false;   ///< also count what a full upgrade would change (slower)
    QStringList files;       ///< metadata and content; a link is not followed
    QStringList directories; ///< metadata only; also for files without content
    QStringList units;       ///< no templates (patroni@.service)
    QStringList users;
    QStringList dataDirectories; ///< control data
    QString binDir;              ///< of PostgreSQL, for pg_controldata; may be absent on the host
    int restPort = 0;            ///< Patroni's; 0 = do not ask
    int etcdClientPort = 0;      ///< 0 = do not ask
    int postgresPort = 0;        ///< 0 = do not ask; over the local socket as the OS user postgres
    QStringList passwordsOf{};   ///< roles; with postgresPort
    QString stanza;              ///< "" = do not ask pgBackRest
    QString formerPath;          ///< list the backups under this path instead
    QString formerCipher;        ///< with the settings in this directory, if it exists
    QString repositoryTime;      ///< and as they were at this time
    QString
        tlsDirectory; ///< where it holds ca.pem, Patroni and etcd are asked over TLS (project/tls_names.h); "" = never, "/…/*" = any below
    /// What the services do at this moment, instead of what is set up in them: of etcd its own state instead of the list of members, of
    /// PostgreSQL its activity instead of roles and databases. Packages and disks are left out.
    bool live = false;
    /// Patroni's state and its list of members, and nothing else: the quickest answer to who leads.
    bool onlyPatroni = false;
    bool history = false;  ///< also Patroni's history; with restPort
    bool proxies = false;  ///< also HAProxy's statistics
    bool settings = false; ///< also what is in force in the server; with postgresPort
    QString firewall{};    ///< the mark of own rules, "howdah_prod": also active firewalls; "" = do not ask
    /// Also NetworkFacts for this virtual IP address; "" = do not ask. With `live`, only the addresses of the interfaces.
    QString virtualIp{};
    int virtualRouterId = 0;    ///< with `virtualIp`
    QString virtualIpCluster{}; ///< with `virtualIp`: whose keepalived manages it
    /// With `live`: also the checks that connect to every database and list the repository.
    bool health = false;
    /// Also what a cluster that is down has left: the end of the WAL, etcd's data.
    bool recovery = false;
    QString scope{};             ///< Patroni's: also its keys in etcd; with etcdClientPort, "" = do not ask
    QString etcdDataDirectory{}; ///< with `recovery`; "" = none
    bool timeSync = true;        ///< whether the clock is synchronized: the host may have to start a service to tell
    bool sizes = false;          ///< also measure the data directories (slower; restore)
    QStringList measured{};      ///< the directories of repositories, whose size is wanted
    QString proxyCluster{};      ///< with `proxies`: whose instance of HAProxy; "" = the package's
    /// With `live`: port → socket directory of each PgBouncer to query.
    QMap<int, QString> poolers{};
    /// If these units listen on another port than restPort and etcdClientPort, that port is queried instead.
    QString patroniUnit{};
    QString etcdUnit{};
    QStringList checkedUnits{}; ///< also whether these would start again
    /// The databases whose extensions are read; absent = all. With a list, MemberFacts also skips the databases if there are many.
    std::optional<QStringList> databases{};
    QString lockDirectory{};       ///< also the runs that hold a lock in it; "" = do not ask
    QString stateDirectory{};      ///< also the unfinished deployment and upgrade that it records; "" = do not ask
    QStringList links{};           ///< "HOST SERVICE PORT ADDRESS" of each service of another host to connect to
    bool foreign = false;          ///< another tool may have configured Patroni and PostgreSQL
    QStringList watchedPackages{}; ///< names or patterns: also their pending security updates
    bool operator==(const FactRequest &) const = default;
};

} // namespace howdah
