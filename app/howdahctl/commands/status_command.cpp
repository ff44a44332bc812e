#include "app/howdahctl/command_line.h"
#include "app/howdahctl/commands/incident_commands.h"
#include "app/howdahctl/exit_code.h"
#include "app/howdahctl/output/history_text.h"
#include "app/howdahctl/output/json_result.h"
#include "app/howdahctl/output/protection_text.h"
#include "app/howdahctl/output/status_text.h"
#include "app/howdahctl/session.h"
#include "app/howdahctl/terminal/console.h"

#include "core/base/pause.h"
#include "core/cluster/alerts/alert_causes.h"
#include "core/cluster/alerts/alert_groups.h"
#include "core/cluster/status/cluster_operation.h"
#include "core/cluster/status/next_backup.h"
#include "core/cluster/status/restorable.h"
#include "core/cluster/status/restore_points.h"
#include "core/remote/polling.h"

#include <QDeadlineTimer>
#include <QJsonDocument>

namespace howdah::ctl {

namespace {

using namespace std::chrono_literals;

void show(const CommonOptions &common, const Project &project, const ClusterStatus &status,
          const std::vector<Alert> &alerts, const ClusterFacts &facts, const std::vector<Incident> &losses)
{
    const Protection protection =
        protectionOf({project, localEvidence(project), QDateTime::currentDateTimeUtc(), &status, alerts});
    if (common.json) {
        QJsonObject all = toJson(status);
        all.insert(QStringLiteral("alerts"), toJson(alerts));
        all.insert(QStringLiteral("alert_groups"), toJson(groupsOf(alerts, status), alerts));
        all.insert(QStringLiteral("unacknowledged_losses"), incidentsJson(losses));
        all.insert(QStringLiteral("operation"), operationJson(operationOf(project, facts)));
        all.insert(QStringLiteral("recoverable"), recoverableJson(status, facts));
        all.insert(QStringLiteral("restore_points"), restorePointsJson(status));
        all.insert(QStringLiteral("next_backup"), nextBackupJson(project, facts.value(status.leader)));
        all.insert(QStringLiteral("protection"), toJson(protection));
        all.insert(QStringLiteral("healthy"), isHealthy(status, alerts));
        setJsonResult(all);
    } else {
        print((statusText(project, status, isHealthy(status, alerts), facts) + protectionText(protection)
               + alertText(alerts, status) + lossesText(losses))
                  .trimmed());
    }
}

bool mayBeNetwork(const Alert &alert)
{
    return layerOf(alert) != Layer::None;
}

/// The connections that are good for another question.
Transports answering(const Survey &found)
{
    Transports good;
    for (auto it = found.transports.begin(); it != found.transports.end(); ++it) {
        if (!found.failures.contains(it.key()))
            good.insert(it.key(), it.value());
    }
    return good;
}

/// Only JSON shows the causes, so only then are the hosts' journals read, unless `evidence` has them already.
std::vector<Incident> lossesToShow(const Session &session, const Survey &found,
                                   std::optional<IncidentEvidence> &evidence)
{
    if (!evidence && session.common().json && !lossesToAcknowledge(session.project(), found.facts).empty())
        evidence = readIncidentEvidence(session, found, shortJournalRead);
    return lossesToAcknowledge(session.project(), found.facts, evidence.value_or(IncidentEvidence()));
}

/// What was found, to people or to a script. Returns the exit code that it stands for.
int tellFound(const Session &session, const Survey &found, const std::vector<Incident> &losses,
              std::optional<std::vector<Alert>> &alerts)
{
    const CommonOptions &common = session.common();
    for (const Error &error : found.failures)
        tell(QStringLiteral("howdahctl: %1").arg(error.what));
    const Result<Survey> answered = requireAnyHost(session.project(), found);
    if (!answered && !common.json)
        return report(answered.error());
    if (!answered)
        setJsonError(answered.error());
    const ClusterStatus status = clusterStatus(session.project(), found.facts);
    alerts = alertsOf({session.project(), status, found.facts, found.failures, QDateTime::currentDateTimeUtc()},
                      alerts ? &*alerts : nullptr);
    show(common, session.project(), status, *alerts, found.facts, losses);
    return !answered ? ConnectError : isHealthy(status, *alerts) ? Success : Failed;
}

bool suspectsNetwork(const std::optional<std::vector<Alert>> &alerts)
{
    return alerts && std::ranges::any_of(*alerts, mayBeNetwork);
}

} // namespace

int runStatus(const CommonOptions &common, const StatusOptions &options)
{
    Result<Session> session = Session::open(common, Purpose::Tend);
    if (!session)
        return report(session.error());
    if (options.watch)
        session->compressConnections();
    Transports known;
    std::optional<std::vector<Alert>> alerts;
    ClusterFacts checked; // --watch repeats the health checks once a minute
    QDeadlineTimer nextCheck;
    std::optional<IncidentEvidence> evidence;
    while (true) {
        const bool checks = nextCheck.hasExpired();
        Result<Survey> found = checks ? session->checkHealth(known) : session->look(known, suspectsNetwork(alerts));
        if (!found)
            return options.watch ? Success : report(found.error());
        if (checks) {
            checked = found->facts;
            evidence.reset();
            nextCheck.setRemainingTime(1min);
        }
        for (HostFacts &facts : found->facts)
            facts.health = checked.value(facts.host).health;
        if (options.watch && stdoutIsTerminal() && !common.json)
            clearScreen();
        const int code = tellFound(*session, *found, lossesToShow(*session, *found, evidence), alerts);
        if (!options.watch)
            return code;
        if (common.json)
            printJsonResult(code);
        known = answering(*found);
        for (const std::shared_ptr<Transport> &transport : std::as_const(known))
            useForPolling(*transport);
        if (!pauseFor(2s, session->stop()))
            return Success;
    }
}

} // namespace howdah::ctl
