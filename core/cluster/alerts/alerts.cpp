#include "core/cluster/alerts/alerts.h"

#include "core/base/moment.h"
#include "core/cluster/alerts/alert_rules.h"
#include "core/cluster/operation/conditions.h"
#include "core/cluster/status/member_detail.h"

#include <algorithm>

namespace howdah {

namespace {

void keepTime(Alert &alert, const std::vector<Alert> *before, const QDateTime &now)
{
    if (alert.since.isValid()) // the facts themselves tell
        return;
    alert.since = now;
    alert.orEarlier = before == nullptr;
    if (before == nullptr)
        return;
    const auto old =
        std::find_if(before->begin(), before->end(), [&](const Alert &known) { return isSame(alert, known); });
    if (old == before->end())
        return;
    alert.since = old->since;
    alert.orEarlier = old->orEarlier;
}

/// If nothing shows when the state began, waiting would have no end, so the later advice applies.
void applyPatience(Alert &alert, const QDateTime &now)
{
    const QDateTime end = (alert.orEarlier ? alert.patience.began : alert.since).addSecs(alert.patience.seconds);
    alert.isWaiting = alert.patience.seconds > 0 && !alert.isExpected && end.isValid() && now < end;
    if (alert.isWaiting)
        alert.next = alert.patience.sentence.arg(clockText(end, now));
}

} // namespace

bool wereAllAsked(const AlertInput &input, Role role)
{
    return std::ranges::all_of(input.project.withRole(role), [&](const Host *host) {
        return input.facts.contains(host->name) || input.failures.contains(host->name);
    });
}

Patience patienceWith(const AlertInput &input, const QString &member, int seconds, const QString &sentence)
{
    QDateTime began =
        hostIn(input.facts, member).patroni ? postmasterStart(*hostIn(input.facts, member).patroni) : QDateTime();
    for (const BalancerStatus &balancer : input.status.balancers) {
        for (const BalancedServer &server : balancer.primary.servers)
            began = std::max(began, input.now.addSecs(-server.changed));
        if (const BalancedServer *server = balancer.replicas.server(member))
            began = std::max(began, input.now.addSecs(-server->changed));
    }
    return {seconds, sentence, began};
}

QString lastWordsOf(const AlertInput &input, const QString &host)
{
    const QStringList words = hostIn(input.facts, host).lastWords.values();
    return words.isEmpty() ? QString() : AlertText::tr("%1 reports: %2").arg(host, words.join(QStringLiteral("; ")));
}

bool isHealthy(const ClusterStatus &status, const std::vector<Alert> &alerts)
{
    return status.isHealthy() && std::none_of(alerts.begin(), alerts.end(), [](const Alert &alert) {
               return alert.level == AlertLevel::Problem;
           });
}

std::vector<Alert> alertsOf(const AlertInput &input, const std::vector<Alert> *before)
{
    const AlertLimits &limits = input.project.thresholds;
    std::vector<Alert> found;
    if (input.facts.isEmpty() && !input.failures.isEmpty()) {
        found.push_back(nobodyReached(input));
    } else if (const std::optional<Alert> first = notDeployed(input)) {
        found.push_back(*first);
        addHostAlerts({input, limits}, found);
    } else if (!input.facts.isEmpty()) {
        const AlertSight sight{input, limits};
        addMemberReports(sight, found); // first, because they are the cause of other alerts
        addNetworkAlerts(sight, found);
        addLeadership(sight, found);
        addNotInProject(sight, found);
        addEtcd(sight, found);
        addMembers(sight, found);
        addData(sight, found);
        addLossAlerts(sight, found);
        addTransactionAlerts(sight, found);
        addClientAlerts(sight, found);
        addSlotAlerts(sight, found);
        addProtectionAlerts(sight, found);
        addLogicalAlerts(sight, found);
        addDatabaseAlerts(sight, found);
        addServers(sight, found);
        addUnitFaults(sight, found);
        addWatchdogs(sight, found);
        addVersions(sight, found);
        addSettings(sight, found);
        addMemberDifferences(sight, found);
        addConnections(sight, found);
        addDisks(sight, found);
        addBalancers(sight, found);
        addPoolerAlerts(sight, found);
        addVirtualIpAlerts(sight, found);
        addBackupHostAlerts(input, found);
        addBackupAlerts(sight, found);
        addRestoreAlerts(sight, found);
        addRestoreTestAlerts(sight, found);
        addHostAlerts(sight, found);
        addSiteAlerts(sight, found);
        addStartFailures(sight, found);
        addAbsences(input, found);
    }
    addMigration(input, found);
    addOperation(input, found);
    withdrawUnsafeAdvice(input, found);
    for (Alert &alert : found) {
        keepTime(alert, before, input.now);
        applyPatience(alert, input.now);
        if (alert.kind == AlertKind::Paused && !alert.isExpected)
            judgePause(alert, input.now, limits);
        if (alert.kind == AlertKind::VirtualIpMissing || alert.kind == AlertKind::VirtualIpDuplicate)
            confirmVirtualIpAlert(alert, input);
    }
    std::stable_sort(found.begin(), found.end(), [](const Alert &a, const Alert &b) { return a.level < b.level; });
    return found;
}

QString name(AlertLevel level)
{
    switch (level) {
    case AlertLevel::Problem: return QStringLiteral("problem");
    case AlertLevel::Warning: return QStringLiteral("warning");
    case AlertLevel::Unknown: return QStringLiteral("unknown");
    case AlertLevel::Notice: break;
    }
    return QStringLiteral("notice");
}

bool isSame(const Alert &a, const Alert &b)
{
    return a.kind == b.kind && a.subject == b.subject;
}

QJsonArray toJson(const std::vector<Alert> &alerts)
{
    QJsonArray array;
    for (const Alert &alert : alerts) {
        QJsonObject object{{QStringLiteral("kind"), name(alert.kind)}, {QStringLiteral("level"), name(alert.level)},
                           {QStringLiteral("what"), alert.what},       {QStringLiteral("cause"), alert.cause},
                           {QStringLiteral("next"), alert.next},       {QStringLiteral("host"), alert.host}};
        object.insert(QStringLiteral("since"),
                      alert.orEarlier ? QJsonValue() : QJsonValue(alert.since.toString(Qt::ISODate)));
        object.insert(QStringLiteral("expected"), alert.isExpected);
        array.append(object);
    }
    return array;
}

} // namespace howdah
