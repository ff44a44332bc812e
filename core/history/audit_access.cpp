#include "core/history/audit_sections.h"

#include "core/project/access/users.h"

namespace howdah::audit {

namespace {

QString listOf(const QStringList &items)
{
    return items.join(QStringLiteral(", "));
}

QStringList unreadRoles(const AccessReport &access)
{
    return access.logins ? QStringList() : QStringList{HistoryText::tr("Could not read the roles on the leader.")};
}

QString declaredAccess(const Project &project, const QString &role)
{
    QStringList levels;
    for (const DatabaseUser &user : usersAndOwners(project)) {
        const QMap<QString, QString> declared =
            enabledLogins(user).contains(role) ? accessLevels(project, user) : QMap<QString, QString>();
        for (const auto &[database, level] : declared.asKeyValueRange())
            levels << QStringLiteral("%1: %2").arg(database, level);
    }
    return listOf(levels);
}

} // namespace

ReportSection roles(const AuditEvidence &evidence)
{
    ReportSection section{HistoryText::tr("Roles"),
                          {HistoryText::tr("Role"), HistoryText::tr("Can log in"), HistoryText::tr("Attributes"),
                           HistoryText::tr("Member of"), HistoryText::tr("Can connect to"),
                           HistoryText::tr("Access in the project")}};
    section.notes << HistoryText::tr("“Can connect to” covers the databases of the project, and postgres.");
    section.lacks = unreadRoles(evidence.access);
    const QMap<QString, LoginState> logins = evidence.access.logins.value_or(QMap<QString, LoginState>());
    for (const auto &[name, login] : logins.asKeyValueRange()) {
        QStringList groups = login.groups;
        groups.removeAll(name);
        section.rows << QStringList{name,
                                    login.canLogIn ? HistoryText::tr("yes") : HistoryText::tr("no"),
                                    listOf(login.attributes),
                                    listOf(groups),
                                    login.canLogIn ? listOf(login.databases) : QString(),
                                    declaredAccess(evidence.project, name)};
    }
    return section;
}

ReportSection grants(const AuditEvidence &evidence)
{
    ReportSection section{HistoryText::tr("Privileges that differ from the project"),
                          {HistoryText::tr("Role or database"), HistoryText::tr("What")},
                          HistoryText::tr("None found for the users and databases of the project.")};
    section.lacks = unreadRoles(evidence.access);
    for (const AccessFinding &finding : evidence.access.findings)
        section.rows << QStringList{finding.subject, findingText(finding)};
    return section;
}

ReportSection accessRules(const AuditEvidence &evidence)
{
    ReportSection section{HistoryText::tr("Access rules"), {HistoryText::tr("Server"), HistoryText::tr("Rule")}};
    section.notes << HistoryText::tr(
        "The first rule that matches decides. PostgreSQL’s are those of Patroni’s dynamic configuration.");
    if (evidence.access.rules.isEmpty())
        section.lacks << HistoryText::tr("Could not read PostgreSQL’s rules.");
    for (const QString &rule : evidence.access.rules)
        section.rows << QStringList{QStringLiteral("PostgreSQL"), rule};
    for (const QString &rule : evidence.access.poolerRules)
        section.rows << QStringList{QStringLiteral("PgBouncer"), rule};
    return section;
}

} // namespace howdah::audit
