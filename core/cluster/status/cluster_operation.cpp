#include "core/cluster/status/cluster_operation.h"

#include "core/base/moment.h"

#include <QCoreApplication>
#include <QJsonObject>

#include <algorithm>

namespace howdah {

namespace {

struct OperationWords {
    Q_DECLARE_TR_FUNCTIONS(howdah::ClusterOperation)
};

ClusterOperation operationFrom(const RunFact &run, bool isRunning)
{
    return {isRunning, run.kind,  runTitle(run.kind, run.member), run.member,
            run.who,   run.since, taskRow(run.kind).reach};
}

/// A host that has just rebooted has a new lock, without them.
QStringList interruptedBy(const RunFact &run, const ClusterFacts &facts)
{
    for (const HostFacts &host : facts) {
        for (const RunFact &other : host.operations.runs) {
            if (other.cluster == run.cluster && !other.interrupted.isEmpty())
                return other.interrupted;
        }
    }
    return {};
}

std::optional<ClusterOperation> unfinishedUpgradeIn(const ClusterFacts &facts)
{
    std::optional<UpgradeFact> latest;
    for (const HostFacts &host : facts) {
        const std::optional<UpgradeFact> &own = host.operations.upgrade;
        if (own
            && (!latest
                || std::pair(own->isRollback, own->isServing) > std::pair(latest->isRollback, latest->isServing)))
            latest = own;
    }
    if (!latest)
        return std::nullopt;
    ClusterOperation operation =
        operationFrom({{}, QLatin1String(latest->isRollback ? "rollback" : "upgrade"), {}, {}, {}}, false);
    if (latest->isServing)
        operation.reach = OperationReach::Nothing;
    return operation;
}

/// It may stay unfinished for weeks, so it explains no other alert.
std::optional<ClusterOperation> unfinishedDeploymentIn(const ClusterFacts &facts)
{
    std::optional<DeploymentFact> latest;
    for (const HostFacts &host : facts) {
        const std::optional<DeploymentFact> &own = host.operations.deployment;
        if (own && (!latest || std::pair(own->when, own->finished) > std::pair(latest->when, latest->finished)))
            latest = own;
    }
    if (!latest || latest->finished)
        return std::nullopt;
    ClusterOperation operation = operationFrom({{}, QStringLiteral("deploy"), {}, latest->who, latest->when}, false);
    operation.reach = OperationReach::Nothing;
    return operation;
}

} // namespace

std::optional<ClusterOperation> operationOf(const Project &project, const ClusterFacts &facts)
{
    const std::optional<ClusterOperation> upgrade = unfinishedUpgradeIn(facts);
    const std::optional<ClusterOperation> deployment = unfinishedDeploymentIn(facts);
    for (const HostFacts &host : facts) {
        const auto run = std::ranges::find_if(host.operations.runs, [&](const RunFact &one) {
            return one.cluster == project.cluster
                   || (one.kind == u"site-switch" && one.cluster == project.peerSite.cluster);
        });
        if (run == host.operations.runs.end())
            continue;
        ClusterOperation operation = operationFrom(*run, true);
        operation.interrupted = interruptedBy(*run, facts);
        // A run may hold its lock while it waits for confirmation. These record that they have begun.
        if ((run->kind == u"deploy" && !deployment && operation.interrupted.isEmpty())
            || ((run->kind == u"upgrade" || run->kind == u"rollback") && !upgrade))
            operation.reach = OperationReach::Nothing;
        return operation;
    }
    return upgrade ? upgrade : deployment;
}

QString operationTitle(const QString &kind)
{
    return runTitle(kind, OperationWords::tr("a member"));
}

QString operationText(const ClusterOperation &operation, const QDateTime &now)
{
    if (operation.who.isEmpty())
        return OperationWords::tr("%1 has not finished.").arg(operation.title);
    return (operation.isRunning ? OperationWords::tr("%1 in progress, started by %2 at %3.")
                                : OperationWords::tr("%1 has not finished. %2 started it at %3."))
        .arg(operation.title, operation.who, clockText(operation.since, now));
}

QJsonValue operationJson(const std::optional<ClusterOperation> &operation)
{
    if (!operation)
        return {};
    const auto orNull = [](const QString &text) { return text.isEmpty() ? QJsonValue() : QJsonValue(text); };
    return QJsonObject{{QStringLiteral("state"), QLatin1String(operation->isRunning ? "running" : "interrupted")},
                       {QStringLiteral("kind"), operation->kind},
                       {QStringLiteral("member"), orNull(operation->member)},
                       {QStringLiteral("who"), orNull(operation->who)},
                       {QStringLiteral("since"), orNull(operation->since.toString(Qt::ISODate))}};
}

} // namespace howdah
