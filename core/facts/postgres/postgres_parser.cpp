#include "core/facts/postgres/postgres_parser.h"

#include "core/facts/json.h"
#include "core/facts/sections.h"

#include <algorithm>

namespace howdah {

namespace {

QStringList strings(const QJsonValue &value)
{
    QStringList list;
    const QJsonArray array = value.toArray();
    for (const QJsonValue &item : array)
        list.append(item.toString());
    return list;
}

PostgresFacts serverFacts(const QJsonObject &server)
{
    PostgresFacts facts;
    facts.inRecovery = server.value(QLatin1String("in_recovery")).toBool();
    facts.roles = strings(server.value(QLatin1String("roles")));
    facts.lostSlots = strings(server.value(QLatin1String("lost_slots")));
    for (const QJsonValue slot : server.value(u"logical_slots").toArray())
        facts.logicalSlots.push_back(
            {slot[u"name"].toString(), slot[u"database"].toString(), slot[u"plugin"].toString()});
    facts.publicTablespaces = strings(server.value(QLatin1String("public_tablespaces")));
    const QJsonObject tablespaces = server.value(QLatin1String("tablespaces")).toObject();
    for (auto it = tablespaces.begin(); it != tablespaces.end(); ++it)
        facts.tablespaces.insert(it.key(), it->toString());
    facts.poolerFunction = server.value(QLatin1String("pooler_function")).toString();
    facts.accessRecord = server.value(QLatin1String("access_record")).toString();
    const QJsonObject roleIds = server.value(QLatin1String("role_ids")).toObject();
    for (auto it = roleIds.begin(); it != roleIds.end(); ++it)
        facts.roleIds.insert(it.key(), it->toInteger());
    facts.impairedRoles = strings(server.value(QLatin1String("impaired_roles")));
    facts.rights = parseRoleRights(server.value(QLatin1String("rights")).toObject());
    facts.disabledSessions = strings(server.value(QLatin1String("disabled_sessions")));
    facts.archivedWal = server.value(QLatin1String("archived")).toString();
    facts.failedWal = server.value(QLatin1String("failed")).toString();
    const QJsonObject passwords = server.value(QLatin1String("passwords")).toObject();
    for (auto it = passwords.begin(); it != passwords.end(); ++it)
        facts.passwords.insert(it.key(), Secret(it->toString()));
    const QJsonArray databases = server.value(QLatin1String("databases")).toArray();
    for (const QJsonValue &value : databases) {
        const QJsonObject database = value.toObject();
        facts.databases.push_back(
            {database.value(QLatin1String("name")).toString(), database.value(QLatin1String("owner")).toString()});
        facts.databases.back().id = database.value(QLatin1String("id")).toInteger();
    }
    return facts;
}

void addExtensions(const QJsonObject &answer, PostgresFacts &facts)
{
    const QString name = answer.value(QLatin1String("name")).toString();
    const auto database = std::find_if(facts.databases.begin(), facts.databases.end(),
                                       [&](const DatabaseFact &fact) { return fact.name == name; });
    if (database == facts.databases.end())
        return;
    database->extensions = strings(answer.value(QLatin1String("extensions")));
    database->outdated = strings(answer.value(QLatin1String("outdated")));
}

ControlData controlData(const QByteArray &version, const QByteArray &output)
{
    ControlData control;
    control.majorVersion = version.split('.').first().trimmed().toInt();
    for (const QByteArray &line : lines(output)) {
        if (const QByteArrayList fields = line.split('\t'); fields.size() >= 4 && fields[0] == "link") {
            control.links.push_back({text(fields[1]), text(fields[2]), text(fields[3]), fields.last() == "yes",
                                     fields.size() < 6 || fields[4] == "postgres"});
            continue;
        }
        if (line.startsWith("backlog\t")) {
            // Another system identifier is that of an earlier cluster.
            if (const QString path = text(line).section(u'\t', 1); path == u"?")
                control.walBacklogs.reset();
            else if (control.walBacklogs && path.endsWith(control.systemIdentifier))
                *control.walBacklogs << path;
            continue;
        }
        const qsizetype colon = line.indexOf(':');
        const QByteArray key = line.left(colon);
        const QString value = text(line.mid(colon + 1)).trimmed();
        if (key == "Database system identifier")
            control.systemIdentifier = value;
        else if (key == "Database cluster state")
            control.state = value;
        else if (key == "Latest checkpoint location")
            control.checkpointLocation = value;
        else if (key == "Latest checkpoint's TimeLineID")
            control.timeline = value;
        else if (key == "Minimum recovery ending location")
            control.minRecoveryEnd = value;
        else if (key == "Min recovery ending loc's timeline")
            control.minRecoveryLine = value;
        else if (key == "Time of latest checkpoint")
            control.checkpointTime = value;
    }
    return control;
}

QMap<QString, QStringList> listsByName(const QJsonObject &object)
{
    QMap<QString, QStringList> lists;
    for (auto it = object.begin(); it != object.end(); ++it)
        lists.insert(it.key(), strings(it.value()));
    return lists;
}

} // namespace

RoleRights parseRoleRights(const QJsonObject &json)
{
    return {strings(json[u"logins"]), strings(json[u"superusers"]), strings(json[u"replicators"]),
            listsByName(json[u"groups"].toObject()), listsByName(json[u"connect"].toObject())};
}

Observed<PostgresFacts> parsePostgres(const QByteArray &body)
{
    QByteArrayList answers = lines(body);
    if (answers.isEmpty())
        return {};
    const Result<QJsonObject> server = parseJsonObject("postgres", answers.takeFirst());
    if (!server)
        return Observed<PostgresFacts>::unread(noAnswerIn(body).value_or(server.error().what));
    PostgresFacts facts = serverFacts(*server);
    for (const QByteArray &line : answers)
        addExtensions(parseJsonObject("postgres", line).value_or(QJsonObject()), facts);
    return facts;
}

Result<QMap<QString, ControlData>> parseControlData(const QByteArray &body)
{
    const QByteArrayList records = entries(body);
    if (records.size() % 3 != 0)
        return brokenSection("control", QStringLiteral("incomplete record"), body);
    QMap<QString, ControlData> control;
    for (qsizetype i = 0; i < records.size(); i += 3)
        control.insert(text(records[i]), controlData(records[i + 1], records[i + 2]));
    return control;
}

} // namespace howdah
