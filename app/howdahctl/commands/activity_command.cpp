#include "app/howdahctl/commands/asked_cluster.h"
#include "app/howdahctl/exit_code.h"
#include "app/howdahctl/output/activity_text.h"
#include "app/howdahctl/terminal/agreement.h"
#include "app/howdahctl/terminal/console.h"

#include "core/base/moment.h"
#include "core/cluster/ask_server.h"
#include "core/history/query_comparison.h"

#include <QJsonDocument>

#include <algorithm>

namespace howdah::ctl {

namespace {

Result<QByteArray> ask(const Asked &asked, Transport &transport, const QString &member, const Command &command)
{
    return askServer(transport, member, command, asked.session.stop());
}

Result<Activity> look(const Asked &asked, Transport &transport, const QString &member, bool withIdle)
{
    const Result<QByteArray> output = ask(asked, transport, member, activityCommand(asked.session.project(), withIdle));
    return output ? parseActivity(*output) : Result<Activity>(fail(output.error()));
}

int showQueries(const Asked &asked, Transport &transport, const QString &member, const QString &around)
{
    const Session &session = asked.session;
    const std::optional<QDateTime> moment = readMoment(around, QDateTime::currentDateTime());
    if (!around.isEmpty() && !moment)
        return report({ErrorKind::Usage,
                       QStringLiteral("--around: \"%1\" is not a time").arg(around),
                       QStringLiteral("write it like 2030-05-01T09:00:00+02:00, or 09:00"),
                       {}});
    const Result<QByteArray> output =
        ask(asked, transport, member,
            moment ? topQueriesCommand(session.project(), comparedQueries) : topQueriesCommand(session.project()));
    Result<TopQueries> top = output ? parseTopQueries(*output) : Result<TopQueries>(fail(output.error()));
    if (top && moment) {
        PrometheusClient prometheus(session.project(), session.connect(), session.common().knownHostsFile);
        top = compareQueries(prometheus, session.project(), member, *top, *moment, session.stop());
    }
    if (!top)
        return report(top.error());
    print(asked.session.common().json
              ? QString::fromUtf8(QJsonDocument(toJson(member, *top)).toJson(QJsonDocument::Compact))
              : queriesText(member, *top));
    return Success;
}

int end(const Asked &asked, Transport &transport, const QString &member, const Activity &activity,
        const ActivityOptions &options)
{
    const bool cancels = options.cancel != 0;
    const int pid = cancels ? options.cancel : options.terminate;
    const auto found = std::find_if(activity.sessions.begin(), activity.sessions.end(),
                                    [&](const ServerSession &session) { return session.pid == pid; });
    if (found == activity.sessions.end())
        return report(
            {ErrorKind::Usage,
             QStringLiteral("%1 has no active session with PID %2").arg(member).arg(pid),
             QStringLiteral("the session may have ended; list the sessions again without --cancel or --terminate"),
             {}});
    OperationForecast seen;
    seen.title = cancels ? QStringLiteral("Cancel the query of session %1 on %2").arg(pid).arg(member)
                         : QStringLiteral("Terminate session %1 on %2").arg(pid).arg(member);
    seen.effects
        << sessionText(*found)
        << (cancels ? QStringLiteral(
                "The running query fails with an error, and the session stays open. An idle session is not affected.")
                    : QStringLiteral("The session's transaction is rolled back, and the client is disconnected."));
    if (!agreed(asked.session.common(), seen, {}))
        return UsageError;
    const QDateTime began = QDateTime::currentDateTimeUtc();
    const Result<QByteArray> answer =
        ask(asked, transport, member,
            endCommand(asked.session.project(), *found, cancels ? SessionEnd::CancelQuery : SessionEnd::EndSession));
    const bool isDone = answer && answer->trimmed() == "t";
    record(asked.session.project(), asked.found.transports, seen.title, began,
           isDone   ? QStringLiteral("done")
           : answer ? QStringLiteral("the session had already ended")
                    : answer.error().what);
    if (!answer)
        return report(answer.error());
    print(isDone ? QStringLiteral("%1: done").arg(seen.title)
                 : QStringLiteral("Session %1 had already ended.").arg(pid));
    return Success;
}

} // namespace

int runActivity(const CommonOptions &common, const ActivityOptions &options)
{
    const Result<Asked> asked = askCluster(common);
    if (!asked)
        return report(asked.error());
    const QString member = options.member.isEmpty() ? asked->status.leader : options.member;
    const Host *host = asked->session.project().findHost(member);
    if (member.isEmpty())
        return report({ErrorKind::Connect,
                       QStringLiteral("the cluster has no leader"),
                       QStringLiteral("specify a member, and check howdahctl status"),
                       {}});
    if (host == nullptr || !host->has(Role::Postgres))
        return report({ErrorKind::Usage, QStringLiteral("the project has no member \"%1\"").arg(member), {}, {}});
    const std::shared_ptr<Transport> transport = asked->found.transports.value(member);
    if (!transport)
        return report({ErrorKind::Connect, QStringLiteral("%1 is unreachable").arg(member), {}, {}});
    if (options.queries)
        return showQueries(*asked, *transport, member, options.around);
    const Result<Activity> activity = look(*asked, *transport, member, options.idle);
    if (!activity)
        return report(activity.error());
    if (options.cancel != 0 || options.terminate != 0)
        return end(*asked, *transport, member, *activity, options);
    print(common.json ? QString::fromUtf8(QJsonDocument(toJson(member, *activity)).toJson(QJsonDocument::Compact))
                      : activityText(member, *activity));
    return Success;
}

} // namespace howdah::ctl
