#pragma once

#include "core/project/access/database_user.h"
#include "core/project/monitoring/alert_limits.h"

#include <QMap>
#include <QString>
#include <QStringList>

#include <array>
#include <chrono>
#include <optional>
#include <set>
#include <vector>

namespace howdah {

/// What the DBA wants: the whole content of a project file, as plain values. Their initializers are the only defaults.
/// No secrets in here, ever: they live in a SecretStore under the project's id (see required_secrets.h).

enum class Role { Postgres, Etcd, Haproxy, Backup };
inline constexpr std::array allRoles{Role::Postgres, Role::Etcd, Role::Haproxy, Role::Backup};

struct SshAccess {
    QString user;     ///< "" = as ~/.ssh/config says
    int port = 0;     ///< 0 = as ~/.ssh/config says, else 22
    QString key;      ///< private key file; "" = agent and defaults
    QString jumpHost; ///< `[user@]host[:port]`, "" = none
    bool operator==(const SshAccess &) const = default;
};

/// How Patroni treats a member, where that is not as the others.
struct MemberTags {
    bool noFailover = false;    ///< never leads
    int failoverPriority = 1;   ///< of replicas that are equally far the highest leads; Patroni 3.2 and later
    bool noSync = false;        ///< no commit waits for it
    bool noLoadBalance = false; ///< gets no readers
    bool cloneFrom = false;     ///< new replicas copy it, and spare the leader
    bool operator==(const MemberTags &) const = default;
};

struct Host {
    QString name;           ///< unique; Patroni's member name and etcd's member name
    QString address;        ///< where SSH connects to (an alias of ~/.ssh/config is fine)
    QString clusterAddress; ///< what the members use among themselves; "" = same as address (EC2: the private one)
    std::set<Role> roles;
    SshAccess ssh;                  ///< what differs from Project::ssh
    QMap<QString, QString> devices; ///< mount point → block device on this host, best by its /dev/disk/by-id name
    MemberTags tags;                ///< of one with the role postgres
    /// The data directory of a PostgreSQL that was there before, and becomes this member's. Once it has, this does nothing. "" = none.
    QString adopt{};
    bool operator==(const Host &) const = default;

    [[nodiscard]] bool has(Role role) const { return roles.contains(role); }
    [[nodiscard]] const QString &memberAddress() const { return clusterAddress.isEmpty() ? address : clusterAddress; }
};

struct OsSettings {
    bool upgrade = false;     ///< full upgrade of the OS before anything else
    bool allowReboot = false; ///< only when the upgrade asks for one
    bool timeSync = true;     ///< install and enable a time service where none runs
    bool operator==(const OsSettings &) const = default;
};

enum class DiskMode { None, OwnershipOnly, FormatAndMount };
enum class Filesystem { Xfs, Ext4 };

struct WipePermission {
    QString host;
    QString deviceId; ///< the device's stable id, exactly as the facts show it (a /dev/disk/by-id name, serial or WWN)
    bool operator==(const WipePermission &) const = default;
};

struct DiskSettings {
    DiskMode mode = DiskMode::None;
    Filesystem filesystem = Filesystem::Xfs;
    QStringList mountPoints; ///< the same on every PostgreSQL host; the device of each is in Host::devices
    std::vector<WipePermission> allowWipe; ///< devices that may be formatted although they carry a signature
    [[nodiscard]] bool mayWipe(const QString &host, const QString &deviceId) const;
    bool operator==(const DiskSettings &) const = default;
};

enum class PackageSource { Distribution, Pgdg, Custom };

struct CustomRepository {
    QString definition; ///< the text of the repository file (deb822 .sources or .repo), as it lands on the hosts
    QString keyFile;    ///< local file with the signing key; "" = already trusted by the hosts
    QMap<QString, QString> packageNames; ///< our component ("postgresql", "patroni", …) → the vendor's package name
    QString binDir;                      ///< where that build keeps `postgres`; "" = as the distribution
    QString user;                        ///< who logs in there; "" = nobody
    bool operator==(const CustomRepository &) const = default;
};

/// A package repository beside the project's source.
struct AdditionalRepository {
    QString name;                        ///< a part of the names of its files
    QString definition{};                ///< as CustomRepository::definition
    QString key{};                       ///< its public signing key, ASCII-armored; "" = the definition names one
    QMap<QString, QString> extensions{}; ///< extension → package, in which $version is PostgreSQL's major version
    bool operator==(const AdditionalRepository &) const = default;
};

struct PackageSettings {
    PackageSource source = PackageSource::Distribution;
    CustomRepository repository;
    QString proxy;  ///< "http://proxy:3128", by which the hosts reach the sources that the project adds; "" = straight
    QString folder; ///< local, with packages for hosts that reach no source at all; "" = they do
    QStringList extra; ///< further packages for every host
    std::vector<AdditionalRepository> additional{};
    bool operator==(const PackageSettings &) const = default;
};

struct Database {
    QString name;
    QString owner;          ///< "" = a role with the name of the database; see ownerOf()
    QStringList extensions; ///< by name as CREATE EXTENSION takes it; "postgis" stands for a set (postgis.h)
    bool operator==(const Database &) const = default;
};

/// A logical replication slot that goes along when another member leads.
struct LogicalSlot {
    QString name;
    QString database;
    QString plugin = QStringLiteral("pgoutput"); ///< of the output
    bool operator==(const LogicalSlot &) const = default;
};

/// A server of somebody else that has the cluster's port, and makes way for it.
struct ServerToStop {
    QString host;
    QString cluster; ///< as pg_lsclusters names it: "17/main"
    bool operator==(const ServerToStop &) const = default;
};

struct Tablespace {
    QString name;
    QString parent; ///< absolute; the files are in <parent>/tablespace_<cluster>_<name>
    bool operator==(const Tablespace &) const = default;
};

enum class SynchronousMode { Off, On, Strict };
/// Automatic: if every member's Patroni supports it.
enum class QuorumCommit { Automatic, Off, On };

/// Where PostgreSQL waits for clients.
enum class Listen {
    Cluster, ///< at the address that the other hosts use
    All      ///< at every address that a host has, also at one that moves among them
};

struct PostgresSettings {
    int version = 0;      ///< major; 0 = what the package source offers
    int pgdgVersion = 18; ///< what PGDG is asked for if `version` is 0; 0 = the version that the platform table names
    int port = 5432;
    QString
        dataParent; ///< absolute; data in <dataParent>/data_<cluster>. "" = home of postgres as the OS family has it
    QStringList extensions; ///< whose packages are installed: "postgis", "timescaledb", any further by name
    std::vector<Database> databases;
    std::vector<LogicalSlot> logicalSlots;
    QMap<QString, QString> parameters; ///< overrides of the computed ones
    QStringList unmanagedParameters;   ///< a deployment does not remove these from the cluster
    QStringList clientNetworks;        ///< CIDR; who may connect besides the members
    QStringList hba;                   ///< lines of pg_hba.conf, asked before Howdah's own for clients (hba_line.h)
    Listen listen = Listen::Cluster;
    bool dataChecksums = true;
    QString locale = QStringLiteral("C.UTF-8");
    QString firstLeader; ///< name of the host that is bootstrapped first; "" = first PostgreSQL host that may lead
    std::vector<ServerToStop> stopOtherServers; ///< that run and hold data; others are stopped without being named
    QStringList postgisExclude{};               ///< extensions of the PostGIS set that are not created
    /// The data comes from an adopted server, even if no host has Host::adopt any more (see isAdopted() in take_over.h).
    bool adopted = false;
    QString walParent{};  ///< absolute; pg_wal links to <walParent>/wal_<cluster>. "" = in the data directory
    QString tempParent{}; ///< absolute; holds the tablespace for temporary files. "" = in the data directory
    std::vector<Tablespace> tablespaces{};
    std::vector<DatabaseUser> users{};
    bool privateDatabases = true; ///< PUBLIC cannot connect to the project's databases
    LdapSettings ldap{};
    QString
        tablespaceCluster{}; ///< the name in the tablespaces' directories, which two sites share; "" = this cluster's
    bool hugePages = false;  ///< the kernel provides huge pages for the shared memory of each member
    bool statementStatistics = true; ///< pg_stat_statements is preloaded, and created in the database postgres
    bool superuserClients = false;   ///< the client networks and the load balancers admit the superuser too
    [[nodiscard]] bool mayStop(const QString &host, const QString &cluster) const;
    bool operator==(const PostgresSettings &) const = default;
};

enum class WatchdogMode {
    Off,
    Automatic, ///< where the host has a device
    Softdog,   ///< the kernel's own where it has none; goes without if that cannot be loaded
    Required   ///< as Softdog, and who has none never leads
};

/// Where things lie of a cluster that somebody else made. It is watched and steered there, and neither deployed to nor recovered.
struct ForeignPatroni {
    QString unit; ///< "patroni.service"; "" = the cluster is Howdah's
    QString dataDirectory;
    QString restUser = QStringLiteral("patroni");
    bool operator==(const ForeignPatroni &) const = default;
};

/// Unmanaged: a deployment leaves the running cluster's value as it is.
enum class FailsafeMode { Unmanaged, Off, On };

/// effectivePatroni() gives the values that a deployment configures.
struct PatroniSettings {
    int restPort = 8008;
    int ttl = 30;                          ///< seconds; ≥ 20
    int loopWait = 5;                      ///< seconds; loopWait + 2·retryTimeout ≤ ttl
    int retryTimeout = 10;                 ///< seconds
    qint64 maximumLagOnFailover = 1048576; ///< bytes
    SynchronousMode synchronousMode = SynchronousMode::On;
    WatchdogMode watchdog = WatchdogMode::Automatic; ///< restarts the host of a leader whose Patroni hangs
    ForeignPatroni foreign{};
    /// Seconds that a crashed leader may take to restart before a failover. Absent: unmanaged; Patroni's default is 300.
    std::optional<int> primaryStartTimeout = 25;
    FailsafeMode failsafeMode = FailsafeMode::On;
    QuorumCommit quorumCommit = QuorumCommit::Automatic; ///< with synchronousMode: any replicas may confirm a commit
    std::optional<int>
        synchronousNodeCount{}; ///< replicas that confirm a commit. Absent: unmanaged; Patroni's default is 1
    bool selfFencing = true;    ///< the member check fences a leader that hangs
    /// The failover preset "auto". It has no effect once a value of that preset is changed.
    bool hasAutomaticTiming = true;
    bool operator==(const PatroniSettings &) const = default;
};

struct EtcdSettings {
    int clientPort = 2379;
    int peerPort = 2380;
    bool ownService = false; ///< beside an etcd of somebody else, which keeps the package's unit and settings
    QString dataParent{};    ///< absolute; the directory that holds etcd's data directory. "" = /var/lib/etcd
    bool operator==(const EtcdSettings &) const = default;
};

enum class RepositoryType { None, S3, Posix, Azure, Sftp, Host };
enum class S3UriStyle { Host, Path };
enum class S3Credentials { Keys, InstanceRole };

struct S3Settings {
    QString bucket;
    QString endpoint; ///< host name, no scheme
    int port = 443;
    QString region;
    S3UriStyle uriStyle = S3UriStyle::Host;
    S3Credentials credentials = S3Credentials::Keys;
    QString caFile;     ///< local PEM file of an own CA, laid down on the hosts; "" = the hosts' own trust
    QString kmsKeyId{}; ///< for server-side encryption; "" = the bucket's default
    bool operator==(const S3Settings &) const = default;
};

enum class AzureKeyType { Shared, Sas };

struct AzureSettings {
    QString account;
    QString container;
    QString endpoint = QStringLiteral("blob.core.windows.net");
    int port = 443;
    S3UriStyle uriStyle = S3UriStyle::Host;
    AzureKeyType keyType = AzureKeyType::Shared;
    QString caFile; ///< as S3Settings::caFile
    bool operator==(const AzureSettings &) const = default;
};

struct SftpSettings {
    QString host;
    int port = 22;
    QString user;
    QString hostKey; ///< the server's public key, "ssh-ed25519 AAAA…"
    bool operator==(const SftpSettings &) const = default;
};

/// A host with the role backup.
struct BackupHostSettings {
    QString name;
    /// Only a clone's source stores these two. For a host of the project, repositoryOf() fills them in.
    QString address{};
    int port = 8432;
    bool operator==(const BackupHostSettings &) const = default;
};

/// One pgBackRest repository.
struct RepositorySettings {
    RepositoryType type = RepositoryType::None;
    S3Settings s3;
    AzureSettings azure;
    SftpSettings sftp;
    QString path = QStringLiteral("/pgbackrest"); ///< inside the store, or on every host (a shared mount)
    bool encrypt = true;                          ///< aes-256-cbc with a generated passphrase
    int retainDays = 7;                           ///< how far back a restore can go, once so many have passed
    int retainDifferential = 14;
    QString fullSchedule = QStringLiteral("Sun *-*-* 01:00:00"); ///< systemd OnCalendar; "" = none
    QString differentialSchedule = QStringLiteral("Mon..Sat *-*-* 01:00:00");
    QString incrementalSchedule{};
    BackupHostSettings host{};
    bool operator==(const RepositorySettings &) const = default;
};

enum class TargetKind { Latest, Time, Lsn, Xid, Name, Backup, BeforeDrop };

/// Where a restore stops replaying WAL.
struct RecoveryTarget {
    TargetKind kind = TargetKind::Latest;
    /// "2026-11-22T01:00:00.000Z", "0/5000148", a transaction ID, the name of a restore point, or the label of a backup.
    /// For BeforeDrop, a JSON array of the table's database, schema and name.
    QString value{};
    bool exclusive = false; ///< of an LSN or a transaction ID: stop just before it
    bool operator==(const RecoveryTarget &) const = default;
};

struct RestoreTestSettings {
    QString schedule = QStringLiteral("Sun *-*-* 05:00:00"); ///< systemd OnCalendar; "" = no timer
    QString host;                                  ///< "" = a member that has enough space, preferably a replica
    QString sql;                                   ///< run after pg_amcheck; an error fails the test
    QString database = QStringLiteral("postgres"); ///< in which `sql` runs
    QString directory{};                           ///< for the restored data; "" = next to the member's
    int timeLimitMinutes = 1440;                   ///< for each repository
    bool operator==(const RestoreTestSettings &) const = default;
};

/// The backups of another cluster, from which a new cluster gets its data. They are only read.
struct CloneSource {
    QString cluster; ///< its stanza; "" = this is not a clone
    RepositorySettings repository;
    RecoveryTarget target;
    bool isIsolated = true; ///< its scheduled jobs, foreign servers and dblink stay disabled
    bool operator==(const CloneSource &) const = default;
};

/// Reads a repository as it was earlier: under a former path, at a time before its objects were deleted, or both.
struct EarlierRepository {
    QString path{}; ///< "" = the present one
    QString time{}; ///< with date and time zone; "" = now
    [[nodiscard]] bool isSet() const { return !path.isEmpty() || !time.isEmpty(); }
    bool operator==(const EarlierRepository &) const = default;
};

/// The inherited members are the first repository.
struct BackupSettings : RepositorySettings {
    bool replicasFromBackup = true; ///< pgBackRest first, pg_basebackup as second
    bool startFromBackup = false;   ///< a new cluster gets the data of the newest backup in the repository
    RepositorySettings second;
    RestoreTestSettings test;
    CloneSource source;
    int startFromRepository = 1; ///< the repository that startFromBackup reads: 1 or 2
    EarlierRepository startFrom{};
    bool fromReplica = false;
    int serverPort = 8432;            ///< of pgBackRest's TLS server, on a backup host or with fromReplica
    QMap<QString, QString> options{}; ///< see backup_options.h
    int restoreObjectiveMinutes = 0;  ///< 0 = none
    bool isDeclined = false;          ///< the user chose the type None; without this, None is an open question
    bool operator==(const BackupSettings &) const = default;
};

struct HaproxySettings {
    int primaryPort = 5000; ///< read/write: the leader
    int replicaPort = 5001; ///< read-only: the replicas
    int statsPort = 7000;
    QString statsBind = QStringLiteral("127.0.0.1"); ///< any other address needs statsUser
    QString statsUser;                               ///< "" = no credentials
    qint64 maximumReplicaLag = 0;                    ///< bytes; a replica that lags more gets no readers. 0 = no limit
    bool readFallback = false;                       ///< the leader serves replicaPort while no replica does
    QString virtualIp{};          ///< the address that keepalived moves between the load balancers; "" = none
    int virtualRouterId = 0;      ///< VRRP; 0 = derived from the project's id
    int maximumReplicaDelay = 30; ///< seconds; a replica whose replay is further behind gets no readers. 0 = no limit
    bool operator==(const HaproxySettings &) const = default;
};

enum class PoolMode { Transaction, Session };

/// PgBouncer on every load balancer, in front of HAProxy.
struct PoolerSettings {
    bool enabled = false;
    PoolMode mode = PoolMode::Session; ///< in transaction mode, one client's SET and advisory locks reach the others
    int primaryPort = 6432;
    int replicaPort = 6433;
    int poolSize =
        0; ///< server connections for each database and user on one load balancer; 0 = derived from max_connections
    int maxClients = 2000; ///< on one port of one load balancer
    bool operator==(const PoolerSettings &) const = default;
};

enum class FirewallSetting {
    Open, ///< let in who must come in, where a firewall is active
    Leave
};

/// Who signs the certificates that PostgreSQL and PgBouncer present.
enum class ServerCertificates { Cluster, Company };

/// TLS between all parts of the cluster and towards its clients, and the firewalls of the hosts.
struct SecuritySettings {
    bool tls = true;
    bool plainClients = false; ///< clients of PostgreSQL may also come without TLS; members never do
    QStringList names; ///< further names and addresses by which clients come to PostgreSQL, for its certificates
    QString caFile;    ///< local PEM file of the DBA's own CA; "" = one that Howdah makes for this cluster
    QString caKeyFile; ///< local PEM file of its key, which never leaves this computer
    FirewallSetting firewall = FirewallSetting::Open; ///< of the hosts
    ServerCertificates certificates = ServerCertificates::Cluster;
    bool operator==(const SecuritySettings &) const = default;
};

struct EmailReceiver {
    QStringList to; ///< empty = no e-mail is sent
    QString from;
    QString server;
    int port = 587;
    QString user;    ///< "" = no login
    bool tls = true; ///< STARTTLS, or on port 465 implicit TLS
    bool operator==(const EmailReceiver &) const = default;
};

/// The defaults avoid 9090, 9093 and 9100, which a host's own Prometheus, Alertmanager and node_exporter would have.
struct MonitoringPorts {
    int node = 19100;
    int etcd = 2381;
    int haproxy = 8405;
    int prometheus = 19090;
    int alertmanager = 19093;
    bool operator==(const MonitoringPorts &) const = default;
};

/// Metrics and alerts that do not depend on a running Howdah. The URLs and keys of the receivers are secrets.
struct MonitoringSettings {
    QStringList scrapers;    ///< addresses or networks of the site's own Prometheus servers
    bool prometheus = false; ///< Howdah deploys Prometheus and Alertmanager
    QStringList hosts;       ///< where it does; empty = see monitorHosts()
    int retainDays = 15;
    int retainMegabytes = 1024;
    EmailReceiver email;
    bool webhook = false;
    bool slack = false;
    bool pagerDuty = false;
    bool heartbeat = false; ///< a URL is called every minute while monitoring works
    QString caFile;         ///< local PEM file that verifies the SMTP server and the webhook; "" = the hosts' own trust
    MonitoringPorts ports;
    bool isDeclined = false; ///< the user chose to have neither `prometheus` nor `scrapers`
    bool operator==(const MonitoringSettings &) const = default;
};

/// The other of two sites. Howdah copies it from that site's project (core/project/site).
struct PeerSite {
    QString cluster{}; ///< "" = there is none
    QString id{};
    std::vector<Host> hosts{}; ///< their names, cluster addresses and roles
    QStringList networks{};    ///< the user's: further addresses from which its members connect
    QString virtualIp{};
    bool companyCertificates = false;
    RepositorySettings repository{};
    RepositorySettings secondRepository{};
    bool operator==(const PeerSite &) const = default;
};

struct Project {
    QString id;      ///< UUID without braces, made once by `newProject()`; secrets and generated ids hang on it
    QString cluster; ///< [a-z][a-z0-9_-]*, ≤ 40; Patroni scope, stanza, and part of file names
    SshAccess ssh;   ///< for every host that does not say otherwise
    std::vector<Host> hosts;
    OsSettings os;
    DiskSettings disks;
    PackageSettings packages;
    PostgresSettings postgres;
    PatroniSettings patroni;
    EtcdSettings etcd;
    BackupSettings backup;
    HaproxySettings haproxy;
    SecuritySettings security;
    QStringList acceptedWarnings; ///< rules of findings that the DBA has read and accepted
    MonitoringSettings monitoring{};
    PoolerSettings pooler{};
    AlertLimits thresholds{};
    PeerSite peerSite{};
    bool operator==(const Project &) const = default;

    [[nodiscard]] const Host *findHost(const QString &name) const;
    [[nodiscard]] std::vector<const Host *> withRole(Role role) const; ///< in the project's order
    [[nodiscard]] SshAccess sshOf(const Host &host) const;             ///< the host's own, filled up from Project::ssh
    [[nodiscard]] const Host *firstLeader() const;                     ///< null without PostgreSQL hosts
    [[nodiscard]] bool hasAdoptedHost() const;                         ///< a host has Host::adopt
    [[nodiscard]] bool isForeign() const { return !patroni.foreign.unit.isEmpty(); }
    [[nodiscard]] QString patroniUnit() const; ///< "patroni_prod.service"
    [[nodiscard]] QString etcdService() const; ///< "etcd", or "etcd_prod"
    [[nodiscard]] QString etcdUnit() const { return etcdService() + QStringLiteral(".service"); }
};

/// An empty project with a fresh id.
[[nodiscard]] Project newProject();

[[nodiscard]] QString name(Role role);
[[nodiscard]] std::optional<Role> roleFromName(const QString &name);

} // namespace howdah
