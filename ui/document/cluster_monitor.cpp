#include "ui/document/cluster_monitor.h"

#include "core/cluster/alerts/alert_causes.h"
#include "core/cluster/journal/host_history.h"
#include "core/cluster/status/cluster_operation.h"
#include "core/cluster/status/member_list.h"
#include "ui/document/hand_over.h"

#include <algorithm>
#include <utility>

namespace howdah::ui {

namespace {

/// The hosts' answers of so many milliseconds are looked at together: a picture for each of them would say little more.
constexpr int gatherTime = 150;
constexpr qint64 keptHistory = 30LL * 60 * 1000; // milliseconds
constexpr qint64 longSilence = 5000;             // of a leader's host
constexpr qint64 longestHurry = 3LL * 60 * 1000; // a cluster may stay without a leader for days

/// The answer, and what was known before of all that it was not asked about.
HostFacts answered(const HostSample &sample, std::optional<HostFacts> before)
{
    HostFacts facts = *sample.facts;
    if (!before)
        return facts;
    if (serverStart(facts) != serverStart(*before))
        before->settings.reset();
    if (!facts.health && !(facts.live && facts.live->inRecovery))
        facts.health = before->health;
    if (facts.directorySizes.isEmpty())
        facts.directorySizes = before->directorySizes;
    if (facts.dataParts.empty()) {
        facts.dataParts = before->dataParts;
        facts.partialCopies = before->partialCopies;
        facts.largestPaths = before->largestPaths;
    }
    switch (sample.look) {
    case Look::Repository: return facts;
    case Look::Services:
        facts.backupInfo = std::move(before->backupInfo);
        facts.backupFault = std::move(before->backupFault);
        facts.secondBackupInfo = std::move(before->secondBackupInfo);
        facts.secondBackupFault = std::move(before->secondBackupFault);
        facts.patroniHistory = std::move(before->patroniHistory);
        facts.patroniKeys = std::move(before->patroniKeys);
        facts.member = std::move(before->member);
        // What is in force says something only beside the configuration of that moment.
        if (facts.patroniConfig == before->patroniConfig)
            facts.settings = std::move(before->settings);
        return facts;
    case Look::Patroni:
        before->clock = facts.clock;
        before->clockSkew = facts.clockSkew;
        // What its server did was seen beside a Patroni that has gone since, and may have ended it.
        if (!facts.patroni && before->patroni)
            before->live.reset();
        // A run that has ended stays until the facts that it explains are read again.
        if (!facts.operations.runs.empty())
            before->operations.runs = std::move(facts.operations.runs);
        if (facts.operations.upgrade)
            before->operations.upgrade = facts.operations.upgrade;
        before->patroni = std::move(facts.patroni);
        before->patroniCluster = std::move(facts.patroniCluster);
        return std::move(*before);
    }
    return facts;
}

/// Without the settings of daily work, on which no poll depends.
Project polledPartOf(Project project)
{
    project.postgres.users = {};
    project.postgres.databases = {};
    project.postgres.parameters = {};
    project.postgres.clientNetworks = {};
    project.acceptedWarnings = {};
    return project;
}

} // namespace

ClusterMonitor::ClusterMonitor(TransportFactory factory, QString knownHostsFile, QObject *parent)
    : QObject(parent), connect_(std::move(factory)), knownHostsFile_(std::move(knownHostsFile))
{
    gather_.setSingleShot(true);
    gather_.setInterval(gatherTime);
    connect(&gather_, &QTimer::timeout, this, &ClusterMonitor::conclude);
}

ClusterMonitor::~ClusterMonitor()
{
    stop();
}

void ClusterMonitor::begin(const Project &project)
{
    stop();
    project_ = project;
    hosts_.clear();
    lags_.clear();
    stateSince_.clear();
    lastLeader_.clear();
    leaderSeen_ = {};
    synchronous_.clear();
    leaderChange_.reset();
    unsettledSince_.reset();
    facts_.clear();
    alerts_.clear();
    problems_ = {};
    past_.clear();
    judged_ = false;
    status_ = clusterStatus(project_, {});
}

void ClusterMonitor::start(const Project &project)
{
    if (watch_ && project.id == project_.id && project.cluster == project_.cluster) {
        followEdit(project);
    } else {
        begin(project);
        log_.open(ClusterJournal::of(project.id));
        watchedSince_ = QDateTime::currentDateTimeUtc();
        startPolling();
    }
    Q_EMIT changed();
}

void ClusterMonitor::followEdit(const Project &project)
{
    const Project before = std::exchange(project_, project);
    for (const Host &old : before.hosts) {
        const Host *host = project.findHost(old.name);
        const bool isSame = host != nullptr && host->address == old.address;
        // An error says nothing about another login.
        if (!isSame || (this->host(old.name).isLost() && project.sshOf(*host) != before.sshOf(old))) {
            hosts_.remove(old.name);
            facts_.remove(old.name);
            lags_.remove(old.name);
        }
    }
    status_ = clusterStatus(project_, facts_);
    if (hosts_.isEmpty())
        lastLeader_.clear();
    if (hasAnswers())
        conclude();
    else
        alerts_.clear();
    if (polledPartOf(before) != polledPartOf(project))
        startPolling();
}

void ClusterMonitor::endPolling()
{
    ++generation_;
    past_.useWatch(project_, nullptr);
    // A watch may be in the middle of connecting; the window does not wait for that.
    if (watch_)
        ending_.emplace_back([watch = std::move(watch_)]() mutable { watch.reset(); });
}

void ClusterMonitor::startPolling()
{
    endPolling();
    watch_ = std::make_unique<ClusterWatch>(project_, connect_, WatchOptions{.knownHostsFile = knownHostsFile_},
                                            [this, generation = generation_](const HostSample &sample) {
                                                handOver(this, [this, sample, generation] {
                                                    if (generation == generation_)
                                                        take(sample);
                                                });
                                            });
    past_.useWatch(project_, watch_.get());
}

void ClusterMonitor::setShowsFigures(bool shows)
{
    showsFigures_ = shows;
    if (watch_)
        watch_->attend(hasOutage_, showsFigures_);
}

void ClusterMonitor::replay(const Project &project, const std::vector<HostSample> &samples)
{
    begin(project);
    log_.open(ClusterJournal());
    for (const HostSample &sample : samples)
        take(sample);
    Q_EMIT changed();
}

void ClusterMonitor::stop()
{
    gather_.stop();
    if (watch_ && hasAnswers())
        log_.add({JournalEntry::Kind::Watched, watchedSince_, QDateTime::currentDateTimeUtc(), {}, {}, {}});
    watchedSince_ = {};
    endPolling();
}

void ClusterMonitor::lookAgain()
{
    past_.read(true);
    if (watch_)
        watch_->lookAgain();
}

void ClusterMonitor::clear()
{
    begin({});
    Q_EMIT changed();
}

const MonitoredHost &ClusterMonitor::host(const QString &name) const
{
    static const MonitoredHost unknown;
    const auto found = hosts_.constFind(name);
    return found == hosts_.cend() ? unknown : *found;
}

int ClusterMonitor::answering() const
{
    return static_cast<int>(std::count_if(hosts_.begin(), hosts_.end(),
                                          [](const MonitoredHost &host) { return host.facts && !host.isLost(); }));
}

bool ClusterMonitor::hasAnswers() const
{
    return std::any_of(hosts_.begin(), hosts_.end(),
                       [](const MonitoredHost &host) { return host.facts.has_value() || host.isLost(); });
}

bool ClusterMonitor::hasHeardAll() const
{
    return hosts_.size() == static_cast<qsizetype>(project_.hosts.size());
}

std::vector<std::pair<qint64, std::optional<qint64>>> ClusterMonitor::lagHistory(const QString &member) const
{
    return lags_.value(member);
}

void ClusterMonitor::take(const HostSample &sample)
{
    if (project_.findHost(sample.host) == nullptr)
        return;
    MonitoredHost &host = hosts_[sample.host];
    if (sample.facts) {
        host.facts = answered(sample, std::move(host.facts));
        host.answered = QDateTime::fromMSecsSinceEpoch(sample.when, Qt::UTC);
        if (sample.look != Look::Patroni || !host.told.isValid())
            host.told = host.answered;
        host.error.reset();
    } else {
        host.error = sample.facts.error();
    }

    if (host.isLost())
        facts_.remove(sample.host);
    else
        facts_.insert(sample.host, *host.facts);
    latest_ = sample.when;
    isPastDue_ = isPastDue_ || sample.look == Look::Repository;
    if (!watch_)
        conclude();
    else if (!gather_.isActive())
        gather_.start();
}

void ClusterMonitor::conclude()
{
    const QDateTime when = QDateTime::fromMSecsSinceEpoch(latest_, Qt::UTC);
    dropStaleHosts();
    const ClusterStatus before = std::exchange(status_, clusterStatus(project_, facts_));
    awaitLeadersView(before, when);
    if (judged_ || hasHeardAll())
        log_.compare(status_, when);
    if (!status_.leader.isEmpty())
        followLeader(when);
    addLags(latest_);
    judge(latest_);
    followPast();
    chooseSpeed(latest_);
    Q_EMIT changed();
}

/// A host that hangs causes no error for a long time.
void ClusterMonitor::dropStaleHosts()
{
    for (const QString &name : staleHosts(facts_)) {
        facts_.remove(name);
        hosts_[name].error = Error{ErrorKind::RemoteExit, tr("its last poll has not returned"), {}, {}};
    }
}

void ClusterMonitor::followPast()
{
    const bool hadOutage = std::exchange(hasOutage_, std::ranges::any_of(alerts_, [](const Alert &alert) {
                                             return alert.level != AlertLevel::Notice && layerOf(alert) != Layer::None;
                                         }));
    if (!judged_ || !(std::exchange(isPastDue_, false) || hadOutage != hasOutage_))
        return;
    ClusterFacts last;
    for (const auto &[name, host] : hosts_.asKeyValueRange()) {
        if (host.facts)
            last.insert(name, *host.facts);
    }
    past_.follow(project_, last, hasOutage_);
}

/// The leader is polled less often than Patroni, so its list of replicas and its position may predate a member's new state.
void ClusterMonitor::awaitLeadersView(const ClusterStatus &before, const QDateTime &when)
{
    for (MemberStatus &member : status_.members) {
        const auto earlier = std::ranges::find(before.members, member.name, &MemberStatus::name);
        if (judged_ && earlier != before.members.end()
            && (earlier->state != member.state || earlier->timeline != member.timeline))
            stateSince_.insert(member.name, when);
        if (stateSince_.contains(member.name) && host(status_.leader).told < stateSince_.value(member.name)) {
            member.cutOff = false;
            member.ahead.reset();
        }
    }
}

void ClusterMonitor::followLeader(const QDateTime &when)
{
    const auto responds = [this](const QString &member) { return facts_.value(member).patroni.has_value(); };
    const QDateTime seen = std::max({leaderSeen_, host(status_.leader).answered, when.addSecs(-status_.patroni.ttl)});
    if (!lastLeader_.isEmpty() && lastLeader_ != status_.leader) {
        const std::optional<ClusterOperation> operation = operationOf(project_, facts_);
        const bool isPlanned = operation && operation->canInterrupt(lastLeader_) && operation->kind != u"failover";
        const bool isFailure = !isPlanned && project_.findHost(lastLeader_) != nullptr && !responds(lastLeader_);
        leaderChange_ = LeaderChange{lastLeader_, status_.leader, leaderSeen_,
                                     seen,        isFailure,      synchronous_.contains(status_.leader)};
        leaderSeen_ = seen;
    } else if (responds(status_.leader) || !leaderSeen_.isValid() || !facts_.contains(status_.leader)) {
        leaderSeen_ = seen;
    }
    lastLeader_ = status_.leader;
    if (!responds(status_.leader))
        return;
    synchronous_.clear();
    for (const MemberStatus &member : status_.members) {
        if (member.role == MemberRole::SyncStandby)
            synchronous_ << member.name;
    }
}

void ClusterMonitor::judge(qint64 when)
{
    QMap<QString, Error> failures;
    for (auto it = hosts_.cbegin(); it != hosts_.cend(); ++it) {
        if (it->error)
            failures.insert(it.key(), *it->error);
    }
    const QDateTime now = QDateTime::fromMSecsSinceEpoch(when, Qt::UTC);
    alerts_ = alertsOf({project_, status_, facts_, failures, now, leaderSeen_}, judged_ ? &alerts_ : nullptr);
    // Before every host has answered or failed, the rest may only not have come yet.
    judged_ = judged_ || hasHeardAll();
    if (!judged_)
        return;
    const ProblemLog::Changes changes = problems_.update(alerts_, facts_, now);
    for (const JournalEntry &entry : changes.entries)
        log_.add(entry);
    for (const Alert &alert : changes.confirmed)
        Q_EMIT alertRaised(alert);
}

std::vector<ClusterEvent> ClusterMonitor::events(const QDateTime &since, const QDateTime &now) const
{
    EventSources sources;
    sources.backups = status_.backups;
    sources.journal = withHostHistory(log_.entries(), past_.operations());
    sources.leader = status_.leader;
    sources.now = now;
    if (watchedSince_.isValid())
        sources.journal.push_back({JournalEntry::Kind::Watched, watchedSince_, now, {}, {}, {}});
    for (const MonitoredHost &host : hosts_) {
        if (host.facts && host.facts->patroniHistory && host.facts->patroniHistory->size() > sources.history.size())
            sources.history = *host.facts->patroniHistory;
    }
    for (const MemberStatus &member : status_.members) {
        if (member.name == status_.leader)
            sources.timeline = member.timeline;
    }
    return eventsOf(sources, since);
}

bool ClusterMonitor::isUnsettled(qint64 now) const
{
    // Without a quorum nobody can take over, and who looks seldom at etcd would not see it come back.
    if (!status_.etcd.voters.empty() && status_.etcd.spare() < 0)
        return false;
    // Nor while no Patroni can read who leads: that is how a lost quorum shows before etcd's turn has come.
    if (status_.leader.isEmpty())
        return std::any_of(facts_.begin(), facts_.end(),
                           [](const HostFacts &host) { return host.patroniCluster.has_value(); });
    const MonitoredHost &leader = host(status_.leader);
    return leader.isLost() || (leader.answered.isValid() && now - leader.answered.toMSecsSinceEpoch() > longSilence);
}

void ClusterMonitor::chooseSpeed(qint64 now)
{
    if (!isUnsettled(now))
        unsettledSince_.reset();
    else if (!unsettledSince_)
        unsettledSince_ = now;
    if (!watch_)
        return;
    watch_->hurry(unsettledSince_ && now - *unsettledSince_ < longestHurry);
    watch_->attend(hasOutage_, showsFigures_);
}

void ClusterMonitor::addLags(qint64 when)
{
    for (const MemberStatus &member : status_.members) {
        auto &history = lags_[member.name];
        if (!history.empty() && when - history.back().first < 1500)
            continue; // every host's sample brings a status: one point in two seconds is enough
        history.emplace_back(when, member.behind());
        history.erase(history.begin(), std::find_if(history.begin(), history.end(), [&](const auto &point) {
                          return point.first > when - keptHistory;
                      }));
    }
}

} // namespace howdah::ui
