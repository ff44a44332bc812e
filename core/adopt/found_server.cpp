#include "core/adopt/found_server.h"

#include "core/project/hba_line.h"
#include "core/project/secret_parameters.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace howdah {

namespace {

QStringList textsOf(const QJsonValue &list)
{
    return list.toVariant().toStringList();
}

/// The text of PostgreSQL's encode(…, 'escape'). Bytes that are not UTF-8 become U+FFFD.
QString unescapedText(const QString &escaped)
{
    const QByteArray text = escaped.toUtf8();
    QByteArray bytes;
    for (qsizetype i = 0; i < text.size(); ++i) {
        bool isOctal = false;
        const int value =
            text[i] == '\\' && i + 3 < text.size() && text[i + 1] >= '0' ? text.mid(i + 1, 3).toInt(&isOctal, 8) : 0;
        bytes += isOctal ? static_cast<char>(value) : text[i];
        if (isOctal)
            i += 3;
        else if (text.mid(i, 2) == "\\\\")
            ++i;
    }
    return QString::fromUtf8(bytes);
}

QStringList rulesIn(QString file)
{
    QStringList rules;
    for (const QString &text : file.remove(QLatin1Char('\r')).remove(QLatin1String("\\\n")).split(QLatin1Char('\n'))) {
        // What is no rule, such as an include, stays as it is: validation names it.
        QStringList columns{text.section(QLatin1Char('#'), 0, 0).simplified()};
        if (const std::optional<HbaLine> line = parseHbaLine(text))
            columns = QStringList{line->type, line->database, line->user, line->address, line->method} + line->options;
        columns.removeAll(QString());
        if (!columns.isEmpty())
            rules << columns.join(QLatin1Char(' '));
    }
    return rules;
}

void takeAnswer(const QJsonObject &json, FoundServer &server)
{
    server.identifier = json[u"identifier"].toString();
    server.standby = json[u"standby"].toBool();
    server.streams = json[u"streams"].toBool();
    const QJsonObject settings = json[u"settings"].toObject();
    for (auto it = settings.begin(); it != settings.end(); ++it)
        server.settings.insert(it.key(), it.value().toString());
    server.ownSettings = textsOf(json[u"own"]);
    server.hiddenSettings = textsOf(json[u"hidden"]);
    for (const QString &name : std::as_const(server.ownSettings)) {
        if (looksSecret(name, server.settings.value(name))) {
            server.settings.remove(name);
            server.hiddenSettings << name;
        }
    }
    server.hba = rulesIn(unescapedText(json[u"hba"].toString()));
    server.md5Roles = textsOf(json[u"md5"]);
    server.tablespaces = textsOf(json[u"tablespaces"]);
    server.subscriptions = textsOf(json[u"subscriptions"]);
    server.followers = textsOf(json[u"followers"]);
    for (const QJsonValue slot : json[u"slots"].toArray()) {
        if (slot[u"plugin"].isString())
            server.logicalSlots.push_back(
                {slot[u"name"].toString(), slot[u"database"].toString(), slot[u"plugin"].toString()});
        else
            server.physicalSlots.insert(slot[u"name"].toString(), slot[u"from"].toString());
    }
    for (const QJsonValue client : json[u"clients"].toArray())
        server.clients.push_back(
            {client[u"role"].toString(), client[u"database"].toString(), client[u"address"].toString()});
}

void takePatroniLine(const QString &word, const QString &rest, FoundPatroni &patroni)
{
    if (word == u"patroni-unit")
        patroni.unit = rest;
    else if (word == u"patroni-file")
        patroni.file = rest;
    else if (word == u"patroni-member")
        patroni.member = rest;
    else if (word == u"patroni-members")
        patroni.members = QJsonDocument::fromJson(rest.toUtf8()).array();
    else if (word == u"patroni-role-key")
        patroni.roleKeys << rest;
    else if (word == u"patroni-config")
        patroni.config = QJsonDocument::fromJson(rest.toUtf8()).object();
}

} // namespace

Result<FoundServer> parseFoundServer(const QByteArray &output)
{
    FoundServer server;
    for (const QString &line : QString::fromUtf8(output).split(QLatin1Char('\n'))) {
        const QString word = line.section(QLatin1Char(' '), 0, 0);
        const QString rest = line.section(QLatin1Char(' '), 1);
        const QJsonObject json = QJsonDocument::fromJson(rest.toUtf8()).object();
        if (word == u"howdah-error" && rest.startsWith(u"adoption-blocked ")) {
            const QStringList halves = rest.section(QLatin1Char(' '), 1).split(QStringLiteral(" => "));
            server.obstacles.push_back(refusal("adoption-blocked", halves.front(), halves.value(1)));
        } else if (word == u"data") {
            server.data = rest;
        } else if (word == u"other") {
            server.otherPorts << rest;
        } else if (word == u"programs") {
            server.programs = rest;
        } else if (word == u"home") {
            server.liesByHome = true;
        } else if (word == u"above") {
            server.ownerAbove = rest;
        } else if (word == u"environment") {
            server.environment << rest;
        } else if (word == u"wal") {
            server.walDirectory = rest;
        } else if (word == u"cron") {
            server.cronFiles << rest;
        } else if (word == u"database") {
            server.databases.push_back(
                {json[u"name"].toString(), json[u"owner"].toString(), textsOf(json[u"extensions"])});
            server.locales << textsOf(json[u"locales"]);
        } else if (word == u"server") {
            takeAnswer(json, server);
        } else if (word == u"pgbackrest") {
            server.pgbackrestFiles << rest;
        } else {
            takePatroniLine(word, rest, server.patroni);
        }
    }
    server.locales.removeDuplicates();
    if (!server.data.isEmpty() && server.identifier.isEmpty() && server.obstacles.empty())
        return fail(
            ErrorKind::Parse,
            QStringLiteral("could not parse the response from the server with data directory %1").arg(server.data));
    return server;
}

} // namespace howdah
