#include "ui/document/files/recent_project.h"

#include "core/cluster/alerts/alert_rules.h"
#include "core/cluster/status/cluster_operation.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QLocale>

#include <algorithm>

namespace howdah::ui {

namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(RecentProject)
};

constexpr int oldBackupDays = 2; // a full one a week and a differential one a day are the defaults

struct RecentHealth {
    State state;
    QString text;
};

QString wordsFor(State state)
{
    switch (state) {
    case State::Waiting: return Words::tr("Not deployed");
    case State::Ok: return Words::tr("Healthy");
    case State::Unknown: return Words::tr("Unknown: unreachable");
    default: return Words::tr("Needs attention");
    }
}

QString interruptedText(const QString &kind)
{
    return Words::tr("%1 interrupted").arg(operationTitle(kind));
}

QString spokenLanguage()
{
    return QLocale::languageToCode(QLocale().language());
}

RecentHealth verdictOf(const ClusterStatus &status, const QDateTime &when)
{
    const auto hosts = static_cast<qsizetype>(status.members.size());
    const auto missing = std::count_if(status.members.begin(), status.members.end(),
                                       [](const MemberStatus &member) { return !member.isListed(); });
    if (status.isLeaderUnknown())
        return {State::Unknown, Words::tr("Leader unknown")};
    if (status.etcdVoters > 0 && status.etcdHealthy * 2 <= status.etcdVoters && status.etcd.spare() < 0)
        return {State::Problem, Words::tr("etcd %1 of %2 members").arg(status.etcdHealthy).arg(status.etcdVoters)};
    if (status.leader.isEmpty())
        return {State::Problem, Words::tr("No leader")};
    if (missing > 0)
        return {State::Problem, Words::tr("%1 of %2 members").arg(hosts - missing).arg(hosts)};
    if (status.etcdHealthy < status.etcdVoters)
        return {State::Warning, Words::tr("etcd %1 of %2 members").arg(status.etcdHealthy).arg(status.etcdVoters)};
    if (!status.unreachable.isEmpty())
        return {State::Warning,
                Words::tr("%n host(s) unreachable", nullptr, static_cast<int>(status.unreachable.size()))};
    const auto silent = std::find_if(status.members.begin(), status.members.end(),
                                     [](const MemberStatus &member) { return member.takesClients() == false; });
    if (silent != status.members.end())
        return {State::Problem, Words::tr("%1 is not accepting connections").arg(silent->name)};
    const auto unlisted = std::ranges::find(status.members, false, &MemberStatus::inProject);
    if (unlisted != status.members.end())
        return {State::Warning, Words::tr("%1 is not in the project").arg(unlisted->name)};
    if (!status.isHealthy())
        return {State::Warning, Words::tr("A member is not replicating")};
    if (status.paused)
        return {State::Warning, Words::tr("Failover is paused")};
    if (!status.backups.empty()) {
        const auto days = QDateTime::fromSecsSinceEpoch(status.backups.back().stopped, Qt::UTC).daysTo(when);
        if (days > oldBackupDays)
            return {State::Warning, Words::tr("Last backup %n day(s) old", nullptr, static_cast<int>(days))};
    }
    return {State::Ok, wordsFor(State::Ok)};
}

/// The short words stay, unless an alert knows of worse: a disk that fills, a certificate that ends.
RecentHealth withAlerts(const RecentHealth &verdict, const std::vector<Alert> &alerts)
{
    const auto unexpected = std::ranges::find(alerts, false, &Alert::isExpected);
    if (unexpected != alerts.end() && unexpected->kind == AlertKind::Decommissioned)
        return {State::Off, unexpected->what};
    const auto running = std::ranges::find(alerts, AlertKind::OperationRunning, &Alert::kind);
    const bool isExplained = verdict.state == State::Ok || std::ranges::any_of(alerts, &Alert::isExpected);
    if (running != alerts.end() && unexpected->level == AlertLevel::Notice && isExplained)
        return {verdict.state == State::Ok ? State::Running : verdict.state, running->what};
    if (alerts.empty() || alerts.front().level > AlertLevel::Warning)
        return verdict;
    const State state = alerts.front().level == AlertLevel::Problem ? State::Problem : State::Warning;
    return worse(state, verdict.state) == verdict.state ? verdict : RecentHealth{state, alerts.front().what};
}

/// The interruption comes first, but hides no other fault.
RecentHealth withInterruption(const RecentHealth &verdict, const Alert &interruption, std::vector<Alert> alerts)
{
    std::erase_if(alerts, [&](const Alert &alert) { return alert.kind == interruption.kind || alert.isExpected; });
    const RecentHealth other = withAlerts(verdict, alerts);
    const State state = interruption.level == AlertLevel::Problem ? State::Problem : State::Warning;
    const QString text = interruptedText(interruption.subject);
    return {worse(state, other.state),
            other.state == State::Ok ? text : QStringLiteral("%1 · %2").arg(text, other.text)};
}

void remember(RecentProject &entry, State state, const QDateTime &when)
{
    const qint64 cell = when.toSecsSinceEpoch() / historyCell;
    const auto before = entry.history.constFind(cell);
    entry.history.insert(cell, before == entry.history.cend() ? state : worse(*before, state));
    while (!entry.history.isEmpty() && entry.history.firstKey() <= cell - historyCells)
        entry.history.erase(entry.history.begin());
}

QString timeText(const QDateTime &time)
{
    return time.isValid() ? time.toUTC().toString(Qt::ISODate) : QString();
}

QDateTime timeFrom(const QJsonValue &value)
{
    return QDateTime::fromString(value.toString(), Qt::ISODate).toUTC();
}

QJsonObject toJson(const SeenCluster &seen)
{
    QJsonArray members;
    for (const SeenMember &member : seen.members)
        members.append(QJsonObject{{QStringLiteral("name"), member.name},
                                   {QStringLiteral("role"), name(member.role)},
                                   {QStringLiteral("lag"), member.lag ? QJsonValue(*member.lag) : QJsonValue()}});
    return {{QStringLiteral("timeline"), seen.timeline},
            {QStringLiteral("members"), members},
            {QStringLiteral("etcd_voters"), seen.etcdVoters},
            {QStringLiteral("etcd_healthy"), seen.etcdHealthy},
            {QStringLiteral("backup_type"), seen.backupType},
            {QStringLiteral("backup_ended"), timeText(seen.backupEnded)},
            {QStringLiteral("restorable_since"), timeText(seen.restorableSince)},
            {QStringLiteral("versions"), QJsonArray::fromStringList(seen.versions)},
            {QStringLiteral("disk_percent"), seen.diskPercent ? QJsonValue(*seen.diskPercent) : QJsonValue()},
            {QStringLiteral("disk_host"), seen.diskHost},
            {QStringLiteral("disk_mount"), seen.diskMount},
            {QStringLiteral("restore_tested"), timeText(seen.restoreTested)},
            {QStringLiteral("restore_test_failed"), seen.restoreTestFailed}};
}

SeenCluster seenFrom(const QJsonObject &object)
{
    SeenCluster seen;
    seen.timeline = object.value(QLatin1String("timeline")).toInt();
    for (const QJsonValue entry : object.value(QLatin1String("members")).toArray()) {
        SeenMember member{
            entry[QLatin1String("name")].toString(), parseMemberRole(entry[QLatin1String("role")].toString()), {}};
        if (const QJsonValue lag = entry[QLatin1String("lag")]; lag.isDouble())
            member.lag = lag.toInteger();
        seen.members.push_back(member);
    }
    seen.etcdVoters = object.value(QLatin1String("etcd_voters")).toInt();
    seen.etcdHealthy = object.value(QLatin1String("etcd_healthy")).toInt();
    seen.backupType = object.value(QLatin1String("backup_type")).toString();
    seen.backupEnded = timeFrom(object.value(QLatin1String("backup_ended")));
    seen.restorableSince = timeFrom(object.value(QLatin1String("restorable_since")));
    seen.versions = object.value(QLatin1String("versions")).toVariant().toStringList();
    if (const QJsonValue disk = object.value(QLatin1String("disk_percent")); disk.isDouble())
        seen.diskPercent = disk.toInt();
    seen.diskHost = object.value(QLatin1String("disk_host")).toString();
    seen.diskMount = object.value(QLatin1String("disk_mount")).toString();
    seen.restoreTested = timeFrom(object.value(QLatin1String("restore_tested")));
    seen.restoreTestFailed = object.value(QLatin1String("restore_test_failed")).toBool();
    return seen;
}

void addDisksAndTests(SeenCluster &seen, const Project &project, const ClusterStatus &status, const ClusterFacts &facts)
{
    for (const Host &host : project.hosts) {
        const std::optional<DiskUsage> disk = fullestDisk(project, host, facts.value(host.name));
        if (disk && disk->percent > seen.diskPercent.value_or(-1)) {
            seen.diskPercent = disk->percent;
            seen.diskMount = disk->mount;
            seen.diskHost = host.name;
        }
    }
    std::vector<QDateTime> passed; // an invalid time is the smallest
    for (const RestoreTestStatus &tests : status.restoreTests) {
        passed.push_back(tests.lastPassed ? tests.lastPassed->finished : QDateTime());
        seen.restoreTestFailed =
            seen.restoreTestFailed || (tests.last && tests.last->result == RestoreTestResult::Failed);
    }
    if (!passed.empty())
        seen.restoreTested = std::ranges::min(passed);
}

} // namespace

QString RecentProject::summary() const
{
    if (!counts)
        return software;
    QStringList parts;
    if (counts->databases > 0)
        parts << Words::tr("%n database host(s)", nullptr, counts->databases);
    if (counts->balancers > 0)
        parts << Words::tr("%n load balancer(s)", nullptr, counts->balancers);
    return (parts.isEmpty() ? Words::tr("no hosts yet") : parts.join(QStringLiteral(", "))) + QStringLiteral(" · ")
           + software;
}

RecentProject describeProject(const Project &project, const QString &path)
{
    RecentProject entry;
    entry.path = path;
    entry.name = project.cluster;
    const auto count = [&](Role role) { return static_cast<int>(project.withRole(role).size()); };
    entry.counts = HostCounts{count(Role::Postgres), count(Role::Haproxy)};
    QStringList parts;
    parts << (project.postgres.version > 0 ? QStringLiteral("PostgreSQL %1").arg(project.postgres.version)
                                           : QStringLiteral("PostgreSQL"));
    for (const QString &extension : project.postgres.extensions) {
        if (extension.compare(QLatin1String("timescaledb"), Qt::CaseInsensitive) == 0)
            parts << QStringLiteral("TimescaleDB");
        if (extension.compare(QLatin1String("postgis"), Qt::CaseInsensitive) == 0)
            parts << QStringLiteral("PostGIS");
    }
    entry.software = parts.join(QStringLiteral(" · "));
    for (const Host &host : project.hosts)
        entry.hosts << host.name << host.address;
    entry.reachedThrough = project.ssh.jumpHost;
    entry.state = State::Waiting;
    entry.stateText = wordsFor(entry.state);
    entry.when = QFileInfo(path).lastModified().toUTC();
    return entry;
}

void observe(RecentProject &entry, const Project &project, const ClusterStatus &status, const ClusterFacts &facts,
             const QDateTime &when, const std::vector<Alert> &alerts)
{
    if (facts.isEmpty()) {
        observeNothing(entry, {}, when);
        return;
    }
    const auto interruption = std::ranges::find(alerts, AlertKind::OperationInterrupted, &Alert::kind);
    const bool isInterrupted = interruption != alerts.end();
    const RecentHealth verdict = isInterrupted ? withInterruption(verdictOf(status, when), *interruption, alerts)
                                               : withAlerts(verdictOf(status, when), alerts);
    entry.unfinished = isInterrupted ? interruption->subject : QString();
    entry.state = verdict.state;
    entry.stateText = verdict.text;
    entry.when = when;
    entry.whenWord = WhenWord::Seen;
    remember(entry, verdict.state, when);

    SeenCluster seen;
    for (const MemberStatus &member : status.members) {
        seen.members.push_back({member.name, member.role, member.behind()});
        seen.timeline = std::max(seen.timeline, member.timeline);
    }
    seen.etcdVoters = status.etcdVoters;
    seen.etcdHealthy = status.etcdHealthy;
    if (!status.backups.empty()) {
        seen.backupType = status.backups.back().type;
        seen.backupEnded = QDateTime::fromSecsSinceEpoch(status.backups.back().stopped, Qt::UTC);
        seen.restorableSince = QDateTime::fromSecsSinceEpoch(status.backups.front().stopped, Qt::UTC);
    }
    for (const HostFacts &host : facts) {
        if (!host.patroni)
            continue;
        const int number = host.patroni->value(QLatin1String("server_version")).toInt();
        if (number > 0)
            seen.versions << QStringLiteral("PostgreSQL %1.%2").arg(number / 10000).arg(number % 10000);
        const QString patroni = (*host.patroni)[QLatin1String("patroni")][QLatin1String("version")].toString();
        if (!patroni.isEmpty())
            seen.versions << QStringLiteral("Patroni %1").arg(patroni);
    }
    addDisksAndTests(seen, project, status, facts);
    seen.versions.removeDuplicates();
    seen.versions.sort(Qt::CaseInsensitive);
    std::reverse(seen.versions.begin(), seen.versions.end());
    entry.seen = std::move(seen);
}

void observeUnfinished(RecentProject &entry, bool hasEnded, const QDateTime &when)
{
    entry.unfinished = QStringLiteral("deploy");
    entry.state = State::Warning;
    // The second text is also true after a crash.
    entry.stateText = hasEnded ? interruptedText(entry.unfinished) : Words::tr("Deployment not finished");
    entry.when = when;
    entry.whenWord = WhenWord::Ended;
}

void observeNothing(RecentProject &entry, const QString &why, const QDateTime &when)
{
    entry.state = State::Unknown;
    entry.stateText = why.isEmpty() ? wordsFor(entry.state) : why;
    if (!entry.unfinished.isEmpty())
        entry.stateText = QStringLiteral("%1 · %2").arg(interruptedText(entry.unfinished), entry.stateText);
    entry.when = when;
    entry.whenWord = WhenWord::Tried;
}

QJsonObject toJson(const RecentProject &entry)
{
    QJsonObject history;
    for (auto cell = entry.history.cbegin(); cell != entry.history.cend(); ++cell)
        history.insert(QString::number(cell.key()), static_cast<int>(cell.value()));
    QJsonObject object{{QStringLiteral("path"), entry.path},
                       {QStringLiteral("name"), entry.name},
                       {QStringLiteral("summary"), entry.software},
                       {QStringLiteral("hosts"), QJsonArray::fromStringList(entry.hosts)},
                       {QStringLiteral("tags"), QJsonArray::fromStringList(entry.tags)},
                       {QStringLiteral("reached_through"), entry.reachedThrough},
                       {QStringLiteral("secrets"), entry.secrets},
                       {QStringLiteral("production"), entry.isProduction},
                       {QStringLiteral("state"), static_cast<int>(entry.state)},
                       {QStringLiteral("state_text"), entry.stateText},
                       {QStringLiteral("unfinished"), entry.unfinished},
                       {QStringLiteral("language"), spokenLanguage()},
                       {QStringLiteral("when"), timeText(entry.when)},
                       {QStringLiteral("when_word"), static_cast<int>(entry.whenWord)},
                       {QStringLiteral("history"), history}};
    if (entry.counts) {
        object.insert(QStringLiteral("databases"), entry.counts->databases);
        object.insert(QStringLiteral("balancers"), entry.counts->balancers);
    }
    if (entry.seen)
        object.insert(QStringLiteral("seen"), toJson(*entry.seen));
    return object;
}

std::optional<RecentProject> recentProjectFrom(const QJsonObject &object)
{
    RecentProject entry;
    entry.path = object.value(QLatin1String("path")).toString();
    if (entry.path.isEmpty())
        return std::nullopt;
    const auto state = [](const QJsonValue &value) {
        const int number = value.toInt(-1);
        return number >= 0 && number <= static_cast<int>(State::Off) ? static_cast<State>(number) : State::Unknown;
    };
    entry.name = object.value(QLatin1String("name")).toString();
    entry.software = object.value(QLatin1String("summary")).toString();
    if (const QJsonValue databases = object.value(QLatin1String("databases")); databases.isDouble())
        entry.counts = HostCounts{databases.toInt(), object.value(QLatin1String("balancers")).toInt()};
    entry.hosts = object.value(QLatin1String("hosts")).toVariant().toStringList();
    entry.tags = object.value(QLatin1String("tags")).toVariant().toStringList();
    entry.reachedThrough = object.value(QLatin1String("reached_through")).toString();
    entry.secrets = object.value(QLatin1String("secrets")).toString();
    entry.isProduction = object.value(QLatin1String("production")).toBool();
    entry.state = state(object.value(QLatin1String("state")));
    const bool isUnderstood = object.value(QLatin1String("language")).toString(spokenLanguage()) == spokenLanguage();
    entry.unfinished = object.value(QLatin1String("unfinished")).toString();
    entry.stateText = isUnderstood                 ? object.value(QLatin1String("state_text")).toString()
                      : entry.unfinished.isEmpty() ? wordsFor(entry.state)
                                                   : interruptedText(entry.unfinished);
    entry.when = timeFrom(object.value(QLatin1String("when")));
    entry.whenWord = static_cast<WhenWord>(std::clamp(object.value(QLatin1String("when_word")).toInt(), 0, 3));
    if (object.contains(QLatin1String("seen")))
        entry.seen = seenFrom(object.value(QLatin1String("seen")).toObject());
    const QJsonObject history = object.value(QLatin1String("history")).toObject();
    for (auto cell = history.begin(); cell != history.end(); ++cell) {
        bool isNumber = false;
        const qint64 key = cell.key().toLongLong(&isNumber);
        if (isNumber)
            entry.history.insert(key, state(cell.value()));
    }
    return entry;
}

} // namespace howdah::ui
