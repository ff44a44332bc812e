#include "core/run/survey/cluster_view.h"

#include "core/cluster/alerts/alert_causes.h"
#include "core/cluster/status/cluster_operation.h"
#include "core/cluster/status/member_list.h"
#include "core/run/run_text.h"

#include <algorithm>
#include <utility>

namespace howdah {

namespace {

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

std::optional<double> transactionRate(const HostFacts &before, const HostFacts &now)
{
    const std::optional<WorkCounters> first = before.live ? before.live->work : std::nullopt;
    const std::optional<WorkCounters> last = now.live ? now.live->work : std::nullopt;
    if (!first || !last || last->at <= first->at || last->transactions < first->transactions)
        return std::nullopt;
    return 1000 * (static_cast<double>(last->transactions) - static_cast<double>(first->transactions))
           / (static_cast<double>(last->at) - static_cast<double>(first->at));
}

} // namespace

ClusterView::ClusterView(Project project) : project_(std::move(project)), status_(clusterStatus(project_, {})) {}

void ClusterView::followEdit(const Project &project)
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
    if (!hasAnswers())
        alerts_.clear();
}

void ClusterView::take(const HostSample &sample)
{
    if (project_.findHost(sample.host) == nullptr)
        return;
    MonitoredHost &host = hosts_[sample.host];
    if (sample.facts && sample.look != Look::Patroni)
        host.transactions = host.facts && !host.isLost() ? transactionRate(*host.facts, *sample.facts) : std::nullopt;
    if (sample.facts) {
        host.facts = answered(sample, std::move(host.facts));
        host.answered = QDateTime::fromMSecsSinceEpoch(sample.when, Qt::UTC);
        if (sample.look != Look::Patroni || !host.told.isValid())
            host.told = host.answered;
        host.error.reset();
    } else {
        host.error = sample.facts.error();
        host.transactions.reset();
    }

    if (host.isLost())
        facts_.remove(sample.host);
    else
        facts_.insert(sample.host, *host.facts);
    latest_ = sample.when;
}

void ClusterView::conclude()
{
    const QDateTime when = sampled();
    dropStaleHosts();
    const ClusterStatus before = std::exchange(status_, clusterStatus(project_, facts_));
    awaitLeadersView(before, when);
    if (!status_.leader.isEmpty())
        followLeader(when);
    addLags(latest_);
    alerts_ = alertsOf({project_, status_, facts_, failures(), when, leaderSeen_}, judged_ ? &alerts_ : nullptr);
    judged_ = judged_ || hasHeardAll();
    unsettledSince_ = isUnsettled(latest_) ? std::optional(unsettledSince_.value_or(latest_)) : std::nullopt;
}

void ClusterView::pace(ClusterWatch &watch, bool showsFigures) const
{
    watch.hurry(unsettledSince_ && latest_ - *unsettledSince_ < longestHurry);
    watch.attend(hasOutage(), showsFigures);
}

ClusterFacts ClusterView::lastFacts() const
{
    ClusterFacts last;
    for (const auto &[name, host] : hosts_.asKeyValueRange()) {
        if (host.facts)
            last.insert(name, *host.facts);
    }
    return last;
}

QMap<QString, Error> ClusterView::failures() const
{
    QMap<QString, Error> errors;
    for (const auto &[name, host] : hosts_.asKeyValueRange()) {
        if (host.error)
            errors.insert(name, *host.error);
    }
    return errors;
}

bool ClusterView::hasOutage() const
{
    return std::ranges::any_of(
        alerts_, [](const Alert &alert) { return alert.level != AlertLevel::Notice && layerOf(alert) != Layer::None; });
}

const MonitoredHost &ClusterView::host(const QString &name) const
{
    static const MonitoredHost unknown;
    const auto found = hosts_.constFind(name);
    return found == hosts_.cend() ? unknown : *found;
}

int ClusterView::answering() const
{
    return static_cast<int>(std::count_if(hosts_.begin(), hosts_.end(),
                                          [](const MonitoredHost &host) { return host.facts && !host.isLost(); }));
}

bool ClusterView::hasAnswers() const
{
    return std::any_of(hosts_.begin(), hosts_.end(),
                       [](const MonitoredHost &host) { return host.facts.has_value() || host.isLost(); });
}

bool ClusterView::hasHeardAll() const
{
    return hosts_.size() == static_cast<qsizetype>(project_.hosts.size());
}

/// A host that hangs causes no error for a long time.
void ClusterView::dropStaleHosts()
{
    for (const QString &name : staleHosts(facts_)) {
        facts_.remove(name);
        hosts_[name].error = Error{ErrorKind::RemoteExit, RunText::tr("its last poll has not returned"), {}, {}};
    }
}

/// The leader is polled less often than Patroni, so its list of replicas and its position may predate a member's new state.
void ClusterView::awaitLeadersView(const ClusterStatus &before, const QDateTime &when)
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

void ClusterView::followLeader(const QDateTime &when)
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

bool ClusterView::isUnsettled(qint64 now) const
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

void ClusterView::addLags(qint64 when)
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

} // namespace howdah
