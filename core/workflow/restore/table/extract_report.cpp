#include "core/workflow/restore/table/extract_report.h"

#include "core/base/moment.h"
#include "core/workflow/workflow_text.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QVariant>

namespace howdah {

namespace {

QStringList extractNotes(const QJsonObject &json)
{
    QStringList notes;
    for (const Difference &difference : differencesIn(json[QLatin1String("differences")]))
        notes << differenceText(difference);
    if (const int count = json[QLatin1String("large_objects")].toInt(); count > 0)
        notes << WorkflowText::tr("Large objects that were recovered with the table: %1.").arg(count);
    if (const int count = json[QLatin1String("renumbered")].toInt(); count > 0)
        notes << WorkflowText::tr("Large objects that have changed since, and were recovered with new OIDs: %1.")
                     .arg(count);
    const auto add = [&](const char *key, const QString &sentence) {
        const QStringList names = json[QLatin1String(key)].toVariant().toStringList();
        if (!names.isEmpty())
            notes << sentence.arg(names.join(QStringLiteral(", ")));
    };
    add("unlogged", WorkflowText::tr("These tables are empty, because backups do not contain unlogged tables: %1."));
    add("parents", WorkflowText::tr("The table is not attached to its former parent: %1."));
    add("reordered",
        WorkflowText::tr(
            "In these tables, the inherited columns now come first, which changes the result of SELECT *: %1."));
    add("omitted", WorkflowText::tr("These triggers, rules and foreign keys were not recovered: %1."));
    add("subscriptions", WorkflowText::tr("These subscriptions were not recovered: %1."));
    if (const int jobs = json[QLatin1String("paused_jobs")].toInt(); jobs > 0)
        notes << WorkflowText::tr("TimescaleDB jobs that were paused: %1. Resume them with alter_job().").arg(jobs);
    QStringList missing;
    for (const QJsonValue entry : json[QLatin1String("missing")].toArray())
        missing << entry[u"object"].toString();
    if (!missing.isEmpty())
        notes << WorkflowText::tr("These objects depended on the table, and were not recovered: %1.")
                     .arg(missing.join(QStringLiteral(", ")));
    return notes;
}

std::vector<Snippet> extractStatements(const QJsonObject &json)
{
    std::vector<Snippet> statements;
    for (const QJsonValue key : json[QLatin1String("pending")].toArray())
        statements.push_back(
            {WorkflowText::tr("A foreign key is incomplete (%1). To complete it, run:").arg(key[u"error"].toString()),
             key[u"statement"].toString() + u';'});
    for (const QJsonValue entry : json[QLatin1String("missing")].toArray()) {
        if (const QString statement = entry[u"statement"].toString(); !statement.isEmpty())
            statements.push_back(
                {WorkflowText::tr("To create %1 again, run:").arg(entry[u"object"].toString()), statement});
    }
    return statements;
}

} // namespace

std::optional<ExtractReport> parseExtractReport(const QByteArray &output)
{
    const QByteArray marker = "\nhowdah-extracted ";
    const QByteArray lines = '\n' + output;
    const qsizetype at = lines.lastIndexOf(marker);
    if (at < 0)
        return std::nullopt;
    const QJsonObject json = QJsonDocument::fromJson(lines.mid(at + marker.size()).split('\n').first()).object();
    if (json.isEmpty())
        return std::nullopt;
    ExtractReport report{json[QLatin1String("tables")].toInteger(),
                         json[QLatin1String("rows")].toInteger(),
                         json[QLatin1String("bytes")].toInteger(),
                         json[QLatin1String("sha256")].toString().toLatin1(),
                         extractNotes(json),
                         std::nullopt,
                         differencesIn(json[QLatin1String("differences")]),
                         extractStatements(json)};
    for (const Snippet &statement : report.statements)
        report.notes << statement.line();
    return report;
}

void addDrops(ExtractReport &report, const std::vector<TableDrop> &drops)
{
    QStringList sentences;
    for (const TableDrop &drop : drops) {
        const QString sentence =
            sentences.isEmpty()
                ? WorkflowText::tr("The table is as it was just before the %1 that transaction %2 committed at %3.")
                : WorkflowText::tr(
                    "An earlier %1 was committed by transaction %2 at %3. To recover the table as it was before that, "
                    "stop just before that transaction (--to-xid %2 --exclusive).");
        sentences << sentence.arg(drop.command, drop.xid,
                                  momentText(QDateTime::fromString(drop.time, Qt::ISODateWithMs)));
    }
    report.notes = sentences + report.notes;
    if (!drops.empty())
        report.drop = drops.front();
}

QJsonObject toJson(const ExtractOrder &order, const ExtractReport &report)
{
    const QJsonValue drop = report.drop ? QJsonValue(QJsonObject{{QStringLiteral("command"), report.drop->command},
                                                                 {QStringLiteral("time"), report.drop->time},
                                                                 {QStringLiteral("xid"), report.drop->xid}})
                                        : QJsonValue();
    return {{order.isDump() ? QStringLiteral("file") : QStringLiteral("name"), order.destination()},
            {QStringLiteral("tables"), report.tables},
            {QStringLiteral("rows"), report.rows},
            {QStringLiteral("drop"), drop},
            {QStringLiteral("differences"), differencesJson(report.differences)},
            {QStringLiteral("notes"), QJsonArray::fromStringList(report.notes)}};
}

} // namespace howdah
