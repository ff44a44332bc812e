// recover and restore.

#include "app/howdahctl/output/json_result.h"
#include "app/howdahctl/terminal/console.h"
#include "app/howdahctl/workflow_command.h"

#include "core/workflow/restore/recover/recovery_json.h"
#include "core/workflow/restore/recovery_workflow.h"

#include <QJsonArray>

namespace howdah::ctl {

namespace {

void printDiagnosis(const RecoveryPicture &picture)
{
    print(QStringLiteral("%1\n").arg(picture.summary));
    print(QStringLiteral("Found:"));
    for (const QString &line : picture.found)
        print(QStringLiteral("  %1").arg(line));
    if (picture.steps.empty())
        return;
    print(QStringLiteral("\nPlanned steps:"));
    int number = 0;
    for (const RecoveryStep &step : picture.steps)
        print(QStringLiteral("  %1. %2: %3").arg(++number).arg(step.title, step.reason));
    print({});
}

QJsonObject resultJson(const RecoveryResult &result, double seconds)
{
    QJsonObject json{{QStringLiteral("leader"), result.after.leader},
                     {QStringLiteral("timeline"), result.timeline},
                     {QStringLiteral("system_identifier"), result.systemIdentifier},
                     {QStringLiteral("healthy"), result.after.isHealthy()},
                     {QStringLiteral("kept"), QJsonArray::fromStringList(result.kept)},
                     {QStringLiteral("open"), QJsonArray::fromStringList(result.open)},
                     {QStringLiteral("seconds"), seconds},
                     {QStringLiteral("status"), howdah::toJson(result.after)}};
    if (result.restored)
        json.insert(QStringLiteral("restored"), howdah::toJson(*result.restored));
    return json;
}

void printResult(const RecoveryResult &result, const Outcome &outcome)
{
    print(QStringLiteral("%1 is the leader on timeline %2 (system identifier %3); completed in %4 s")
              .arg(result.after.leader)
              .arg(result.timeline)
              .arg(result.systemIdentifier)
              .arg(outcome.seconds(), 0, 'f', 1));
    for (const MemberStatus &member : result.after.members)
        print(QStringLiteral("  %1: %2")
                  .arg(member.name,
                       member.isListed() ? member.roleName() + QStringLiteral(", ") + member.state : member.state));
    print(QStringLiteral("  etcd: %1 of %2 members are healthy")
              .arg(result.after.etcdHealthy)
              .arg(result.after.etcdVoters));
    for (const QString &line : outcome.details)
        print(QStringLiteral("  %1").arg(line));
}

void showOutcome(const CommonOptions &common, const std::optional<RecoveryResult> &result, const Outcome &outcome)
{
    if (!common.json && result)
        printResult(*result, outcome);
    else if (!common.json && !outcome.error)
        print(outcome.summary);
    if (!outcome.error && result && !result->after.isHealthy())
        tell(QStringLiteral(
            "howdahctl: the cluster is up but degraded; see howdahctl status. Run recover again when "
            "the missing hosts are reachable. To replace hosts that are lost, see howdahctl manual recovery"));
}

int runRecovery(const CommonOptions &common, const std::optional<RestoreOrder> &order)
{
    const Result<Session> session = Session::open(common, Purpose::Tend, false);
    if (!session)
        return report(session.error());
    RecoveryWorkflow workflow(order);
    QJsonObject json;
    const auto finish = [&](int code) {
        if (common.json)
            setJsonResult(json);
        return code;
    };
    const auto preview = [&](const Prepared &prepared) -> std::optional<int> {
        const RecoveryPicture picture = workflow.picture(prepared);
        json.insert(QStringLiteral("picture"), howdah::toJson(picture));
        if (!common.json)
            printDiagnosis(picture);
        if (prepared.plan.steps.empty())
            return finish(prepared.plan.isEmpty() ? Success : report(prepared.plan.blocked.front()));
        tellForecast(prepared);
        return std::nullopt;
    };
    const auto conclude = [&](const Prepared &, const Outcome &outcome) {
        const std::optional<RecoveryResult> &result = workflow.result();
        // Neither: the cluster has come back by itself since the review.
        if (result || outcome.error)
            json.insert(QStringLiteral("outcome"),
                        result ? QJsonValue(resultJson(*result, outcome.seconds())) : QJsonValue());
        showOutcome(common, result, outcome);
        return finish(outcome.error ? report(*outcome.error) : Success);
    };
    return runWorkflowCommand(*session, workflow, {preview, conclude, [&] { return finish(Pending); }});
}

} // namespace

int runRecover(const CommonOptions &common)
{
    return runRecovery(common, std::nullopt);
}

int runRestore(const CommonOptions &common, const RestoreOrder &order)
{
    return runRecovery(common, order);
}

} // namespace howdah::ctl
