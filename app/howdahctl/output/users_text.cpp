#include "app/howdahctl/output/users_text.h"

#include "app/howdahctl/output/table_text.h"

#include "core/project/access/users.h"
#include "core/workflow/users/unmanaged.h"

namespace howdah::ctl {

namespace {

QStringList userRow(const Project &project, const DatabaseUser &user, const QString &login, const AccessReport &report)
{
    const QMap<QString, QString> levels = accessLevels(project, user);
    QStringList access;
    for (const auto &[database, level] : levels.asKeyValueRange())
        access << QStringLiteral("%1: %2").arg(database, level);
    const std::optional<bool> isEnabled = canLogIn(report, login);
    const char *state = !isEnabled                                    ? "unknown"
                        : !*isEnabled                                 ? "cannot log in"
                        : login != currentLogin(user)                 ? "old"
                        : user.authentication == Authentication::Ldap ? "LDAP"
                                                                      : "current";
    return {user.name,
            login,
            QLatin1String(state),
            QString::number(sessionCount(report, login)),
            access.join(QStringLiteral(", ")),
            user.networks.isEmpty() ? QStringLiteral("client networks") : user.networks.join(QStringLiteral(", "))};
}

} // namespace

QString usersText(const Project &project, const AccessReport &report)
{
    std::vector<QStringList> rows{QStringLiteral("USER LOGIN STATE SESSIONS ACCESS NETWORKS").split(u' ')};
    QStringList notes;
    for (const DatabaseUser &user : usersAndOwners(project)) {
        for (const QString &login : enabledLogins(user))
            rows.push_back(userRow(project, user, login, report));
        if (const QStringList lines = sessionLines(project, report, otherLogin(user)); !lines.isEmpty())
            notes << QStringLiteral("Sessions of the old login %1:\n  %2")
                         .arg(otherLogin(user), lines.join(QStringLiteral("\n  ")));
    }
    for (const AccessFinding &finding : report.findings)
        notes << findingText(finding)
                     + (isRepairable(finding)
                            ? QStringLiteral(" To undo it, add --repair %1.").arg(shellQuoted(finding.subject))
                            : QString());
    for (const Unmanaged &item : unmanagedIn(project, report))
        notes << unmanagedText(item) + QStringLiteral(" To add it, use --adopt %1.").arg(shellQuoted(item.name));
    notes.prepend(rows.size() > 1 ? tableText(rows)
                                  : QStringLiteral("The project has no users. Add them to postgres.users and deploy."));
    return notes.join(QStringLiteral("\n\n"));
}

QString rulesText(const AccessReport &report)
{
    QStringList lines = QStringList{QStringLiteral("# PostgreSQL; the first rule that matches decides")} + report.rules;
    if (!report.poolerRules.isEmpty())
        lines << QString() << QStringLiteral("# PgBouncer; PostgreSQL then sees the load balancer's address")
              << report.poolerRules;
    return lines.join(u'\n');
}

QString reachText(const std::vector<PortAnswer> &answers)
{
    std::vector<QStringList> rows{QStringLiteral("PORT PATH REACHABLE REASON").split(u' ')};
    for (const PortAnswer &answer : answers)
        rows.push_back({QString::number(answer.port), answer.path, name(answer.verdict), answer.reason});
    return tableText(rows);
}

} // namespace howdah::ctl
