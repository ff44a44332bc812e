#include "app/howdahctl/commands/operate.h"

#include "app/howdahctl/commands/asked_cluster.h"
#include "app/howdahctl/commands/incident_commands.h"
#include "app/howdahctl/commands/revert_command.h"
#include "app/howdahctl/output/history_text.h"
#include "app/howdahctl/output/json_result.h"
#include "app/howdahctl/output/plan_text.h"
#include "app/howdahctl/terminal/console.h"
#include "app/howdahctl/workflow_command.h"

#include "core/base/line_splitter.h"
#include "core/cluster/journal/journal_line.h"
#include "core/cluster/operation/operation_parts.h"
#include "core/project/services.h"
#include "core/workflow/backup/backup_workflow.h"
#include "core/workflow/operation/operation_workflow.h"

#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>

namespace howdah::ctl {

namespace {

QString name(Answered answered)
{
    switch (answered) {
    case Answered::Done: return QStringLiteral("done");
    case Answered::Scheduled: return QStringLiteral("scheduled");
    case Answered::Refused: return QStringLiteral("refused");
    case Answered::Unsure: break;
    }
    return QStringLiteral("unsure");
}

std::optional<int> previewOperation(const Prepared &prepared)
{
    for (const Error &error : prepared.failures)
        tell(QStringLiteral("howdahctl: %1").arg(error.what));
    if (!prepared.plan.blocked.empty())
        return report(prepared.plan.blocked.front());
    tellForecast(prepared);
    if (prepared.plan.steps.size() > 1)
        tell(planText(prepared.plan).trimmed());
    return std::nullopt;
}

int concludeOperation(const CommonOptions &common, const QString &title, const Outcome &outcome,
                      const std::optional<OperationResult> &result)
{
    if (common.json && result) {
        const QJsonObject json{
            {QStringLiteral("operation"), title},          {QStringLiteral("answer"), name(result->answer.answered)},
            {QStringLiteral("text"), result->answer.text}, {QStringLiteral("settled"), result->settled},
            {QStringLiteral("open"), result->open},        {QStringLiteral("seconds"), outcome.seconds()},
            {QStringLiteral("leader"), result->leader}};
        setJsonResult(json);
    }
    if (outcome.error)
        return report(*outcome.error);
    for (const QString &line : outcome.details)
        tell(QStringLiteral("  %1").arg(line));
    if (!common.json)
        print(result && result->answer.answered == Answered::Scheduled
                  ? QStringLiteral("%1: scheduled").arg(title)
                  : QStringLiteral("%1: done in %2 s").arg(title).arg(outcome.seconds(), 0, 'f', 1));
    return Success;
}

Result<QJsonDocument> askLeader(Asked &asked, const QString &path)
{
    QString member = anyMember(asked.status);
    if (member.isEmpty() && !asked.found.transports.isEmpty())
        member = asked.found.transports.firstKey();
    const Host *host = asked.session.project().findHost(member);
    if (host == nullptr || !asked.found.transports.contains(member))
        return fail(ErrorKind::Connect,
                    QStringLiteral("no member of cluster %1 is reachable").arg(asked.session.project().cluster));
    Result<RestAnswer> answer =
        ask(restAddressOf(asked.session.project(), member), RestRequest{QStringLiteral("GET"), path},
            *asked.found.transports.value(member), asked.session.stop());
    if (!answer)
        return fail(answer.error());
    return QJsonDocument::fromJson(answer->body);
}

} // namespace

int operate(const CommonOptions &common, const Operation &operation)
{
    if (!common.secretsFile.isEmpty() && !QFileInfo::exists(common.secretsFile))
        return report(Error{ErrorKind::Usage,
                            QStringLiteral("secrets file %1 does not exist").arg(common.secretsFile),
                            QStringLiteral("specify the secrets file that was used to deploy the cluster"),
                            {}});
    const Result<Session> session = Session::open(common, Purpose::Tend, false);
    if (!session)
        return report(session.error());
    OperationWorkflow workflow(operation);
    const auto conclude = [&](const Prepared &prepared, const Outcome &outcome) {
        return concludeOperation(common, prepared.forecast.title, outcome, workflow.result());
    };
    return runWorkflowCommand(
        *session, workflow,
        {.preview = previewOperation, .conclude = conclude, .secrets = WorkflowCommand::Secrets::Read});
}

int showConfig(const CommonOptions &common)
{
    Result<Asked> asked = askCluster(common);
    if (!asked)
        return report(asked.error());
    Result<QJsonDocument> config = askLeader(*asked, QStringLiteral("/config"));
    if (!config)
        return report(config.error());
    print(QString::fromUtf8(config->toJson(common.json ? QJsonDocument::Compact : QJsonDocument::Indented)).trimmed());
    return Success;
}

int showHistory(const CommonOptions &common, bool listsLosses)
{
    Result<Asked> asked = askCluster(common);
    if (!asked)
        return report(asked.error());
    if (!common.json && !listsLosses) {
        printIncidents(*asked);
        printRevisions(asked->session, asked->found.transports);
    }
    Result<QJsonDocument> history = askLeader(*asked, QStringLiteral("/history"));
    if (!history)
        return report(history.error());
    const QString &cluster = asked->session.project().cluster;
    if (!common.json)
        std::ranges::for_each(historyLines(history->array(), cluster, asked->found.facts, listsLosses),
                              [](const QString &line) { print(line); });
    else if (listsLosses)
        print(QString::fromUtf8(
            QJsonDocument(lossesJson(history->array(), cluster, asked->found.facts)).toJson(QJsonDocument::Compact)));
    else
        print(QString::fromUtf8(history->toJson(QJsonDocument::Compact)));
    return Success;
}

int makeBackup(const CommonOptions &common, const QString &type, int repository)
{
    const Result<Session> session = Session::open(common, Purpose::Tend, false);
    if (!session)
        return report(session.error());
    BackupWorkflow workflow(type, repository);
    return runWorkflowCommand(
        *session, workflow,
        {.preview = previewOperation, .conclude = std::bind_front(reportOutcome, common), .asks = false});
}

int showLogs(const CommonOptions &common, const QString &host, const QString &source, int lines, bool follow)
{
    Result<Session> session = Session::open(common, Purpose::Tend, false);
    if (!session)
        return report(session.error());
    const Host *wanted = session->project().findHost(host);
    if (wanted == nullptr)
        return report(Error{ErrorKind::Usage, QStringLiteral("the project has no host %1").arg(host), {}, {}});
    Result<std::unique_ptr<Transport>> transport =
        session->connect()(addressOf(session->project(), *wanted, common.knownHostsFile), session->stop());
    if (!transport)
        return report(transport.error());
    QStringList argv{QStringLiteral("journalctl")};
    for (const QString &unit : findService(source)->units(session->project()))
        argv << QStringLiteral("-u") << unit;
    argv << QStringLiteral("-n") << QString::number(lines) << QStringLiteral("--no-pager") << QStringLiteral("-o")
         << QStringLiteral("short-iso");
    if (follow)
        argv << QStringLiteral("-f");
    constexpr qsizetype longestLine = 64 * 1024;
    LineSplitter log(longestLine);
    const Redactor redactor = session->redactor();
    const auto printMasked = [&redactor](const QString &line) { print(redactor.redact(line)); };
    Result<CommandOutput> output = (*transport)
                                       ->run(withOwnHaproxyUnit(Command::program(argv), session->project().cluster)
                                                 .within(follow ? noTimeLimit : std::chrono::hours(1)),
                                             session->stop(), [&](Stream stream, const QByteArray &chunk) {
                                                 if (stream == Stream::Out)
                                                     log.feed(chunk, printMasked);
                                             });
    log.finish(printMasked);
    if (!output)
        return output.error().kind == ErrorKind::Cancelled ? Success : report(output.error());
    return output->status == 0 ? Success
                               : report(Error{ErrorKind::RemoteExit,
                                              QStringLiteral("journalctl on %1 failed").arg(host),
                                              {},
                                              redactor.redact(QString::fromUtf8(output->err).trimmed())});
}

} // namespace howdah::ctl
