#include "core/cluster/alerts/alert_rules.h"

#include "core/cluster/status/local_commits.h"
#include "core/project/availability/effective_patroni.h"

#include "core/base/sql_text.h"

#include <algorithm>

namespace howdah {

namespace {

void addSequenceAlert(const AlertLimits &limits, const SequenceFact &sequence, std::vector<Alert> &found)
{
    if (sequence.used < limits.sequenceWarningPercent / 100.0)
        return;
    QString sql = QStringLiteral("ALTER SEQUENCE %1 AS bigint NO %2")
                      .arg(sequence.name, QLatin1String(sequence.descending ? "MINVALUE" : "MAXVALUE"));
    QString next = AlertText::tr("Extend the range in that database: %1.");
    if (!sequence.column.isEmpty()) {
        sql.prepend(QStringLiteral("ALTER TABLE %1 ALTER %2 TYPE bigint; ").arg(sequence.table, sequence.column));
        next = AlertText::tr("Extend the range in that database; this locks and rewrites the table: %1.");
    }
    found.push_back(
        alertOn({}, AlertKind::SequenceLimit,
                sequence.used < limits.sequenceProblemPercent / 100.0 ? AlertLevel::Warning : AlertLevel::Problem,
                AlertText::tr("Sequence %1 in database %2 has used %3 % of its range.")
                    .arg(sequence.name, sequence.database,
                         QString::number(static_cast<int>(std::min(sequence.used, 1.0) * 100))),
                AlertText::tr("inserts will fail when the sequence reaches its limit"), next.arg(sql)));
    found.back().subject = sequence.database + QLatin1Char('/') + sequence.name;
}

void addHealthAlerts(const AlertLimits &limits, const HealthFacts &health, std::vector<Alert> &found)
{
    constexpr size_t mostSequences = 10;
    for (size_t i = 0; i < std::min(health.sequences.size(), mostSequences); ++i)
        addSequenceAlert(limits, health.sequences[i], found);
    if (!health.md5Roles.isEmpty())
        found.push_back(alertOn(
            {}, AlertKind::Md5Password, AlertLevel::Warning,
            AlertText::tr("These roles cannot log in with their MD5 passwords: %1.")
                .arg(health.md5Roles.mid(0, 10).join(QStringLiteral(", "))),
            AlertText::tr("pg_hba.conf requires SCRAM-SHA-256"),
            AlertText::tr("Set each password again in psql on the leader: SET password_encryption = 'scram-sha-256'; "
                          "\\password %1")
                .arg(sqlIdentifier(health.md5Roles.first()))));
    if (!health.databaseFault.isEmpty()) {
        found.push_back(alertOn({}, AlertKind::CheckIncomplete, AlertLevel::Unknown,
                                AlertText::tr("The sequences of some databases could not be checked."),
                                health.databaseFault,
                                AlertText::tr("If this persists, query pg_sequences in each database on the leader.")));
        found.back().subject = QStringLiteral("databases");
    }
}

struct SafeSetting {
    const char *name;
    const char *value;
    AlertLevel level;
    QString risk;
};

/// Applies wherever the value comes from. The comparison with the project misses a value that the project itself sets.
void addUnsafeSetting(const ClusterFacts &facts, const SafeSetting &safe, std::vector<Alert> &found)
{
    const QString name = QLatin1String(safe.name);
    QStringList hosts;
    SettingFact unsafe;
    for (auto host = facts.cbegin(); host != facts.cend(); ++host) {
        const SettingFact fact = host->settings ? host->settings->inForce.value(name) : SettingFact();
        if (fact.value.isEmpty() || fact.value == QLatin1String(safe.value))
            continue;
        hosts << host.key();
        unsafe = fact;
    }
    if (hosts.isEmpty())
        return;
    const QString members = hosts.join(QStringLiteral(", "));
    found.push_back(alertOn(
        {}, AlertKind::UnsafeSetting, safe.level, AlertText::tr("%1 is %2 on %3.").arg(name, unsafe.value, members),
        safe.risk,
        unsafe.file.endsWith(QLatin1String("/postgresql.auto.conf"))
            ? AlertText::tr("Run on %1: ALTER SYSTEM RESET %2; SELECT pg_reload_conf().").arg(members, name)
            : AlertText::tr("Set %1 to %2 in postgres.parameters and deploy.").arg(name, QLatin1String(safe.value))));
    found.back().subject = name;
}

} // namespace

void addDatabaseAlerts(const AlertSight &sight, std::vector<Alert> &found)
{
    const QString noVacuum = AlertText::tr("autovacuum does not remove dead rows or update statistics");
    const QString hidesDamage = AlertText::tr("queries ignore corrupt pages and can return wrong results");
    for (const SafeSetting &safe : std::initializer_list<SafeSetting>{
             {"fsync", "on", AlertLevel::Problem, AlertText::tr("a power failure can corrupt the database")},
             {"full_page_writes", "on", AlertLevel::Warning,
              AlertText::tr("a power failure can corrupt pages, and pg_rewind cannot rejoin a former leader")},
             {"autovacuum", "on", AlertLevel::Warning, noVacuum},
             {"track_counts", "on", AlertLevel::Warning, noVacuum},
             {"zero_damaged_pages", "off", AlertLevel::Warning, hidesDamage},
             {"ignore_checksum_failure", "off", AlertLevel::Warning, hidesDamage}})
        addUnsafeSetting(sight.input.facts, safe, found);
    ClusterFacts candidates = sight.input.facts; // a delayed replica that is tagged nofailover is intended
    for (const MemberStatus &member : sight.input.status.members) {
        if (member.noFailover)
            candidates.remove(member.name);
    }
    addUnsafeSetting(candidates,
                     {"recovery_min_apply_delay", "0", AlertLevel::Warning,
                      AlertText::tr("a failover waits until the new leader has replayed the delayed WAL, and Patroni "
                                    "ignores restore_command")},
                     found);
    const auto leader = sight.input.facts.constFind(sight.input.status.leader);
    if (leader != sight.input.facts.constEnd() && serverCommitsLocally(*leader)
        && sight.input.status.patroni.synchronousMode != SynchronousMode::Off) {
        found.push_back(alertOn({}, AlertKind::UnsafeSetting, AlertLevel::Warning,
                                AlertText::tr("Commits do not wait for the synchronous standby."),
                                AlertText::tr("synchronous_commit is off or local, so a failover can lose them"),
                                AlertText::tr("Set synchronous_commit to on in postgres.parameters and deploy.")));
        found.back().subject = QStringLiteral("synchronous_commit");
    }
    if (const PatroniSettings &patroni = sight.input.status.patroni;
        patroni.synchronousMode == SynchronousMode::Off && patroni.maximumLagOnFailover >= unlimitedLag) {
        found.push_back(alertOn({}, AlertKind::UnsafeSetting, AlertLevel::Problem,
                                AlertText::tr("A failover can promote a replica that lags by any amount."),
                                AlertText::tr("synchronous mode is off, and maximum_lag_on_failover has no limit"),
                                byDeploying(AlertText::tr("Deploy the project, which sets both."))));
        found.back().subject = QStringLiteral("maximum_lag_on_failover");
    }
    if (leader != sight.input.facts.constEnd() && leader->live && leader->health)
        addHealthAlerts(sight.limits, *leader->health, found);
}

} // namespace howdah
