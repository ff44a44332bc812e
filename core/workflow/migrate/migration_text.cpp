#include "core/workflow/migrate/migration_text.h"

#include "core/base/amount.h"
#include "core/base/line_splitter.h"
#include "core/base/task_table.h"
#include "core/project/access/users.h"
#include "core/project/connection_string.h"
#include "core/workflow/outcome_details.h"
#include "core/workflow/workflow_text.h"

#include <algorithm>
#include <cmath>

namespace howdah {

namespace {

QString migratedNames(const MigrationCourse &course)
{
    return printable(course.request().value(u"databases").toObject().keys().join(QStringLiteral(", ")));
}

QString spanOfMigration(const QJsonValue &seconds)
{
    return spanText(static_cast<qint64>(std::ceil(std::clamp(seconds.toDouble(), 0.0, 1e9))));
}

QStringList migrationWarnings(const MigrationCourse &course)
{
    QStringList warnings;
    for (const MigrationFinding &finding : course.inspection.findings) {
        if (!finding.blocks)
            warnings << finding.error.what.left(1).toUpper() + finding.error.what.mid(1) + QStringLiteral(". ")
                            + finding.error.hint;
    }
    return warnings;
}

QString differenceLine(const Difference &difference, bool isBeforeCutover)
{
    const QString text = differenceText(difference);
    if (difference.isAccepted)
        return WorkflowText::tr("Accepted: %1").arg(text);
    const bool needsAcceptance = isBeforeCutover && !difference.id.isEmpty();
    return QStringList{difference.isEarlier ? WorkflowText::tr("The last cutover has found: %1").arg(text) : text,
                       differenceHint(difference), needsAcceptance ? acceptanceHint(difference) : QString()}
        .join(u' ')
        .trimmed();
}

QStringList differenceLines(const QJsonObject &result, bool isBeforeCutover)
{
    const std::vector<Difference> differences = differencesIn(result.value(u"differences"));
    QStringList lines;
    for (const Difference &difference : differences)
        lines << differenceLine(difference, isBeforeCutover);
    if (std::ranges::any_of(differences, [](const Difference &one) {
            return one.blocks() && (one.kind == u"wider" || one.kind == u"gained" || one.kind == u"outside");
        }))
        lines << WorkflowText::tr(
            "The copy and the copied logins stay closed until this access is removed or accepted.");
    return lines;
}

void forecastCopy(const MigrationCourse &course, OperationForecast &forecast)
{
    const QJsonObject request = course.request();
    if (request.value(u"online").toBool())
        forecast.warn(WorkflowText::tr("Each database of the source gets a publication and a replication slot, named "
                                       "%1_OID. The source keeps WAL for the slot until the cutover or the abort. Do "
                                       "not change its schema until then.")
                          .arg(request.value(u"prefix").toString()));
    else
        forecast.effects << WorkflowText::tr("The source is only read. Its schema changes wait while pg_dump runs. Its "
                                             "applications stop in the cutover, which copies again.");
    forecast.effects << WorkflowText::tr("The source's roles are created in the cluster. Until the cutover, each copy "
                                         "has the name of its database followed by _migration.")
                     << WorkflowText::tr("The copy runs on %1, and continues if you close Howdah.").arg(course.leader);
}

void forecastCutover(const MigrationCourse &course, OperationForecast &forecast)
{
    const QJsonObject &preview = course.inspection.report;
    forecast.warn(WorkflowText::tr("On the source, CONNECT on %1 is revoked, default_transaction_read_only is set, and "
                                   "the sessions are terminated. This is undone only if the cutover fails.")
                      .arg(migratedNames(course)));
    if (course.order.writersStopped)
        forecast.warn(
            WorkflowText::tr("You confirm that all writers are stopped. Later writes to the source are lost."));
    if (preview.value(u"failed_over").toBool())
        forecast.warn(WorkflowText::tr("The source or the cluster has changed its leader since the copy began. If that "
                                       "has lost rows, the cutover is refused after the comparison."));
    forecast.downtime = WorkflowText::tr("Until the applications connect to this cluster");
    if (preview.isEmpty())
        return;
    forecast.warn(differenceLines(preview, true));
    if (!preview.contains(u"copy_seconds"))
        return;
    forecast.downtime =
        (course.request().value(u"online").toBool()
             ? WorkflowText::tr("A few seconds, about %1 for what is not replicated, and about %2 for the comparison")
             : WorkflowText::tr("About %1 for a new copy, and about %2 for the comparison"))
            .arg(spanOfMigration(preview.value(u"copy_seconds")), spanOfMigration(preview.value(u"compare_seconds")));
    forecast.effects << WorkflowText::tr("Downtime: %1.").arg(forecast.downtime);
}

QStringList comparisonLines(const QJsonObject &result)
{
    QStringList lines;
    const QJsonObject compared = result.value(u"compared").toObject();
    for (auto it = compared.begin(); it != compared.end(); ++it) {
        const auto count = [&](QStringView key) { return QString::number(it->toObject().value(key).toInteger()); };
        lines << WorkflowText::tr("%1: tables: %2, rows: %3, sequences: %4, large objects: %5")
                     .arg(printable(it.key()), count(u"tables"), count(u"rows"), count(u"sequences"),
                          count(u"large_objects"));
    }
    const bool comparedRows = result.value(u"compared_rows").toBool();
    lines << (comparedRows
                  ? WorkflowText::tr(
                      "The contents of these rows and large objects, and the values of the sequences, were compared.")
                  : WorkflowText::tr(
                      "Only the numbers of rows and large objects, and the values of the sequences, were compared."))
          << WorkflowText::tr("The access and settings of each login were compared. The rows of extensions were not.");
    if (comparedRows && result.value(u"source_version").toInt() < 12)
        lines << WorkflowText::tr("Floats inside arrays and other types were compared to 15 digits, or 6 for real.");
    return lines + differenceLines(result, false);
}

QStringList unlockLines(const QJsonObject &result)
{
    QStringList lines = result.value(u"unlock").toVariant().toStringList();
    if (!lines.isEmpty())
        lines.prepend(
            WorkflowText::tr("The source stays locked, and receives nothing from this cluster. This unlocks it:"));
    return lines;
}

/// `found` has the database's owner, and a login that can use it. A cutover of an earlier release has neither.
void addConnection(Outcome &outcome, const Project &project, const QString &name, const QJsonObject &found)
{
    const auto known = std::ranges::find(project.postgres.databases, name, &Database::name);
    const bool isKnown = known != project.postgres.databases.end();
    const QString login = found.isEmpty() && isKnown ? ownerOf(*known) : printable(found.value(u"login").toString());
    const DatabaseUser *user = userOfLogin(project, login);
    const ConnectionWish wish{.database = {name, login.isEmpty() ? QStringLiteral("USER") : login, {}},
                              .pooled = true,
                              .user = user != nullptr ? user->name : QString()};
    QStringList &lines = outcome.details;
    lines << QStringLiteral("  ") + connectionString(project, ConnectionForm::Uri, wish);
    if (login.isEmpty())
        lines << WorkflowText::tr("No login can use %1 yet. Add a user, and grant it access.").arg(name);
    else if (!found.value(u"has_password").toBool(true) && user == nullptr)
        lines << WorkflowText::tr("%1 has no password yet. Set one on the leader, with \\password in psql.").arg(login);
    if (!isKnown)
        addDetail(outcome, advise(WorkflowText::tr("Add %1 to the project with %2."),
                                  {name, taskCommand(TaskId::Users, "PROJECT --adopt")}));
}

void addCutover(Outcome &outcome, const MigrationCourse &course, const QJsonObject &result)
{
    QStringList &lines = outcome.details;
    lines << comparisonLines(result) << WorkflowText::tr("Connect the applications to:");
    for (const QJsonValue name : course.request().value(u"databases").toObject())
        addConnection(outcome, course.snapshot.project, name.toString(),
                      result.value(u"logins").toObject().value(name.toString()).toObject());
    lines << WorkflowText::tr("Roles that the cluster had before keep the cluster's passwords. Take a backup now.");
    for (const QString &name : result.value(u"kept").toVariant().toStringList())
        lines << WorkflowText::tr("The database that had the name before is kept as %1.").arg(name);
    lines << unlockLines(result);
}

} // namespace

OperationForecast migrationForecast(const MigrationCourse &course)
{
    using enum MigrationOrder::Action;
    const QString source = course.request().value(u"source").toString();
    const QJsonObject &report = course.inspection.report;
    OperationForecast forecast;
    if (report.contains(u"bytes"))
        forecast.effects << WorkflowText::tr("The source runs PostgreSQL %1. Databases: %2 (tables: %3, size: %4).")
                                .arg(QString::number(report.value(u"source_version").toInt()), migratedNames(course),
                                     QString::number(report.value(u"tables").toInt()),
                                     bytesText(report.value(u"bytes").toInteger()));
    switch (course.order.action) {
    case Trial:
        forecast.title = WorkflowText::tr("Check the migration from %1").arg(source);
        forecast.effects << WorkflowText::tr("Nothing is changed on the source.");
        break;
    case Start:
        forecast.title = WorkflowText::tr("Copy %1 from %2").arg(migratedNames(course), source);
        forecastCopy(course, forecast);
        break;
    case Cutover:
        forecast.title = WorkflowText::tr("Cut over from %1").arg(source);
        if (course.migration && course.migration->phase < MigrationStatus::Phase::Done)
            forecastCutover(course, forecast);
        break;
    case Abort:
        forecast.title = WorkflowText::tr("Abort the migration from %1").arg(source);
        forecast.effects << WorkflowText::tr("The roles that were copied stay in the cluster, but cannot log in.");
        if (!course.order.withoutSource)
            forecast.effects << WorkflowText::tr(
                "The source admits its applications again, and loses the migration's slots and publications.");
        break;
    }
    if (course.order.withoutSource)
        forecast.warn(
            WorkflowText::tr("Nothing is restored on the source. If it returns, drop its slots and publications "
                             "that begin with %1, or it will fill its disk.")
                .arg(course.request().value(u"prefix").toString()));
    forecast.warn(migrationWarnings(course));
    return forecast;
}

Outcome migrationOutcome(const MigrationCourse &course, const QJsonObject &result)
{
    using enum MigrationOrder::Action;
    const QString source = course.request().value(u"source").toString();
    QStringList details;
    for (const QString &error : result.value(u"rejected").toVariant().toStringList())
        details << WorkflowText::tr("A setting or membership was not copied: %1").arg(printable(error));
    if (course.order.action == Trial)
        return {std::nullopt, WorkflowText::tr("nothing blocks the migration from %1").arg(source)};
    if (course.order.action == Start)
        return {std::nullopt, WorkflowText::tr("copied %1 from %2").arg(migratedNames(course), source),
                details + differenceLines(result, true)};
    if (!result.contains(u"compared"))
        return {std::nullopt, WorkflowText::tr("the migration from %1 has ended").arg(source), unlockLines(result)};
    Outcome outcome{std::nullopt,
                    WorkflowText::tr("migrated %1 from %2; the cutover took %3")
                        .arg(migratedNames(course), source, spanOfMigration(result.value(u"seconds"))),
                    details};
    addCutover(outcome, course, result);
    return outcome;
}

} // namespace howdah
