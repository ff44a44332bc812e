#include "core/workflow/users/access_report.h"

#include "core/cluster/ask_server.h"
#include "core/facts/json.h"
#include "core/plan/recipes/users/users_recipe.h"
#include "core/project/availability/pooler.h"
#include "core/run/survey/deployed_project.h"
#include "core/tools/host_script.h"
#include "core/workflow/workflow_text.h"

#include <QJsonArray>

#include <algorithm>

namespace howdah {

namespace {

/// Clients choose the name of their application.
QString printableName(QString text)
{
    text.removeIf([](QChar character) { return !character.isPrint(); });
    return text.left(200);
}

QStringList printableList(const QJsonValue &value)
{
    QStringList texts = value.toVariant().toStringList();
    std::ranges::transform(texts, texts.begin(), printableName);
    return texts;
}

Result<> readMember(const Project &project, const QString &host, Transport &transport, const QString &database,
                    const std::stop_token &stop, AccessReport &report)
{
    QStringList databases{QStringLiteral("postgres"), database};
    for (const Database &known : project.postgres.databases)
        databases << known.name;
    const Command command = accessProgram(project, "inspect", databases)
                                .within(std::chrono::minutes(5))
                                .shownAs(WorkflowText::tr("read the roles, privileges and sessions"));
    const Result<QByteArray> output = askServer(transport, host, command, stop);
    return output ? addMemberAnswer(report, host, *output) : fail(output.error());
}

Result<> readPoolers(const Project &project, const QString &host, Transport &transport, const std::stop_token &stop,
                     AccessReport &report)
{
    for (const PoolerInstance &instance : poolerInstances(project)) {
        const Command command = Command::script(hostScript("list_pooler_clients.sh"),
                                                {instance.socketDirectory, QString::number(instance.port)})
                                    .shownAs(QStringLiteral("SHOW CLIENTS"));
        const Result<QByteArray> output = askServer(transport, host, command, stop);
        if (!output)
            return fail(output.error());
        addPoolerClients(report, host, *output);
    }
    const Result<QByteArray> rules =
        askServer(transport, host, Command::program({QStringLiteral("cat"), poolerHbaPath(project)}), stop);
    if (!rules)
        return fail(rules.error());
    report.poolerRules = QString::fromUtf8(*rules).split(u'\n', Qt::SkipEmptyParts);
    report.poolerRules.removeIf([](const QString &line) { return line.startsWith(u'#'); });
    return {};
}

} // namespace

AccessReport readAccessReport(const Project &project, const Survey &found, const std::stop_token &stop,
                              const QString &database)
{
    AccessReport report;
    report.failures = found.failures;
    for (const Host &host : project.hosts) {
        const std::shared_ptr<Transport> transport = found.transports.value(host.name);
        if (!transport || report.failures.contains(host.name))
            continue;
        if (const std::optional<QJsonObject> config = found.facts.value(host.name).patroniConfig)
            report.rules = printableList((*config)[QLatin1String("postgresql")][QLatin1String("pg_hba")]);
        if (const Result<> read = host.has(Role::Postgres)
                                      ? readMember(project, host.name, *transport, database, stop, report)
                                      : Result<>();
            !read)
            report.failures.insert(host.name, read.error());
        if (const Result<> read =
                runsPooler(project, host) ? readPoolers(project, host.name, *transport, stop, report) : Result<>();
            !read)
            report.failures.insert(host.name, read.error());
        if (!report.clientNetworks && host.has(Role::Postgres) && !report.failures.contains(host.name)) {
            if (const Result<ClusterRecord> record = readRecordFrom(*transport, project.cluster, stop))
                report.clientNetworks = record->project.postgres.clientNetworks;
        }
    }
    return report;
}

Result<> addMemberAnswer(AccessReport &report, const QString &host, const QByteArray &output)
{
    const Result<QJsonObject> answer = parseJsonObject("users", output.trimmed());
    if (!answer)
        return fail(answer.error());
    for (const QJsonValue row : answer->value(u"sessions").toArray())
        report.sessions.push_back({row[u"login"].toString(), host, printableName(row[u"address"].toString()),
                                   printableName(row[u"application"].toString()),
                                   std::clamp(row[u"count"].toInt(), 0, 1'000'000)});
    for (const QJsonValue row : answer->value(u"findings").toArray())
        report.findings.push_back({row[u"kind"].toString(), printableName(row[u"subject"].toString()),
                                   row[u"count"].toInt(), printableList(row[u"examples"])});
    if (!answer->contains(u"logins"))
        return {};
    const QJsonObject owners = answer->value(u"databases").toObject();
    for (auto it = owners.begin(); it != owners.end(); ++it)
        report.owners.insert(printableName(it.key()), printableName(it->toString()));
    const QJsonObject sizes = answer->value(u"sizes").toObject();
    for (auto it = sizes.begin(); it != sizes.end(); ++it)
        report.sizes.insert(printableName(it.key()), std::clamp<qint64>(it->toInteger(), 0, qint64{1} << 52));
    const QJsonObject logins = answer->value(u"logins").toObject();
    report.logins.emplace();
    for (auto it = logins.begin(); it != logins.end(); ++it) {
        const QJsonValue row = *it;
        report.logins->insert(it.key(), {row[u"login"].toBool(), row[u"pooled"].toBool(), printableList(row[u"groups"]),
                                         printableList(row[u"databases"]), printableList(row[u"attributes"])});
    }
    return {};
}

// Every value ends with NUL. The header ends where the first row begins with its type, "C".
void addPoolerClients(AccessReport &report, const QString &host, const QByteArray &output)
{
    const QStringList values = QString::fromUtf8(output.constData(), output.size()).split(QChar(0));
    const qsizetype columns = values.indexOf(u"C");
    if (columns <= 0)
        return;
    const QStringList header = values.first(columns);
    QMap<QStringList, int> counts;
    for (qsizetype start = columns; start + columns <= values.size(); start += columns) {
        const QStringList row = values.mid(start, columns);
        ++counts[{row.value(header.indexOf(u"user")), row.value(header.indexOf(u"addr")),
                  row.value(header.indexOf(u"application_name"))}];
    }
    for (const auto &[key, count] : counts.asKeyValueRange())
        report.sessions.push_back({key[0], host, printableName(key[1]), printableName(key[2]), count});
}

std::optional<bool> canLogIn(const AccessReport &report, const QString &login)
{
    return report.logins ? std::optional(report.logins->value(login).canLogIn) : std::nullopt;
}

int sessionCount(const AccessReport &report, const QString &login)
{
    int count = 0;
    for (const LoginUse &use : report.sessions)
        count += use.login == login ? use.count : 0;
    return count;
}

QStringList sessionLines(const Project &project, const AccessReport &report, const QString &login)
{
    const std::vector<const Host *> balancers = project.withRole(Role::Haproxy);
    QStringList lines;
    for (const LoginUse &use : report.sessions) {
        if (use.login != login)
            continue;
        const auto balancer = std::ranges::find(balancers, use.address, &Host::memberAddress);
        const QString count = QString::number(use.count);
        lines << (balancer == balancers.end()
                      ? WorkflowText::tr("%1 on %2 from %3").arg(count, use.host, use.address)
                      : WorkflowText::tr("%1 on %2 from load balancer %3").arg(count, use.host, (*balancer)->name))
                     + (use.application.isEmpty() ? QString() : QStringLiteral(" (%1)").arg(use.application));
    }
    return lines;
}

QString findingText(const AccessFinding &finding)
{
    const QMap<QString, QString> patterns{
        {QStringLiteral("role-changed"),
         WorkflowText::tr("Role %1 was changed outside Howdah: %2. Deployments leave it so.")},
        {QStringLiteral("other-membership"),
         WorkflowText::tr("Role %1 also has the privileges of %2, which Howdah did not grant.")},
        {QStringLiteral("role-attributes"), WorkflowText::tr("Login %1 has attributes beyond its access levels: %2.")},
        {QStringLiteral("excess-access"), WorkflowText::tr("Login %1 can do more than the project declares: %2.")},
        {QStringLiteral("hidden-rows"),
         WorkflowText::tr("Login %1 can read rows that the table in parentheses hides from it: %2. Revoke SELECT on "
                          "these, or give them the same policies.")},
        {QStringLiteral("unequal-logins"),
         WorkflowText::tr("Login %1 differs from its user in %2. Run ALTER ROLE for both logins.")},
        {QStringLiteral("database-public"),
         WorkflowText::tr("Every role can connect to database %1, because CONNECT was granted to %2.")},
        {QStringLiteral("missing-privileges"),
         WorkflowText::tr("Users of database %1 lack privileges on %2. Deployments leave it so.")},
        {QStringLiteral("other-owner"), WorkflowText::tr("Database %1 has tables of %2. Users get no access to new "
                                                         "tables of roles other than the database's owner.")},
        {QStringLiteral("public-read"),
         WorkflowText::tr("In database %1, every role that can connect can read %2, because PUBLIC can.")},
        {QStringLiteral("public-write"),
         WorkflowText::tr("In database %1, read-only users can write to %2, because PUBLIC can.")},
        {QStringLiteral("security-definer"),
         WorkflowText::tr("In database %1, users can call functions that run with their owner's privileges: %2.")}};
    QString names = finding.examples.join(finding.kind == u"excess-access" ? u"; " : u", ");
    if (finding.count > finding.examples.size())
        names = WorkflowText::tr("%1 and %2 more").arg(names, QString::number(finding.count - finding.examples.size()));
    return patterns.value(finding.kind, WorkflowText::tr("Could not check %1: %2")).arg(finding.subject, names);
}

bool isRepairable(const AccessFinding &finding)
{
    return finding.kind == u"role-changed" || finding.kind == u"database-public"
           || finding.kind == u"missing-privileges";
}

} // namespace howdah
