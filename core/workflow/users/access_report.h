#pragma once

#include "core/run/survey/survey.h"

#include <QJsonObject>

namespace howdah {

/// Open sessions of one login that are alike.
struct LoginUse {
    QString login;
    QString host;    ///< the member, or the load balancer whose pooler has them
    QString address; ///< of the client; behind HAProxy, of the load balancer
    QString application;
    int count = 1;
};

/// Where the privileges in the cluster are not what the project suggests.
struct AccessFinding {
    QString kind;    ///< as in JSON: "missing-privileges"
    QString subject; ///< a role or a database
    int count = 0;
    QStringList examples;
};

struct LoginState {
    bool canLogIn = false;
    bool canBePooled = false; ///< the pooler rejects superusers and replication roles
    QStringList groups;
    QStringList databases;    ///< of those that were asked for, the ones that it may connect to
    QStringList attributes{}; ///< such as SUPERUSER
};

/// What a running cluster enforces, and who uses it.
struct AccessReport {
    std::vector<LoginUse> sessions{};
    std::vector<AccessFinding> findings{};
    std::optional<QMap<QString, LoginState>> logins{}; ///< absent if the leader did not answer
    QMap<QString, QString> owners{};                   ///< of all databases
    QStringList rules{};                               ///< of pg_hba.conf, as Patroni has them
    QStringList poolerRules{};
    std::optional<QStringList> clientNetworks{}; ///< of the last deployment; absent if no member has its record
    QMap<QString, Error> failures{};             ///< by host; its sessions are missing
    QMap<QString, qint64> sizes{};               ///< of all databases, in bytes; empty if they could not be measured
};

/// Queries every member and pooler, and changes nothing. `database`: one to report besides those of the project.
[[nodiscard]] AccessReport readAccessReport(const Project &project, const Survey &found, const std::stop_token &stop,
                                            const QString &database = {});

/// Adds the output of one host. Error: Parse.
[[nodiscard]] Result<> addMemberAnswer(AccessReport &report, const QString &host, const QByteArray &output);
void addPoolerClients(AccessReport &report, const QString &host, const QByteArray &output);

/// Absent if the leader did not answer.
[[nodiscard]] std::optional<bool> canLogIn(const AccessReport &report, const QString &login);
[[nodiscard]] int sessionCount(const AccessReport &report, const QString &login);
/// A line for each host, address and application.
[[nodiscard]] QStringList sessionLines(const Project &project, const AccessReport &report, const QString &login);
/// What was found, and what to do.
[[nodiscard]] QString findingText(const AccessFinding &finding);
[[nodiscard]] bool isRepairable(const AccessFinding &finding);

} // namespace howdah
