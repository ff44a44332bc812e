#include "core/cluster/alerts/alert_rules.h"

#include "core/base/task_table.h"
#include "core/facts/host/upstream_version.h"
#include "core/facts/postgres/running_versions.h"

namespace howdah {

namespace {

Alert notInForce(const Host &host, AlertKind kind, const QString &what)
{
    return alertOn(host.name, kind, AlertLevel::Warning, what,
                   AlertText::tr("the updated software takes effect only after a restart"),
                   withCommand(AlertText::tr("Restart the services in a rolling update."),
                               taskCommand(TaskId::Update, "PROJECT")));
}

void addOlderThanInstalled(const Host &host, const HostFacts &facts, std::vector<Alert> &found)
{
    const QVersionNumber server = runningPostgres(facts);
    // By the names of either kind of package.
    const QVersionNumber installed = upstreamVersion(
        facts.installed.value(QStringLiteral("postgresql-%1").arg(server.majorVersion()),
                              facts.installed.value(QStringLiteral("postgresql%1-server").arg(server.majorVersion()))));
    if (!server.isNull() && installed > server)
        found.push_back(notInForce(host, AlertKind::OutdatedPostgres,
                                   AlertText::tr("%1 is running PostgreSQL %2, but %3 is installed.")
                                       .arg(host.name, server.toString(), installed.toString())));
    const QVersionNumber patroni = runningPatroni(facts);
    const QVersionNumber newer = upstreamVersion(facts.installed.value(QStringLiteral("patroni")));
    if (!patroni.isNull() && newer > patroni)
        found.push_back(notInForce(host, AlertKind::OutdatedPatroni,
                                   AlertText::tr("%1 is running Patroni %2, but %3 is installed.")
                                       .arg(host.name, patroni.toString(), newer.toString())));
}

void addReplacedFiles(const Project &project, const Host &host, const HostFacts &facts, std::vector<Alert> &found)
{
    QStringList old;
    const auto look = [&](Role role, const char *program, int port) {
        if (const QString file = replacedCodeOn(port, facts); host.has(role) && !file.isEmpty())
            old << QStringLiteral("%1 (%2)").arg(QLatin1String(program), file.section(QLatin1Char('/'), -1));
    };
    look(Role::Postgres, "PostgreSQL", project.postgres.port);
    look(Role::Postgres, "Patroni", project.patroni.restPort);
    look(Role::Etcd, "etcd", project.etcd.clientPort);
    look(Role::Haproxy, "HAProxy", project.haproxy.primaryPort);
    if (!old.isEmpty())
        found.push_back(
            notInForce(host, AlertKind::OutdatedCode,
                       AlertText::tr("%1 is still running binaries or libraries that an update has replaced: %2.")
                           .arg(host.name, old.join(QStringLiteral(", ")))));
}

/// The oldest first.
using HostsByVersion = QMap<QVersionNumber, QStringList>;

// Each says what speaks against these versions beside each other; "" = nothing.

QString doubtOfPostgres(const HostsByVersion &hosts, const QString &leader)
{
    return leader.isEmpty() || hosts.first().contains(leader)
               ? QString()
               : AlertText::tr(
                   "the leader runs a newer version than a replica, which may be unable to replay all of its WAL");
}

QString doubtOfPatroni(const HostsByVersion &hosts, const QString &)
{
    return hosts.firstKey() < QVersionNumber(3, 1) && hosts.lastKey().majorVersion() >= 4
               ? AlertText::tr("failover may not work when Patroni 4 is mixed with versions before 3.1")
               : QString();
}

QString doubtOfEtcd(const HostsByVersion &hosts, const QString &)
{
    const QVersionNumber &oldest = hosts.firstKey();
    return hosts.lastKey() >= QVersionNumber(oldest.majorVersion(), oldest.minorVersion() + 2)
               ? AlertText::tr("etcd members must not differ by more than one minor version")
               : QString();
}

void addMixed(const AlertInput &input, const QString &program, QVersionNumber (*running)(const HostFacts &),
              QString (*doubtOf)(const HostsByVersion &, const QString &leader), std::vector<Alert> &found)
{
    HostsByVersion hosts;
    for (auto it = input.facts.begin(); it != input.facts.end(); ++it) {
        if (const QVersionNumber version = running(it.value()); !version.isNull())
            hosts[version] << it.key();
    }
    if (hosts.size() < 2)
        return;
    QStringList where;
    for (auto it = hosts.begin(); it != hosts.end(); ++it)
        where << AlertText::tr("%1 on %2").arg(it.key().toString(), it.value().join(QStringLiteral(", ")));
    const QString doubt = doubtOf(hosts, input.status.leader);
    found.push_back(alertOn(
        {}, AlertKind::MixedVersions, doubt.isEmpty() ? AlertLevel::Notice : AlertLevel::Warning,
        AlertText::tr("The hosts run different versions of %1: %2.").arg(program, where.join(QStringLiteral("; "))),
        doubt.isEmpty() ? AlertText::tr("some hosts have not been updated yet; these versions are compatible") : doubt,
        withCommand(AlertText::tr("Update the remaining hosts."), taskCommand(TaskId::Update, "PROJECT"))));
    found.back().subject = program;
}

void addSecurityUpdates(const AlertInput &input, std::vector<Alert> &found)
{
    QStringList hosts;
    QStringList packages;
    for (const auto &[host, facts] : input.facts.asKeyValueRange()) {
        QStringList own = facts.securityUpdates;
        if (own.removeAll(QStringLiteral("?")) > 0)
            found.push_back(alertOn(
                host, AlertKind::SecurityUpdate, AlertLevel::Unknown,
                AlertText::tr("Could not list the security updates on %1: a package list is unreadable, or the package "
                              "manager timed out.")
                    .arg(host),
                {}, withCommand(AlertText::tr("List the updates."), taskCommand(TaskId::Update, "PROJECT --check"))));
        if (!own.isEmpty())
            hosts << host;
        packages << own;
    }
    packages.removeDuplicates();
    const QString comma = QStringLiteral(", ");
    if (!hosts.isEmpty())
        found.push_back(about(
            AlertKind::SecurityUpdate, AlertLevel::Warning,
            AlertText::tr("Security updates are pending on %1: %2.").arg(hosts.join(comma), packages.join(comma)),
            AlertText::tr("automatic updates skip the cluster’s packages"),
            withCommand(AlertText::tr("Install them in a rolling update."), taskCommand(TaskId::Update, "PROJECT"))));
}

} // namespace

void addVersions(const AlertSight &sight, std::vector<Alert> &found)
{
    const AlertInput &input = sight.input;
    for (const Host &host : input.project.hosts) {
        const auto facts = input.facts.constFind(host.name);
        if (facts == input.facts.constEnd())
            continue;
        const std::size_t before = found.size();
        addOlderThanInstalled(host, *facts, found);
        if (found.size() == before) // versions say it better
            addReplacedFiles(input.project, host, *facts, found);
    }
    addSecurityUpdates(input, found);
    addMixed(input, QStringLiteral("PostgreSQL"), runningPostgres, doubtOfPostgres, found);
    addMixed(input, QStringLiteral("Patroni"), runningPatroni, doubtOfPatroni, found);
    addMixed(input, QStringLiteral("etcd"), runningEtcd, doubtOfEtcd, found);
}

} // namespace howdah
