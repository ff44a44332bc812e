#include "core/workflow/drill/drill_commands.h"

#include "core/base/line_splitter.h"
#include "core/base/redactor.h"
#include "core/base/task_table.h"
#include "core/cluster/operation/operation_parts.h"
#include "core/project/tls_names.h"
#include "core/tools/host_script.h"
#include "core/workflow/temporary/temporary_change.h"
#include "core/workflow/workflow_text.h"

#include <QJsonDocument>

namespace howdah {

namespace {

using namespace std::chrono_literals;

QString drillUnitName(const Project &project, DrillUnit unit)
{
    const char *kind = unit == DrillUnit::Writer ? "writer" : unit == DrillUnit::Crash ? "crash" : "standbys";
    return QStringLiteral("howdah-drill-%1-%2").arg(QLatin1String(kind), project.cluster);
}

QStringList drillServerArguments(const Project &project)
{
    return {QString::number(project.postgres.port), project.packages.repository.binDir};
}

/// The rest of the line that starts with the marker.
QByteArray drillMarkerValue(const Result<CommandOutput> &output, const QByteArray &marker)
{
    for (const QByteArray &line : output.value_or(CommandOutput()).out.split('\n')) {
        if (line.startsWith(marker))
            return line.mid(marker.size());
    }
    return {};
}

} // namespace

std::optional<QString> drillRequestFailure(const Result<CommandOutput> &output)
{
    if (!output)
        return output.error().what;
    return output->status == 0 ? std::nullopt : std::optional(printable(QString::fromUtf8(output->err).trimmed()));
}

Command checkDrillCommand(const Project &project, bool isCrash)
{
    return Command::script(hostScript("check_drill.sh"), drillServerArguments(project)
                                                             << (isCrash ? project.patroniUnit() : QString()))
        .request()
        .shownAs(isCrash ? WorkflowText::tr("check for a running backup, and that Patroni can be killed safely")
                         : WorkflowText::tr("check for a running backup"));
}

std::optional<Error> drillBlocker(const QString &leader, const Result<CommandOutput> &output)
{
    if (const std::optional<QString> failure = drillRequestFailure(output))
        return refusal("host-unreadable", WorkflowText::tr("cannot run a drill: could not check %1").arg(leader),
                       advise(WorkflowText::tr("Resolve the problems that %1 reports, then try again."),
                              {taskCommand(TaskId::Status)}),
                       *failure);
    const QByteArray reason = drillMarkerValue(output, "howdah-drill-blocker ");
    if (reason == "backup")
        return refusal("operation-pending",
                       WorkflowText::tr("cannot run a drill: a backup is running on %1").arg(leader),
                       WorkflowText::tr("Wait until the backup has finished."));
    if (reason == "outside-unit")
        return refusal(
            "drill-blocked",
            WorkflowText::tr("cannot simulate a crash: PostgreSQL on %1 was not started by Patroni's service")
                .arg(leader),
            advise(WorkflowText::tr("Restart the member with %1, or run the drill with a switchover."),
                   {taskCommand(TaskId::Restart)}));
    if (reason == "watchdog")
        return refusal("watchdog-unusable",
                       WorkflowText::tr("cannot simulate a crash: the watchdog on %1 may be impossible to disarm "
                                        "(nowayout), and would then reset the host")
                           .arg(leader),
                       WorkflowText::tr("Run the drill with a switchover."));
    return std::nullopt;
}

Command createDrillRole(const Project &project, const Secret &password, std::chrono::seconds limit)
{
    // The writer still logs in at its limit, to drop the table.
    return Command::script(hostScript("drill_role.sh"), drillServerArguments(project)
                                                            << QString::number((limit + 120s).count()))
        .as(QStringLiteral("postgres"))
        .withSecretInput(password)
        .shownAs(WorkflowText::tr("create the role howdah_drill and the table howdah_drill.numbers"));
}

Command dropDrillRole(const Project &project)
{
    return Command::script(hostScript("drill_role.sh"), drillServerArguments(project))
        .as(QStringLiteral("postgres"))
        .shownAs(WorkflowText::tr("drop the role howdah_drill and the table howdah_drill.numbers"));
}

Command startDrillWriter(const Project &project, const Secret &password, std::chrono::seconds limit)
{
    const DrillEndpoint endpoint = drillEndpoint(project);
    QStringList arguments{drillUnitName(project, DrillUnit::Writer), QString::number(limit.count()),
                          QStringLiteral("host=") + endpoint.addresses.join(QLatin1Char(',')),
                          QStringLiteral("port=%1").arg(endpoint.port)};
    if (endpoint.kind == DrillEndpoint::Kind::Members)
        arguments << QStringLiteral("target_session_attrs=read-write");
    if (project.security.tls)
        arguments << (usesCompanyCa(project) ? QStringLiteral("sslmode=verify-full")
                                             : QStringLiteral("sslmode=verify-ca"))
                  << QStringLiteral("sslrootcert=")
                         + (usesCompanyCa(project) ? tlsServerTrustFile(project.cluster)
                                                   : tlsAuthorityFile(project.cluster));
    return Command::script(hostScript("start_drill_writer.sh"), arguments)
        .withSecretInput(password)
        .within(120s)
        .request()
        .shownAs(WorkflowText::tr("write numbered rows through %1 for at most %2 s")
                     .arg(endpoint.text(), QString::number(limit.count())));
}

Command measureDrillCommand(const Project &project)
{
    return Command::script(hostScript("measure_drill.sh"), {drillUnitName(project, DrillUnit::Writer)})
        .within(150s)
        .shownAs(WorkflowText::tr("compare the acknowledged rows with those on the new leader"));
}

DrillResult parseDrillResult(const Result<CommandOutput> &output)
{
    const QJsonObject json = QJsonDocument::fromJson(drillMarkerValue(output, "howdah-drill-result ")).object();
    const auto figure = [&](const char *key) {
        const qint64 value = json.value(QLatin1String(key)).toInteger(-1);
        return value < 0 ? std::nullopt : std::optional(value);
    };
    return {{.downtime = figure("downtime"),
             .clientErrors = figure("errors"),
             .rowsWritten = figure("written"),
             .rowsLost = figure("lost")},
            printable(json.value(QLatin1String("error")).toString())};
}

Command crashMemberCommand(const Project &project, std::chrono::seconds limit)
{
    return startTemporaryChange({drillUnitName(project, DrillUnit::Crash), limit}, "crash_member.sh",
                                {project.patroniUnit()})
        .request()
        .shownAs(WorkflowText::tr("send SIGKILL to every process of %1, and start it again after at most %2 s")
                     .arg(project.patroniUnit(), QString::number(limit.count())));
}

Command addSynchronousStandbys(const Project &project, int count)
{
    return raiseSynchronousCount({drillUnitName(project, DrillUnit::Standbys), 600s}, project.cluster, count);
}

Command stopDrillUnits(const Project &project, const std::vector<DrillUnit> &units)
{
    QStringList names;
    for (const DrillUnit unit : units)
        names << drillUnitName(project, unit);
    return stopTemporaryChanges(names);
}

} // namespace howdah
