#include "app/howdahctl/output/status_text.h"

#include "core/base/amount.h"
#include "core/base/task_table.h"
#include "core/cluster/alerts/alert_groups.h"
#include "core/cluster/config/setting_text.h"
#include "core/cluster/status/backup_disk.h"
#include "core/cluster/status/cluster_operation.h"
#include "core/cluster/status/next_backup.h"
#include "core/cluster/status/restorable.h"
#include "core/cluster/status/restore_estimate.h"
#include "core/cluster/status/restore_points.h"
#include "core/cluster/status/restore_tests.h"
#include "core/cluster/status/unit_state.h"
#include "core/project/availability/pooler.h"
#include "core/project/connection_string.h"
#include "core/project/repositories.h"
#include "core/project/tls_names.h"

#include <QDateTime>
#include <QLocale>

namespace howdah::ctl {

namespace {

QString size(qint64 bytes)
{
    return QLocale::c().formattedDataSize(bytes);
}

/// Marks a role and state that come from Patroni's member list only.
QString sourceMark(const MemberStatus &member)
{
    if (!member.inProject)
        return QStringLiteral("  NOT IN THE PROJECT");
    return member.patroniAnswers || !member.isListed() ? QString()
                                                       : QStringLiteral("  NOT RESPONDING (last reported state)");
}

QString absenceLine(const QString &host, const QString &address, const ClusterStatus &status)
{
    return QStringLiteral("  %1  %2  %3\n")
        .arg(host, -16)
        .arg(address, -16)
        .arg(absenceText(status.absenceOf(host)->kind));
}

QString memberLine(const MemberStatus &member)
{
    const QString lag = member.takesWrites ? QStringLiteral("SPLIT-BRAIN: ACCEPTS WRITES")
                        : member.ahead     ? size(*member.ahead) + QStringLiteral(" AHEAD of the leader")
                        : member.cutOff    ? QStringLiteral("NOT RECEIVING WAL")
                        : member.behind()  ? size(*member.behind()) + QStringLiteral(" behind")
                                           : QString();
    return QStringLiteral("  %1  %2  %3  %4  timeline %5  %6%7%8\n")
        .arg(member.name, -16)
        .arg(member.address, -16)
        .arg(member.isListed() ? member.roleName() : QStringLiteral("–"), -13)
        .arg(member.state, -10)
        .arg(member.timeline > 0 ? QString::number(member.timeline) : QStringLiteral("–"))
        .arg(lag, member.pendingRestart ? QStringLiteral("  restart pending") : QString())
        .arg(member.takesClients() == false ? QStringLiteral("  NO NEW CONNECTIONS") : sourceMark(member));
}

QString etcdLine(const EtcdStatus &etcd)
{
    if (etcd.voters.empty())
        return QStringLiteral("etcd\n  not monitored: the project has no host with the role etcd\n");
    QString text = QStringLiteral("etcd\n  %1 of %2 members healthy, quorum is %3")
                       .arg(etcd.healthy())
                       .arg(etcd.voters.size())
                       .arg(etcd.needed());
    if (const auto running = std::ranges::count_if(etcd.voters, &EtcdVoterStatus::answers); running > etcd.healthy())
        text += QStringLiteral(", %1 running").arg(running);
    if (etcd.isFull())
        text += QStringLiteral(", out of space");
    if (const auto unread = std::ssize(etcd.voters) - etcd.reached(); unread > 0)
        text += QStringLiteral(", %1 not checked").arg(unread);
    if (etcd.spare() < 0)
        text += etcd.isQuorumKnown() ? QStringLiteral(": quorum lost") : QStringLiteral(": quorum unknown");
    else if (etcd.reached() == std::ssize(etcd.voters))
        text += QStringLiteral(": can lose %1 more").arg(etcd.spare());
    if (!etcd.leader.isEmpty())
        text += QStringLiteral("; leader %1, version %2, database size %3")
                    .arg(etcd.leader, etcd.version(), size(etcd.size()));
    return text + QLatin1Char('\n');
}

QString balancerLines(const BalancerStatus &balancer)
{
    QString text = QStringLiteral("HAProxy %1\n").arg(balancer.host);
    if (!balancer.runs)
        return text + (balancer.reached ? QStringLiteral("  not running\n") : QStringLiteral("  unreachable\n"));
    if (!balancer.hasStatistics)
        return text + QStringLiteral("  running, but its statistics could not be read\n");
    for (const BalancedPort *port : {&balancer.primary, &balancer.replicas}) {
        if (port->isUnbound) {
            text += QStringLiteral("  port %1  not listening\n").arg(port->port);
            continue;
        }
        QStringList servers;
        for (const BalancedServer &server : port->servers) {
            if (server.up)
                servers << server.member;
        }
        if (port->usesFallback)
            servers << QStringLiteral("the leader (read fallback)");
        QString sessions = QStringLiteral("%1 sessions").arg(port->sessions);
        if (port->fallbackSessions > 0)
            sessions += QStringLiteral(", %1 on the leader").arg(port->fallbackSessions);
        text += QStringLiteral("  port %1  %2  %3\n")
                    .arg(port->port)
                    .arg(servers.isEmpty() ? QStringLiteral("no server available")
                                           : QStringLiteral("routes to ") + servers.join(QStringLiteral(", ")),
                         sessions);
    }
    return text;
}

QString poolerText(const PoolerStatus &pooler)
{
    if (!pooler.figures)
        return pooler.runs ? QStringLiteral("running") : QStringLiteral("NOT RUNNING");
    const PoolerFact &figures = *pooler.figures;
    QString text = figures.paused ? QStringLiteral("PAUSED, ") : QString();
    text += QStringLiteral("%1 active, %2 waiting").arg(figures.active).arg(figures.waiting);
    if (figures.waiting > 0)
        text += QStringLiteral(", longest wait %1 s").arg(static_cast<double>(figures.longestWait) / 1000, 0, 'f', 1);
    return text;
}

QString poolerLines(const BalancerStatus &balancer)
{
    if (balancer.poolers.empty() || !balancer.reached)
        return {};
    QString text = QStringLiteral("PgBouncer %1\n").arg(balancer.host);
    for (const PoolerStatus &pooler : balancer.poolers)
        text +=
            QStringLiteral("  port %1  %2  %3\n")
                .arg(pooler.port)
                .arg(pooler.readOnly ? QStringLiteral("read-only ") : QStringLiteral("read/write"), poolerText(pooler));
    return text;
}

QString virtualIpLines(const ClusterStatus &status)
{
    QString text;
    for (const BalancerStatus &balancer : status.balancers) {
        if (!balancer.virtualIp)
            continue;
        const VirtualIpStatus &own = *balancer.virtualIp;
        if (text.isEmpty())
            text = QStringLiteral("Virtual IP %1\n").arg(own.address);
        const QString state = !own.held                      ? QStringLiteral("unknown")
                              : *own.held                    ? QStringLiteral("holds the address")
                              : isUnitRunning(own.unitState) ? QStringLiteral("standby")
                                                             : QStringLiteral("keepalived is NOT RUNNING");
        text += QStringLiteral("  %1  %2\n").arg(balancer.host, -16).arg(state);
    }
    return text;
}

QString connectLines(const Project &project)
{
    const auto lines = [&](bool pooled) {
        ConnectionWish wish{.database = firstDatabase(project), .pooled = pooled};
        const QString writing = connectionString(project, ConnectionForm::Uri, wish);
        wish.readOnly = true;
        return QStringLiteral("  read/write  %1\n  read-only   %2\n")
            .arg(writing, connectionString(project, ConnectionForm::Uri, wish));
    };
    if (clientEndpoints(project, {}).isEmpty())
        return {};
    const QString authority =
        project.security.tls
            ? QStringLiteral(" (copy ca.pem from %1 on any host)").arg(tlsAuthorityFile(project.cluster))
            : QString();
    if (!canUsePooler(project, {firstDatabase(project)}))
        return QStringLiteral("Connect%1%2\n%3")
            .arg(hasPooler(project) ? QStringLiteral(" directly, because the pooler rejects the superuser") : QString(),
                 authority, lines(false));
    return QStringLiteral(
               "Connect applications through the pooler%1\n%2Connect directly, for migrations and pg_dump\n%3")
        .arg(authority, lines(true), lines(false));
}

QString repositoryLines(const ClusterStatus &status)
{
    QString text;
    if (!status.repositoryRead)
        text += QStringLiteral("  could not be read%1\n")
                    .arg(status.repositoryFault.isEmpty() ? QString() : QStringLiteral(": ") + status.repositoryFault);
    else if (status.backups.empty() && status.earlierBackups.empty())
        text += QStringLiteral("  none found\n");
    const auto line = [](const BackupStatus &backup) {
        return QStringLiteral("  %1  %2  %3  %4 (%5 in the repository)")
            .arg(backup.label, -34)
            .arg(backup.type, -4)
            .arg(QDateTime::fromSecsSinceEpoch(backup.stopped, Qt::UTC).toString(Qt::ISODate),
                 size(backup.databaseSize), size(backup.repositorySize));
    };
    for (const BackupStatus &backup : status.earlierBackups)
        text += line(backup) + QStringLiteral("; PostgreSQL %1, copy only\n").arg(backup.version);
    for (const BackupStatus &backup : status.backups)
        text += line(backup) + (backup.replica.isEmpty() ? QString() : QStringLiteral("; read on ") + backup.replica)
                + QLatin1Char('\n');
    if (!status.archivedTo.isEmpty())
        text += QStringLiteral("  WAL archived from %1 to %2\n").arg(status.archivedFrom, status.archivedTo);
    return text;
}

QString slotLimitLine(const ClusterStatus &status, const ClusterFacts &facts)
{
    const HostFacts leader = facts.value(status.leader);
    const QDateTime now = QDateTime::fromMSecsSinceEpoch(leader.clock, Qt::UTC);
    for (const SlotFact &slot : leader.live.value_or(LivePostgres()).risks.replicationSlots) {
        const qint64 limit = slot.safe.value_or(0) + slot.retained;
        if (const std::optional<qint64> seconds = slot.safe ? secondsToWrite(status, limit, now) : std::nullopt)
            return QStringLiteral("  A slot keeps up to %1 of WAL, which lasts about %2 at the recent rate.\n")
                .arg(size(limit), spanText(*seconds));
    }
    return {};
}

QString recoveryLines(const ClusterStatus &status, const ClusterFacts &facts)
{
    QString text;
    for (const RestoreTestStatus &test : status.restoreTests) {
        text += status.restoreTests.size() > 1 ? QStringLiteral("Recovery from repository %1\n").arg(test.repository)
                                               : QStringLiteral("Recovery\n");
        const Restorable window = restorable(status.withOnlyRepository(test.repository), facts);
        for (const auto &[from, to] : window.ranges())
            text += QStringLiteral("  recoverable from %1 to %2\n")
                        .arg(from.toString(Qt::ISODate), to.toString(Qt::ISODate));
        if (!window.missing.isEmpty())
            text += QStringLiteral("  not beyond that, because WAL file %1 is missing\n").arg(window.missing);
        std::vector<RestorePoint> points = restorePointsOf(status.withOnlyRepository(test.repository));
        points.resize(std::min<std::size_t>(points.size(), 5));
        for (const RestorePoint &point : points)
            text += QStringLiteral("  restore point \"%1\" of %2\n").arg(point.name, point.time.toString(Qt::ISODate));
        if (test.lastPassed)
            text += QStringLiteral("  restore test passed at %1: %2\n")
                        .arg(test.lastPassed->finished.toString(Qt::ISODate), restoreTestSummary(*test.lastPassed));
        text += QStringLiteral("  %1\n").arg(restoreEstimateText(restoreEstimate(status, test.repository)));
        if (test.last && test.last->result != RestoreTestResult::Passed)
            text += QStringLiteral("  restore test %1 at %2: %3\n")
                        .arg(name(test.last->result), test.last->finished.toString(Qt::ISODate),
                             restoreTestCause(*test.last));
    }
    return text + slotLimitLine(status, facts);
}

} // namespace

QString alertText(const std::vector<Alert> &alerts, const ClusterStatus &status)
{
    QString text;
    for (const AlertGroup &group : groupsOf(alerts, status)) {
        const Alert &first = alerts[group.alerts.front()];
        text += QStringLiteral("%1: %2%3\n")
                    .arg(name(group.level), group.headline,
                         first.orEarlier ? QString()
                                         : QStringLiteral(" (since %1)").arg(first.since.toString(Qt::ISODate)));
        if (!group.cause.isEmpty())
            text += QStringLiteral("  cause: %1\n").arg(group.cause);
        text += QStringLiteral("  next:  %1\n").arg(withoutCommand(first.next));
        if (const Advice command = commandFor(first); !command.isEmpty())
            text += QStringLiteral("  run:   %1\n").arg(command);
        text += QStringLiteral("  help:  howdahctl manual alerts#%1\n").arg(name(first.kind));
        for (const std::size_t index : group.consequences)
            text += QStringLiteral("    so: %1\n").arg(alerts[index].what);
    }
    return text.isEmpty() ? text : QStringLiteral("Alerts\n") + text;
}

QString statusText(const Project &project, const ClusterStatus &status, bool isHealthy, const ClusterFacts &facts)
{
    QString text = QStringLiteral("%1: %2%3\n")
                       .arg(status.cluster, isHealthy ? QStringLiteral("healthy") : QStringLiteral("NOT healthy"),
                            status.paused ? QStringLiteral(", paused: no automatic failover") : QString());
    if (const std::optional<ClusterOperation> operation = operationOf(project, facts))
        text += operationText(*operation, QDateTime::currentDateTimeUtc()) + u'\n';
    if (status.site)
        text += siteText(*status.site) + u'\n';
    text += QStringLiteral("Members\n");
    for (const MemberStatus &member : status.members)
        text += status.isExcused(member.name) ? absenceLine(member.name, member.address, status) : memberLine(member);
    if (status.leader.isEmpty())
        text += status.isLeaderUnknown() ? QStringLiteral("  The leader is unknown.\n")
                                         : QStringLiteral("  The cluster has no leader.\n");
    text += etcdLine(status.etcd);
    for (const BalancerStatus &balancer : status.balancers)
        text += balancerLines(balancer) + poolerLines(balancer);
    text += virtualIpLines(status);
    for (const Repository &repository : repositoriesOf(project)) {
        text += status.secondRepository ? QStringLiteral("Backups in repository %1 (%2)\n")
                                              .arg(QString::number(repository.number), locationText(repository))
                                        : QStringLiteral("Backups\n");
        text += repositoryLines(status.withOnlyRepository(repository.number));
        for (const BackupDisk &disk : status.backupDisks) {
            if (disk.repository == repository.number)
                text += QStringLiteral("  %1\n").arg(backupDiskText(disk));
        }
    }
    if (const QDateTime next = nextBackup(project, facts.value(status.leader)); next.isValid())
        text += QStringLiteral("  next scheduled backup: %1\n").arg(next.toString(Qt::ISODate));
    text += recoveryLines(status, facts);
    if (!status.certificates.empty()) {
        const CertificateStatus &first = status.certificates.front();
        text += QStringLiteral("Certificates\n  valid until %1%2%3\n")
                    .arg(first.until.toString(Qt::ISODate),
                         status.certificates.size() > 1
                             ? QStringLiteral(" (%1 on %2 expires first)").arg(first.file, first.host)
                             : QString(),
                         first.renewalDue ? QStringLiteral("; run deploy to renew") : QString());
    }
    text += connectLines(project);
    if (!status.unreachable.isEmpty())
        text += QStringLiteral("Unreachable: %1\n").arg(status.unreachable.join(QStringLiteral(", ")));
    return text;
}

QString settingsText(const SettingsSeen &settings)
{
    QString text;
    if (!settings.unmet.empty())
        text += QStringLiteral("Settings not in effect\n");
    for (const UnmetSetting &setting : settings.unmet)
        text += QStringLiteral("  %1: %2; %3\n").arg(setting.member, settingText(setting), causeOf(setting));
    if (!settings.silent.isEmpty())
        text += QStringLiteral("Could not verify that all settings are in effect on %1\n")
                    .arg(settings.silent.join(QStringLiteral(", ")));
    return text;
}

} // namespace howdah::ctl
