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
#include "core/cluster/status/status_json.h"
#include "core/run/survey/cluster_view.h"

#include <QDeadlineTimer>

#include <mutex>

namespace howdah::ctl {

namespace {

using namespace std::chrono_literals;

void show(const CommonOptions &common, const Project &project, const ClusterStatus &status,
          const std::vector<Alert> &alerts, const ClusterFacts &facts, const std::vector<Incident> &losses)
{
    const Protection protection =
        protectionOf({project, localEvidence(project), QDateTime::currentDateTimeUtc(), &status, alerts});
    if (common.json) {
        QJsonObject all = statusJson(project, status, alerts, facts);
        all.insert(QStringLiteral("unacknowledged_losses"), incidentsJson(losses));
        all.insert(QStringLiteral("protection"), toJson(protection));
        setJsonResult(all);
    } else {
        print((statusText(project, status, isHealthy(status, alerts), facts) + protectionText(protection)
               + alertText(alerts, status) + lossesText(losses))
                  .trimmed());
    }
}

/// Only JSON shows the causes of losses, so only then are the hosts' journals read.
bool needsEvidence(const Session &session, const ClusterFacts &facts)
{
    return session.common().json && !lossesToAcknowledge(session.project(), facts).empty();
}

/// Returns the exit code that the status stands for.
int tellFound(const Session &session, const Survey &found, const ClusterStatus &status,
              const std::vector<Alert> &alerts, const IncidentEvidence &evidence)
{
    const CommonOptions &common = session.common();
    for (const Error &error : found.failures)
        tell(QStringLiteral("howdahctl: %1").arg(error.what));
    const Result<Survey> answered = requireAnyHost(session.project(), found);
    if (!answered && !common.json)
        return report(answered.error());
    if (!answered)
        setJsonError(answered.error());
    show(common, session.project(), status, alerts, found.facts,
         lossesToAcknowledge(session.project(), found.facts, evidence));
    return !answered ? ConnectError : isHealthy(status, alerts) ? Success : Failed;
}

int watchStatus(const Session &session)
{
    const CommonOptions &common = session.common();
    ClusterView view(session.project());
    std::mutex mutex;
    std::vector<HostSample> samples;
    ClusterWatch watch(session.project(), session.connect(), {.knownHostsFile = common.knownHostsFile},
                       [&](const HostSample &sample) {
                           const std::scoped_lock lock(mutex);
                           samples.push_back(sample);
                       });
    const auto takeSamples = [&] {
        const std::scoped_lock lock(mutex);
        for (const HostSample &sample : std::exchange(samples, {}))
            view.take(sample);
    };
    IncidentEvidence evidence;
    QDeadlineTimer evidenceExpires;
    while (pauseFor(view.hasHeardAll() ? 2000ms : 50ms, session.stop())) {
        takeSamples();
        if (!view.hasHeardAll())
            continue;
        view.conclude();
        view.pace(watch, false);
        if (evidenceExpires.hasExpired() && needsEvidence(session, view.facts())) {
            evidence = readIncidentEvidence(session, session.look().value_or(Survey()), shortJournalRead);
            evidenceExpires.setRemainingTime(5min);
        }
        if (stdoutIsTerminal() && !common.json)
            clearScreen();
        const int code =
            tellFound(session, {view.facts(), {}, view.failures()}, view.status(), view.alerts(), evidence);
        if (common.json)
            printJsonResult(code);
    }
    return Success;
}

} // namespace

int runStatus(const CommonOptions &common, const StatusOptions &options)
{
    const Result<Session> session = Session::open(common, Purpose::Tend);
    if (!session)
        return report(session.error());
    if (options.watch)
        return watchStatus(*session);
    const Result<Survey> found = session->checkHealth({});
    if (!found)
        return report(found.error());
    const Project &project = session->project();
    const ClusterStatus status = clusterStatus(project, found->facts);
    return tellFound(*session, *found, status,
                     alertsOf({project, status, found->facts, found->failures, QDateTime::currentDateTimeUtc()}),
                     needsEvidence(*session, found->facts) ? readIncidentEvidence(*session, *found, shortJournalRead)
                                                           : IncidentEvidence());
}

} // namespace howdah::ctl
