#include "core/workflow/users/users_json.h"

#include "core/project/access/users.h"
#include "core/workflow/users/unmanaged.h"

#include <QJsonArray>

namespace howdah {

namespace {

QJsonObject loginJson(const DatabaseUser &user, const QString &login, const AccessReport &report)
{
    QJsonArray sessions;
    for (const LoginUse &use : report.sessions) {
        if (use.login == login)
            sessions.append(QJsonObject{{QStringLiteral("host"), use.host},
                                        {QStringLiteral("address"), use.address},
                                        {QStringLiteral("application"), use.application},
                                        {QStringLiteral("count"), use.count}});
    }
    const std::optional<bool> isEnabled = canLogIn(report, login);
    return {{QStringLiteral("user"), user.name},
            {QStringLiteral("login"), login},
            {QStringLiteral("current"), login == currentLogin(user)},
            {QStringLiteral("can_log_in"), isEnabled ? QJsonValue(*isEnabled) : QJsonValue()},
            {QStringLiteral("sessions"), sessions}};
}

} // namespace

QJsonObject usersJson(const Project &project, const AccessReport &report)
{
    QJsonArray logins;
    for (const DatabaseUser &user : project.postgres.users) {
        for (const QString &login : enabledLogins(user))
            logins.append(loginJson(user, login, report));
    }
    QJsonArray findings;
    for (const AccessFinding &finding : report.findings)
        findings.append(QJsonObject{{QStringLiteral("kind"), finding.kind},
                                    {QStringLiteral("subject"), finding.subject},
                                    {QStringLiteral("count"), finding.count},
                                    {QStringLiteral("examples"), QJsonArray::fromStringList(finding.examples)},
                                    {QStringLiteral("repairable"), isRepairable(finding)}});
    QJsonArray unmanaged;
    for (const Unmanaged &item : unmanagedIn(project, report))
        unmanaged.append(
            QJsonObject{{QStringLiteral("kind"), QLatin1String(item.owner.isEmpty() ? "login" : "database")},
                        {QStringLiteral("name"), item.name}});
    return {{QStringLiteral("logins"), logins},
            {QStringLiteral("unmanaged"), unmanaged},
            {QStringLiteral("findings"), findings},
            {QStringLiteral("rules"), QJsonArray::fromStringList(report.rules)},
            {QStringLiteral("pooler_rules"), QJsonArray::fromStringList(report.poolerRules)}};
}

QJsonObject reachJson(const std::vector<PortAnswer> &answers)
{
    QJsonArray ports;
    for (const PortAnswer &answer : answers)
        ports.append(QJsonObject{{QStringLiteral("port"), answer.port},
                                 {QStringLiteral("path"), answer.path},
                                 {QStringLiteral("reachable"), name(answer.verdict)},
                                 {QStringLiteral("reason"), answer.reason}});
    return {{QStringLiteral("ports"), ports}};
}

} // namespace howdah
