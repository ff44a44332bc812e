#include "core/monitoring/prometheus_files.h"

#include "core/cluster/alerts/alerts.h"
#include "core/monitoring/prometheus_template.h"
#include "core/project/availability/effective_patroni.h"
#include "core/project/availability/pooler.h"
#include "core/project/availability/virtual_ip.h"
#include "core/project/calendar.h"
#include "core/project/layout/disk_layout.h"
#include "core/project/member_slot.h"
#include "core/project/repositories.h"
#include "core/project/site/peer_site.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah {

namespace {

using RuleFields = QMap<QString, QString>;

constexpr qint64 secondsPerDay = 86400;

/// A pattern for a label. Any character that would need an escape in the pattern, PromQL or YAML becomes a dot.
QString anyLabelOf(QStringList values)
{
    static const QRegularExpression special(QStringLiteral("[^A-Za-z0-9_/-]"));
    for (QString &value : values)
        value.replace(special, QStringLiteral("."));
    values.sort();
    values.removeDuplicates();
    return values.join(QLatin1Char('|'));
}

template <typename Predicate> QString hostsWhere(const Project &project, Predicate matches)
{
    QStringList names;
    for (const Host &host : project.hosts) {
        if (matches(host))
            names << host.name;
    }
    return anyLabelOf(names);
}

/// The longest time between two runs of any of these schedules, in seconds. Absent if there is none, or one cannot be parsed.
std::optional<qint64> longestScheduleGap(QStringList schedules)
{
    schedules.removeAll(QString());
    std::vector<CalendarEvent> events;
    for (const QString &schedule : std::as_const(schedules)) {
        const std::optional<CalendarEvent> event = parseCalendar(schedule);
        if (!event)
            return std::nullopt;
        events.push_back(*event);
    }
    // More than a week of hourly runs.
    constexpr int runs = 200;
    std::optional<qint64> longest;
    QDateTime later(QDate(2030, 1, 1), QTime(0, 0), Qt::UTC);
    for (int run = 0; run < runs; ++run) {
        QDateTime earlier;
        for (const CalendarEvent &event : events) {
            const std::optional<QDateTime> due = lastDue(event, later.addSecs(-1));
            if (due && (!earlier.isValid() || *due > earlier))
                earlier = *due;
        }
        if (!earlier.isValid())
            break;
        longest = std::max(longest.value_or(0), earlier.secsTo(later));
        later = earlier;
    }
    return longest;
}

/// A full backup also counts as a differential one that was due.
std::vector<RuleFields> backupDeadlines(const Project &project, const AlertLimits &limits)
{
    std::vector<RuleFields> deadlines;
    for (const Repository &repository : repositoriesOf(project)) {
        const auto add = [&](bool isFull, const std::optional<qint64> &gap) {
            if (gap)
                deadlines.push_back(
                    {{QStringLiteral("repo"), QString::number(repository.number)},
                     {QStringLiteral("type"), isFull ? QStringLiteral("full") : QStringLiteral("any")},
                     {QStringLiteral("what"), isFull ? QStringLiteral("full backup") : QStringLiteral("backup")},
                     {QStringLiteral("option"), isFull ? QStringLiteral("full") : QStringLiteral("diff")},
                     {QStringLiteral("seconds"), QString::number(*gap + limits.backupOverdueHours * 3600LL)}});
        };
        add(true, longestScheduleGap({repository.fullSchedule}));
        if (!repository.differentialSchedule.isEmpty() || !repository.incrementalSchedule.isEmpty())
            add(false, longestScheduleGap(
                           {repository.fullSchedule, repository.differentialSchedule, repository.incrementalSchedule}));
    }
    return deadlines;
}

/// In seconds. A test has one day to finish. "" = no tests are scheduled.
QString restoreTestDeadline(const Project &project)
{
    const QString &schedule = project.backup.test.schedule;
    if (schedule.isEmpty() || project.backup.type == RepositoryType::None)
        return {};
    const qint64 gap = longestScheduleGap({schedule}).value_or(mostDaysBetween(schedule) * secondsPerDay);
    return QString::number(gap + secondsPerDay);
}

/// The parts of collect_metrics.sh that each host must report, with the age at which they are stale.
std::vector<RuleFields> expectedCollectorParts(const Project &project)
{
    std::vector<RuleFields> parts;
    const auto add = [&](const QString &part, const QString &hosts, int seconds) {
        parts.push_back({{QStringLiteral("part"), part},
                         {QStringLiteral("hosts"), hosts},
                         {QStringLiteral("seconds"), QString::number(seconds)}});
    };
    const QString members = hostsWhere(project, [](const Host &host) { return host.has(Role::Postgres); });
    add(QStringLiteral("sql"), members, 90);
    add(QStringLiteral("settings"), members, 600);
    if (project.backup.type != RepositoryType::None)
        add(QStringLiteral("restore_test"), members, 90);
    for (const Repository &repository : repositoriesOf(project))
        add(QStringLiteral("repo%1").arg(repository.number), members, 600);
    if (project.security.tls)
        add(QStringLiteral("certificates"),
            hostsWhere(project, [](const Host &host) { return host.has(Role::Postgres) || host.has(Role::Etcd); }),
            600);
    const QString balancers = hostsWhere(project, [](const Host &host) { return host.has(Role::Haproxy); });
    if (!project.withRole(Role::Haproxy).empty())
        add(QStringLiteral("balancer"), balancers, 90);
    if (hasPooler(project))
        add(QStringLiteral("pooler"), balancers, 90);
    if (hasVirtualIp(project))
        add(QStringLiteral("virtual_ip"), balancers, 90);
    return parts;
}

/// Every directory that can be the mount point of the cluster's data or logs. Other filesystems may be read-only on purpose.
QString writtenMounts(const Project &project)
{
    QStringList directories = externalDirectories(project) + project.disks.mountPoints;
    directories << project.postgres.dataParent << etcdDataParent(project) << QStringLiteral("/var/lib/postgresql")
                << QStringLiteral("/var/lib/pgsql") << QStringLiteral("/var/log");
    for (const Repository &repository : repositoriesOf(project)) {
        if (repository.type == RepositoryType::Host)
            directories << repository.path;
    }
    QStringList mounts{QStringLiteral("/")};
    for (const QString &directory : std::as_const(directories)) {
        QString path;
        for (const QString &part : directory.split(QLatin1Char('/'), Qt::SkipEmptyParts)) {
            path += QLatin1Char('/') + part;
            mounts << path;
        }
    }
    return anyLabelOf(mounts);
}

std::vector<RuleFields> synchronousRule(const Project &project)
{
    if (effectivePatroni(project).synchronousMode == SynchronousMode::Off)
        return {};
    const bool isStrict = project.patroni.synchronousMode == SynchronousMode::Strict;
    const RuleFields fields{
        {QStringLiteral("effect"),
         isStrict ? QStringLiteral("In strict synchronous mode, all commits are blocked.")
                  : QStringLiteral("New commits exist only on the leader, and automatic failover is not possible.")}};
    return {fields};
}

RuleFields ruleThresholds(const Project &project)
{
    const qint64 ttl = project.patroni.ttl;
    // An election gets the ttl and 30 s, but a loss of write service is reported within two minutes with any ttl.
    constexpr qint64 longestElection = 60;
    RuleFields fields{{QStringLiteral("interval"), QString::number(ruleIntervalSeconds)},
                      {QStringLiteral("ttl"), QString::number(ttl)},
                      {QStringLiteral("twice_ttl"), QString::number(2 * ttl)},
                      {QStringLiteral("leaderless"), QString::number(std::min(ttl + 30, longestElection))},
                      {QStringLiteral("maximum_lag"), QString::number(project.patroni.maximumLagOnFailover)},
                      {QStringLiteral("restore_tests"), restoreTestDeadline(project)}};
    const int objective = project.backup.type == RepositoryType::None ? 0 : project.backup.restoreObjectiveMinutes;
    fields.insert(QStringLiteral("restore_objective"), objective > 0 ? QString::number(objective * 60) : QString());
    for (const AlertThreshold &threshold : alertThresholds())
        fields.insert(QLatin1String(threshold.key), QString::number(project.thresholds.*threshold.value));
    return fields;
}

} // namespace

QByteArray alertRules(const Project &project, bool withMonitors)
{
    TemplateValues values;
    values.text = ruleThresholds(project);
    values.text.insert(QStringLiteral("cluster"), project.cluster);
    values.text.insert(QStringLiteral("own"), QStringLiteral("{cluster=\"%1\"}").arg(project.cluster));
    const auto addSelector = [&](const QString &service) {
        values.text.insert(service, QStringLiteral("{job=\"%1\"}").arg(scrapeJobName(project, service)));
    };
    const auto addService = [&](const QString &service, Role role) {
        addSelector(service);
        if (!project.withRole(role).empty())
            values.lists[QStringLiteral("jobs")].push_back({{QStringLiteral("service"), service}});
    };
    addSelector(QStringLiteral("node"));
    addService(QStringLiteral("patroni"), Role::Postgres);
    addService(QStringLiteral("etcd"), Role::Etcd);
    addService(QStringLiteral("haproxy"), Role::Haproxy);

    QStringList memberSlots;
    for (const Host *member : project.withRole(Role::Postgres))
        memberSlots << memberSlotName(member->name);
    values.text.insert(QStringLiteral("replicas"), QString::number(std::max<qsizetype>(memberSlots.size() - 1, 0)));
    values.text.insert(QStringLiteral("member_slots"), anyLabelOf(memberSlots));
    values.text.insert(QStringLiteral("balanced_members"), hostsWhere(project, [](const Host &host) {
                           return host.has(Role::Postgres) && !host.tags.noLoadBalance;
                       }));
    values.text.insert(QStringLiteral("candidates"), hostsWhere(project, [](const Host &host) {
                           return host.has(Role::Postgres) && !host.tags.noFailover;
                       }));
    values.text.insert(QStringLiteral("fallback_effect"),
                       QLatin1String(project.haproxy.readFallback ? " Readers are routed to the leader." : ""));
    values.text.insert(QStringLiteral("lag_check"),
                       QLatin1String(project.haproxy.maximumReplicaLag > 0
                                         ? ", and that their lag is below haproxy.maximum_replica_lag"
                                         : ""));
    values.text.insert(QStringLiteral("written_mounts"), writtenMounts(project));
    values.lists.insert(QStringLiteral("synchronous"), synchronousRule(project));
    values.lists.insert(QStringLiteral("backups"), backupDeadlines(project, project.thresholds));
    values.lists.insert(QStringLiteral("parts"), expectedCollectorParts(project));
    values.flags.insert(QStringLiteral("monitors"), withMonitors);
    values.flags.insert(QStringLiteral("two_sites"), hasPeerSite(project));
    values.text.insert(QStringLiteral("peer"), project.peerSite.cluster);
    values.text.insert(
        QStringLiteral("unless_standby"),
        hasPeerSite(project)
            ? QStringLiteral(" unless on (cluster) howdah:standby_site{cluster=\"%1\"}").arg(project.cluster)
            : QString());
    values.flags.insert(QStringLiteral("pooler"), hasPooler(project));
    values.flags.insert(QStringLiteral("virtual_ip"), hasVirtualIp(project));
    return renderWithBraces(QStringLiteral("availability_rules.yml"), values)
           + renderWithBraces(QStringLiteral("endpoint_rules.yml"), values)
           + (hasPeerSite(project) ? renderWithBraces(QStringLiteral("site_rules.yml"), values) : QByteArray())
           + renderWithBraces(QStringLiteral("check_rules.yml"), values)
           + renderWithBraces(QStringLiteral("data_rules.yml"), values);
}

} // namespace howdah
