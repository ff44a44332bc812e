#include "core/cluster/status/etcd_status.h"

#include <algorithm>

namespace howdah {

namespace {

/// Every member tells all alarms, its own and those of others: "memberID:10276657743932975437 alarm:NOSPACE".
bool hasRaised(const EtcdFact &member, QLatin1String alarm)
{
    const QString own = QStringLiteral("memberID:%1 alarm:%2").arg(member.member, alarm);
    return std::any_of(member.errors.begin(), member.errors.end(),
                       [&](const QString &error) { return error.trimmed() == own; });
}

} // namespace

int EtcdStatus::healthy() const
{
    return static_cast<int>(
        std::count_if(voters.begin(), voters.end(), [](const EtcdVoterStatus &voter) { return voter.healthy; }));
}

int EtcdStatus::reached() const
{
    return static_cast<int>(
        std::count_if(voters.begin(), voters.end(), [](const EtcdVoterStatus &voter) { return voter.reached; }));
}

int EtcdStatus::voting() const
{
    const int seen = healthy();
    const int unseen = static_cast<int>(voters.size()) - reached();
    return seen > 0 && seen < needed() ? std::min(needed(), seen + unseen) : seen;
}

int EtcdStatus::votingWithout(const QString &host) const
{
    const int all = voting();
    const bool isPart = std::any_of(voters.begin(), voters.end(), [&](const EtcdVoterStatus &voter) {
        return voter.host == host && (voter.healthy || (!voter.reached && all > healthy()));
    });
    return isPart ? all - 1 : all;
}

qint64 EtcdStatus::size() const
{
    qint64 largest = 0;
    for (const EtcdVoterStatus &voter : voters)
        largest = std::max(largest, voter.size);
    return largest;
}

QString EtcdStatus::version() const
{
    QString oldest;
    for (const EtcdVoterStatus &voter : voters) {
        if (!voter.version.isEmpty() && (oldest.isEmpty() || voter.version < oldest))
            oldest = voter.version;
    }
    return oldest;
}

EtcdStatus etcdStatus(const Project &project, const ClusterFacts &facts)
{
    EtcdStatus status;
    for (const Host *host : project.withRole(Role::Etcd)) {
        EtcdVoterStatus voter;
        voter.host = host->name;
        voter.reached = facts.contains(host->name);
        const HostFacts &found = hostIn(facts, host->name);
        if (found.etcdHealth) {
            voter.answers = true;
            voter.healthy = found.hasQuorum();
        }
        if (found.etcd) {
            voter.answers = true;
            voter.size = found.etcd->size;
            voter.version = found.etcd->version;
            voter.leads = !found.etcd->member.isEmpty() && found.etcd->leader == found.etcd->member;
            voter.noSpace = hasRaised(*found.etcd, QLatin1String("NOSPACE"));
            voter.corrupt = hasRaised(*found.etcd, QLatin1String("CORRUPT"));
        }
        for (const QString &alarm : found.etcdAlarms()) {
            if (!status.alarms.contains(alarm))
                status.alarms << alarm;
        }
        if (voter.leads && voter.healthy)
            status.leader = voter.host;
        status.voters.push_back(voter);
    }
    return status;
}

} // namespace howdah
