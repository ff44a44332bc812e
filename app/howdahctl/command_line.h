#pragma once

#include <QString>
#include <QStringList>

#include <optional>

namespace howdah {
struct RestoreOrder;
}

namespace howdah::ctl {

/// What every command that takes a project understands.
struct CommonOptions {
    QString projectFile;
    QString secretsFile;        ///< --secrets: a 0600 JSON file, or a sealed one, instead of the keychain
    QString knownHostsFile;     ///< --known-hosts
    bool acceptNewKeys = false; ///< --accept-new-host-keys: unknown ones are remembered unasked; changed ones never are
    bool json = false;          ///< -o json
    bool assumeYes = false;     ///< --yes
    bool noInput = false;       ///< --no-input: a question is an error
    // Of the commands that run a workflow.
    QString confirm;        ///< --confirm: the name that agrees to a loss; "" = none
    QString runLog;         ///< --journal; "" = with the user's other run logs
    bool verbose = false;   ///< --verbose: the hosts' output too
    bool dryRun = false;    ///< --dry-run: print the plan with its commands, and run nothing
    bool full = false;      ///< --full: also print the scripts and programs
    bool onlyCheck = false; ///< update --check
    bool overwrite = false; ///< --overwrite: deploy files that are older than the cluster
    /// --confirm named the other site, which confirms the new defaults of this one, and no other loss.
    bool confirmsNewDefaults = false;
};

struct PlanOptions {
    bool diff = false;
    bool check = false; ///< exit code 6 when there is something to do
};

/// The other site.
struct PeerOptions {
    QString projectFile{}; ///< --peer; "" = not given
    QString secretsFile{}; ///< --peer-secrets
};

struct DeployOptions {
    /// Gives these hosts new keys and certificates first, without names all of them.
    std::optional<QStringList> renew{};
    bool changeAuthority = false; ///< takes the change of the cluster's CA one step further
    /// Gives the cluster new secrets first: these, or without names those that it uses alone.
    std::optional<QStringList> rotate{};
    bool typed = false;     ///< they are asked for, and not generated
    QString user{};         ///< starts the rotation of this user's login
    bool finish = false;    ///< finishes it instead
    bool terminate = false; ///< even if the old login is in use
    PeerOptions peer{};
    std::optional<int>
        revertTo{}; ///< first puts the settings of this revision into the project; 0 = the one before the latest
    QString revertedSetting{}; ///< with revertTo: the only one
};

struct UpdateOptions {
    bool system = false; ///< every package, not the cluster's alone
    QString at{};        ///< when it begins; "" = now
    QString until{};     ///< after which no further host does
};

struct StatusOptions {
    bool watch = false;
    bool nagios = false;
};

struct ConnectOptions {
    QString database;                      ///< "" = the project's first
    QString form = QStringLiteral("psql"); ///< as name(ConnectionForm) has it
    QString authority;                     ///< file to write the CA's certificate to; "" = none
    bool readOnly = false;
    bool direct = false; ///< bypass the pooler
    QString user;        ///< "" = the database's owner
    bool withPassword = false;
};

struct ActivityOptions {
    QString member;    ///< "" = the leader
    int cancel = 0;    ///< --cancel: the session whose query ends
    int terminate = 0; ///< --terminate: the session that ends
    bool idle = false;
    bool queries = false; ///< --queries: those that took most time, instead of the sessions
    QString around{};     ///< with queries: the time between two periods that are compared
};

struct ImportOptions {
    QStringList files;
    QString output;
    QString cluster;     ///< --cluster: of several
    QString secretsFile; ///< --secrets: where the passwords that were found go; "" = nowhere
};

int runPing(const CommonOptions &common);
int runCheck(const CommonOptions &common, bool hosts);
int runPlan(const CommonOptions &common, const PlanOptions &options);
int runDeploy(const CommonOptions &common, const DeployOptions &options);
int runUpdate(const CommonOptions &common, const UpdateOptions &options);
int runStatus(const CommonOptions &common, const StatusOptions &options);
/// Without an agreement it says what was found and what it would do (exit code 6), else it does it.
int runRecover(const CommonOptions &common);
/// The same for a point-in-time recovery of a running cluster.
int runRestore(const CommonOptions &common, const RestoreOrder &order);
/// What the sessions of a member do, and who blocks whom; or ends one.
int runActivity(const CommonOptions &common, const ActivityOptions &options);
/// Says how a client connects. Asks no host.
int runConnect(const CommonOptions &common, const ConnectOptions &options);
/// Prints the report for audits as HTML; also where hosts do not answer, then with exit code 3.
int runReport(const CommonOptions &common, int days);
int runImport(const CommonOptions &common, const ImportOptions &options);
/// `preset`: a value of patroni.failover_preset; "" = the default.
int runNew(const QString &output, const QString &preset);

} // namespace howdah::ctl
