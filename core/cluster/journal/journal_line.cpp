#include "core/cluster/journal/journal_line.h"

#include "core/facts/host/haproxy_instance.h"
#include "core/project/services.h"
#include "core/tools/host_script.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace howdah {

namespace {

QStringList journalctlOf(const QStringList &units)
{
    QStringList words{QStringLiteral("journalctl")};
    for (const QString &unit : units)
        words << QStringLiteral("-u") << unit;
    return words << QStringLiteral("--no-pager") << QStringLiteral("--quiet") << QStringLiteral("--all")
                 << QStringLiteral("--output=json") << QStringLiteral("--output-fields=MESSAGE,SYSLOG_IDENTIFIER,_PID");
}

/// What is not clean UTF-8 comes as a list of bytes.
QString journalField(const QJsonValue &value)
{
    QByteArray bytes;
    for (const QJsonValue byte : value.toArray())
        bytes += static_cast<char>(byte.toInt());
    return value.toString(QString::fromUtf8(bytes));
}

/// etcd logs a JSON object: "WARNING: lost leader (remote-peer-id=8e9e05c52164694d)". Other messages are returned as they are.
QString readableMessage(const QString &message)
{
    QJsonObject entry = message.startsWith(u'{') ? QJsonDocument::fromJson(message.toUtf8()).object() : QJsonObject();
    if (!entry.value(u"msg").isString() || !entry.value(u"level").isString())
        return message;
    const QString level = entry.take(u"level").toString().toUpper();
    const QString text =
        (level == u"WARN" ? QStringLiteral("WARNING") : level) + QLatin1String(": ") + entry.take(u"msg").toString();
    for (const char *noise : {"ts", "caller", "logger", "stacktrace"})
        entry.remove(QLatin1String(noise));
    QStringList fields;
    for (auto field = entry.constBegin(); field != entry.constEnd(); ++field) {
        const QByteArray json = QJsonDocument(QJsonArray{field.value()}).toJson(QJsonDocument::Compact);
        fields << field.key() + u'=' + field.value().toString(QString::fromUtf8(json.mid(1).chopped(1)));
    }
    return fields.isEmpty() ? text : QStringLiteral("%1 (%2)").arg(text, fields.join(QStringLiteral(", ")));
}

} // namespace

QStringList clusterUnits(const Project &project, const Host &host)
{
    QStringList units;
    for (const ClusterService *service : servicesOn(project, host))
        units << service->units(project);
    return units;
}

Command journalUntil(const QStringList &units, int lines, const QDateTime &until)
{
    // Forwards, older versions count the lines back from the journal's end, and not from that moment.
    QStringList words = journalctlOf(units) << QStringLiteral("--reverse") << QStringLiteral("--lines=%1").arg(lines);
    if (until.isValid())
        words << QStringLiteral("--until=@%1.%2")
                     .arg(until.toSecsSinceEpoch())
                     .arg(until.time().msec() * 1000 + 999, 6, 10, QLatin1Char('0'));
    return Command::program(words).within(std::chrono::seconds(30));
}

Command followJournal(const QStringList &units, const QString &cursor)
{
    QStringList words{QStringLiteral("timeout"), QStringLiteral("--foreground"), QStringLiteral("10m")};
    words << journalctlOf(units) << QStringLiteral("--follow") << QStringLiteral("--no-tail");
    if (!cursor.isEmpty())
        words << QStringLiteral("--after-cursor=") + cursor;
    return Command::program(words).within(std::chrono::minutes(11));
}

Command withOwnHaproxyUnit(const Command &command, const QString &cluster)
{
    if (!command.argv().contains(packagedHaproxy().unit))
        return command;
    const HaproxyInstance own = separateHaproxy(cluster);
    return Command::script(hostScript("own_haproxy_unit.sh"), QStringList{own.config, own.unit} + command.argv())
        .within(command.limit())
        .shownAs(command.display());
}

JournalLine parseJournalLine(const QString &line)
{
    const QJsonDocument entry = QJsonDocument::fromJson(line.toUtf8());
    const auto field = [&](const char *name) { return journalField(entry[QLatin1String(name)]); };
    const qint64 when = field("__REALTIME_TIMESTAMP").toLongLong() / 1000;
    if (when <= 0)
        return {0, line};
    return {
        when,
        QStringLiteral("%1[%2]: %3").arg(field("SYSLOG_IDENTIFIER"), field("_PID"), readableMessage(field("MESSAGE"))),
        field("__CURSOR")};
}

} // namespace howdah
