#include "app/howdahctl/commands/operate.h"

#include "app/howdahctl/commands/asked_cluster.h"
#include "app/howdahctl/exit_code.h"
#include "app/howdahctl/terminal/agreement.h"
#include "app/howdahctl/terminal/console.h"

#include "core/base/line_splitter.h"
#include "core/cluster/back_up.h"
#include "core/cluster/journal/events.h"
#include "core/cluster/operation/leader_lock.h"
#include "core/cluster/operation/operation_parts.h"
#include "core/cluster/steer.h"
#include "core/facts/postgres/lsn.h"
#include "core/project/required_secrets.h"
#include "core/run/diagnosis/diagnosis.h"

#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>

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

void tellOnTheWay(const QString &text)
{
    tell(QStringLiteral("  %1").arg(text));
}

int tellOutcome(const CommonOptions &common, const Operation &operation, const OperationForecast &seen,
                const SteerOutcome &outcome)
{
    const double seconds = static_cast<double>(outcome.took.count()) / 1000;
    const bool refused = outcome.answer.answered == Answered::Refused;
    if (common.json) {
        const QJsonObject result{
            {QStringLiteral("operation"), seen.title},       {QStringLiteral("answer"), name(outcome.answer.answered)},
            {QStringLiteral("text"), outcome.answer.text},   {QStringLiteral("settled"), outcome.settled},
            {QStringLiteral("open"), outcome.open},          {QStringLiteral("seconds"), seconds},
            {QStringLiteral("leader"), outcome.after.leader}};
        print(QString::fromUtf8(QJsonDocument(result).toJson(QJsonDocument::Compact)));
    }
    if (refused)
        return report(Error{ErrorKind::Blocked,
                            isForHost(operation) ? QStringLiteral("the host refuses: %1").arg(outcome.answer.text)
                                                 : QStringLiteral("Patroni refuses: %1").arg(outcome.answer.text),
                            QStringLiteral("nothing was changed"),
                            {}});
    if (!outcome.settled)
        return report(Error{ErrorKind::NotConverged,
                            QStringLiteral("%1: it is not so after %2 s").arg(seen.title).arg(seconds, 0, 'f', 1),
                            QStringLiteral("it may still come to be: look with howdahctl status"),
                            outcome.answer.text});
    if (!outcome.open.isEmpty())
        tell(QStringLiteral("howdahctl: %1").arg(outcome.open));
    if (!common.json)
        print(outcome.answer.answered == Answered::Scheduled
                  ? QStringLiteral("%1: scheduled").arg(seen.title)
                  : QStringLiteral("%1: done after %2 s").arg(seen.title).arg(seconds, 0, 'f', 1));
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
                    QStringLiteral("no member of %1 can be asked").arg(asked.session.project().cluster));
    Result<RestAnswer> answer =
        ask(restAddressOf(asked.session.project(), member), RestRequest{QStringLiteral("GET"), path},
            *asked.found.transports.value(member), asked.session.stop());
    if (!answer)
        return fail(answer.error());
    return QJsonDocument::fromJson(answer->body);
}

} // namespace

int operate(const CommonOptions &common, const Operation &wanted, const QString &confirm)
{
    if (!common.secretsFile.isEmpty() && !QFileInfo::exists(common.secretsFile))
        return report(Error{ErrorKind::Usage,
                            QStringLiteral("there is no secrets file %1").arg(common.secretsFile),
                            QStringLiteral("name the one with which the cluster was deployed"),
                            {}});
    Result<Asked> asked = askCluster(common);
    if (!asked)
        return report(asked.error());
    const Project &project = asked->session.project();
    const Operation operation = decided(wanted, asked->status);
    const OperationForecast seen = forecast(operation, project, asked->status);
    if (seen.refused)
        return report(*seen.refused);
    const std::optional<Consent> consent = agreed(common, seen, confirm);
    if (!consent)
        return UsageError;
    Result<Secrets> secrets = asked->session.knownSecrets();
    if (!secrets)
        return report(secrets.error());

    Result<RunLock> lock = asked->session.lockHosts(
        asked->found.transports, QStringLiteral("changes cluster %1 (%2)").arg(project.cluster, seen.title));
    if (!lock)
        return report(lock.error());
    Transports transports = lock->transports();
    const auto look = [&](const std::stop_token &) {
        Result<Survey> now = asked->session.look(transports);
        if (!now)
            return asked->status;
        transports = now->transports;
        for (auto lost = now->failures.keyBegin(); lost != now->failures.keyEnd(); ++lost)
            transports.remove(*lost);
        return clusterStatus(project, now->facts);
    };
    const QDateTime began = QDateTime::currentDateTimeUtc();
    SteerInput input{project,
                     asked->status,
                     *consent,
                     secrets->value(QLatin1String(secret_name::restApi)),
                     [&](const QString &member) { return transports.value(member); },
                     look,
                     tellOnTheWay};
    input.redactor = Redactor(*secrets);
    Result<SteerOutcome> outcome = steer(operation, input, asked->session.stop());
    record(project, seen.title, began,
           outcome ? outcome->settled ? QStringLiteral("done") : name(outcome->answer.answered) : outcome.error().what);
    if (!outcome)
        return report(outcome.error());
    return tellOutcome(common, operation, seen, *outcome);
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

int showHistory(const CommonOptions &common)
{
    Result<Asked> asked = askCluster(common);
    if (!asked)
        return report(asked.error());
    Result<QJsonDocument> history = askLeader(*asked, QStringLiteral("/history"));
    if (!history)
        return report(history.error());
    if (common.json) {
        print(QString::fromUtf8(history->toJson(QJsonDocument::Compact)));
        return Success;
    }
    for (const TimelineEnd &end : timelineEnds(history->array())) {
        print(QStringLiteral("timeline %1 ended at %2: %3  %4  %5")
                  .arg(end.timeline)
                  .arg(lsnText(static_cast<quint64>(end.position)), end.reason, end.when.toString(Qt::ISODate),
                       end.newLeader.isEmpty() ? QString() : QStringLiteral("then led by %1").arg(end.newLeader))
                  .trimmed());
    }
    return Success;
}

int makeBackup(const CommonOptions &common, const QString &type)
{
    Result<Asked> asked = askCluster(common);
    if (!asked)
        return report(asked.error());
    const Project &project = asked->session.project();
    if (project.backup.type == RepositoryType::None)
        return report(
            Error{ErrorKind::Usage, QStringLiteral("%1 has no backup repository").arg(project.cluster), {}, {}});
    const std::shared_ptr<Transport> leader = asked->found.transports.value(asked->status.leader);
    if (!leader) {
        Error why =
            uncheckedLeader(asked->status).value_or(Error{{}, QStringLiteral("there is no leader to back up"), {}, {}});
        why.kind = ErrorKind::Connect;
        return report(why);
    }
    tell(QStringLiteral("%1 backup on %2").arg(type, asked->status.leader));
    const QDateTime began = QDateTime::currentDateTimeUtc();
    const Result<> done =
        backUp(project, type, *leader, asked->session.redactor(), tellOnTheWay, asked->session.stop());
    record(project, QStringLiteral("%1 backup").arg(type), began, done ? QStringLiteral("done") : done.error().what);
    if (!done)
        return report(explained(done.error()));
    Result<Survey> after = asked->session.look(asked->found.transports);
    if (!after)
        return report(after.error());
    const ClusterStatus status = clusterStatus(project, after->facts);
    const auto newest = [](const ClusterStatus &one) {
        return one.backups.empty() ? QString() : one.backups.back().label;
    };
    if (newest(status) == newest(asked->status))
        return report(Error{ErrorKind::NotConverged,
                            QStringLiteral("the unit ended well, and yet the repository shows no new backup"),
                            {},
                            {}});
    print(QStringLiteral("backed up: %1").arg(newest(status)));
    return Success;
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
    const QString unit = source == QLatin1String("patroni") ? session->project().patroniUnit()
                         : source == QLatin1String("etcd")  ? session->project().etcdUnit()
                                                            : source + QStringLiteral(".service");
    QStringList argv{QStringLiteral("journalctl"), QStringLiteral("-u"),       unit,
                     QStringLiteral("-n"),         QString::number(lines),     QStringLiteral("--no-pager"),
                     QStringLiteral("-o"),         QStringLiteral("short-iso")};
    if (follow)
        argv << QStringLiteral("-f");
    constexpr qsizetype longestLine = 64 * 1024;
    LineSplitter log(longestLine);
    const Redactor redactor = session->redactor();
    const auto printMasked = [&redactor](const QString &line) { print(redactor.redact(line)); };
    Result<CommandOutput> output =
        (*transport)
            ->run(Command::program(argv).within(follow ? std::chrono::hours(24 * 365) : std::chrono::hours(1)),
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
