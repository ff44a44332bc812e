#include "core/project/rules/rules.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah::rules {

namespace {

void checkTiming(const PatroniSettings &patroni, Findings &findings)
{
    struct Bound {
        QString field;
        int value;
        int least;
    };
    bool sane = true;
    for (const Bound &bound : {Bound{QStringLiteral("patroni.ttl"), patroni.ttl, 20},
                               Bound{QStringLiteral("patroni.loop_wait"), patroni.loopWait, 1},
                               Bound{QStringLiteral("patroni.retry_timeout"), patroni.retryTimeout, 3}}) {
        if (bound.value >= bound.least)
            continue;
        sane = false;
        findings.problem("patroni-timing", bound.field,
                         Text::tr("%1 s is less than Patroni's minimum for this setting").arg(bound.value),
                         Text::tr("Use %1 or more.").arg(bound.least));
    }
    const qint64 needed = qint64(patroni.loopWait) + 2 * qint64(patroni.retryTimeout);
    if (sane && needed > patroni.ttl)
        findings.problem("patroni-timing", QStringLiteral("patroni.ttl"),
                         Text::tr("loop_wait + 2 × retry_timeout (%1 s) exceeds ttl (%2 s): the leader could lose the "
                                  "leader lock while waiting for etcd")
                             .arg(needed)
                             .arg(patroni.ttl),
                         Text::tr("Raise ttl to %1, or lower loop_wait or retry_timeout.").arg(needed));
    constexpr int longestUsualTtl = 600;
    if (patroni.ttl > longestUsualTtl)
        findings.warning("patroni-ttl-long", QStringLiteral("patroni.ttl"),
                         Text::tr("ttl is %1 seconds: if the leader's host fails, the cluster has no leader for up to "
                                  "%2 h %3 min")
                             .arg(patroni.ttl)
                             .arg(patroni.ttl / 3600)
                             .arg(patroni.ttl % 3600 / 60),
                         Text::tr("Specify ttl in seconds, not milliseconds; 20 to 60 is usual."));
}

void checkSynchronous(SynchronousMode mode, std::size_t members, Findings &findings)
{
    const auto field = QStringLiteral("patroni.synchronous_mode");
    if (mode == SynchronousMode::Strict && members == 1)
        findings.problem("synchronous-members", field,
                         Text::tr("strict synchronous mode with one PostgreSQL host: no write could ever commit"),
                         Text::tr("Set patroni.synchronous_mode to off, or add PostgreSQL hosts."));
    else if (mode == SynchronousMode::Strict && members == 2)
        findings.warning(
            "synchronous-members", field,
            Text::tr("strict synchronous mode with two PostgreSQL hosts: writes stop when either host is down"),
            Text::tr("Set patroni.synchronous_mode to on, or add a third PostgreSQL host."));
}

void checkStandbys(const Project &project, Findings &findings)
{
    const PatroniSettings &patroni = project.patroni;
    const auto field = QStringLiteral("patroni.synchronous_node_count");
    const bool isSynchronous = patroni.synchronousMode != SynchronousMode::Off;
    if (patroni.quorumCommit == QuorumCommit::On && !isSynchronous)
        findings.problem("synchronous-off", QStringLiteral("patroni.quorum_commit"),
                         Text::tr("quorum commit requires synchronous mode, which is off"),
                         Text::tr("Set patroni.synchronous_mode to on or strict, or turn off patroni.quorum_commit."));
    const std::vector<const Host *> members = project.withRole(Role::Postgres);
    // Any of them may be the leader.
    const qsizetype standbys = std::max<qsizetype>(
        0, std::ranges::count_if(members, [](const Host *member) { return !member->tags.noSync; }) - 1);
    if (patroni.synchronousMode == SynchronousMode::Strict && standbys == 0 && members.size() > 1)
        findings.problem(
            "synchronous-no-standby", QStringLiteral("patroni.synchronous_mode"),
            Text::tr("too many members are tagged nosync: in strict mode, Patroni 5 would block every commit"),
            Text::tr("Remove the tag nosync from at least two members, or turn synchronous mode off."));
    else if (isSynchronous && standbys == 0 && members.size() > 1)
        findings.warning(
            "synchronous-no-standby", QStringLiteral("patroni.synchronous_mode"),
            Text::tr("too many members are tagged nosync: without a synchronous standby, Patroni cannot fail over"),
            Text::tr("Remove the tag nosync from at least two members, or turn synchronous mode off."));
    if (!patroni.synchronousNodeCount)
        return;
    const int count = *patroni.synchronousNodeCount;
    if (count < 1)
        findings.problem("synchronous-node-count", field,
                         Text::tr("invalid number of synchronous standbys: %1").arg(count), Text::tr("Use 1 or more."));
    else if (!isSynchronous)
        findings.problem(
            "synchronous-off", field, Text::tr("synchronous standbys require synchronous mode, which is off"),
            Text::tr("Set patroni.synchronous_mode to on or strict, or remove patroni.synchronous_node_count."));
    else if (count > standbys && members.size() > 1)
        findings.warning("synchronous-node-count", field,
                         Text::tr("commits should wait for %1 standbys, but only %2 can be synchronous, so Patroni "
                                  "uses fewer")
                             .arg(count)
                             .arg(standbys),
                         Text::tr("Lower patroni.synchronous_node_count, or add members that are not tagged nosync."));
}

void checkForeign(const ForeignPatroni &foreign, Findings &findings)
{
    static const QRegularExpression unit(QStringLiteral(R"(\A\w[\w@.:-]*\.service\z)"));
    if (foreign == ForeignPatroni())
        return;
    if (!unit.match(foreign.unit).hasMatch())
        findings.problem("foreign-patroni", QStringLiteral("patroni.foreign.unit"),
                         Text::tr("\"%1\" is not a valid systemd service name").arg(foreign.unit),
                         Text::tr("Use the full unit name, such as patroni.service."));
    if (!isPlainPath(foreign.dataDirectory) || foreign.dataDirectory.endsWith(QLatin1Char('/')))
        findings.problem("foreign-patroni", QStringLiteral("patroni.foreign.data_dir"),
                         Text::tr("\"%1\" is not a valid data directory path").arg(foreign.dataDirectory),
                         Text::tr("Use an absolute path without spaces, such as /var/lib/postgresql/17/main."));
}

} // namespace

void checkPatroni(const Project &project, Findings &findings)
{
    checkTiming(project.patroni, findings);
    checkForeign(project.patroni.foreign, findings);
    if (project.patroni.maximumLagOnFailover < 0)
        findings.problem(
            "maximum-lag", QStringLiteral("patroni.maximum_lag_on_failover"),
            Text::tr("invalid maximum replication lag: %1 bytes").arg(project.patroni.maximumLagOnFailover),
            Text::tr("Use 0 or more; a typical value is 1048576."));
    checkSynchronous(project.patroni.synchronousMode, project.withRole(Role::Postgres).size(), findings);
    checkStandbys(project, findings);
    constexpr int day = 86400;
    if (const int timeout = project.patroni.primaryStartTimeout.value_or(0); timeout < 0 || timeout > day)
        findings.problem("patroni-timing", QStringLiteral("patroni.primary_start_timeout"),
                         Text::tr("invalid start timeout: %1 s").arg(timeout),
                         Text::tr("Use 0 to %1 seconds; 0 fails over without trying a restart.").arg(day));
}

} // namespace howdah::rules
