#include "core/cluster/alerts/alert_rules.h"

#include "core/base/amount.h"
#include "core/base/task_table.h"
#include "core/facts/host/clock_skew.h"

#include <algorithm>
#include <cstdlib>

namespace howdah {

namespace {

/// Do clients have no other way in than through load balancers that are not reached?
bool isLastWayIn(const AlertInput &input, const QString &host)
{
    const std::vector<BalancerStatus> &all = input.status.balancers;
    const auto is = [&](const BalancerStatus &balancer) { return balancer.host == host; };
    const auto serves = [](const BalancerStatus &balancer) { return balancer.reached && balancer.runs; };
    return std::any_of(all.begin(), all.end(), is) && std::none_of(all.begin(), all.end(), serves);
}

/// What it takes from clients if the host is down, and not only out of this computer's reach; "" = nothing.
QString missedByClients(const AlertInput &input, const QString &host)
{
    if (input.status.leader == host && input.status.paused)
        return AlertText::tr("this host is the leader, and automatic failover is paused; if it is down, clients cannot "
                             "write until you resume or fail over");
    if (input.status.leader == host && input.status.etcd.spare() < 0 && input.status.etcdVoters > 0)
        return AlertText::tr(
            "this host is the leader; if it is down, clients cannot write until etcd has quorum again");
    if (input.status.leader == host)
        return AlertText::
            tr("this host is the leader; if it is down, clients cannot write until a replica is promoted, within %1 s")
                .arg(input.status.patroni.ttl + input.status.patroni.loopWait);
    if (isLastWayIn(input, host))
        return AlertText::tr(
            "no other load balancer is available; if this host is down, clients that use it cannot connect");
    return {};
}

void addUnreached(const AlertInput &input, std::vector<Alert> &found)
{
    for (auto it = input.failures.cbegin(); it != input.failures.cend(); ++it) {
        const bool isSilent = it->kind != ErrorKind::Parse && it->kind != ErrorKind::RemoteExit;
        const QString missed = isSilent ? missedByClients(input, it.key()) : QString();
        QStringList causes{missed, it->evidence};
        causes.removeAll({});
        found.push_back(
            alertOn(it.key(), AlertKind::HostNotReached, missed.isEmpty() ? AlertLevel::Unknown : AlertLevel::Problem,
                    isSilent ? AlertText::tr("%1 is unreachable: %2").arg(it.key(), it->what)
                             : AlertText::tr("Could not read the status of %1: %2").arg(it.key(), it->what),
                    causes.join(QStringLiteral("; ")),
                    it->hint.isEmpty()
                        ? Advice(AlertText::tr("Check that the host is powered on and connected to the network."))
                        : it->hint));
    }
}

/// Whose clock is wrong is a question of the majority; this computer's own may be.
void addClocks(const AlertSight &sight, std::vector<Alert> &found)
{
    const ClusterFacts &facts = sight.input.facts;
    const HostFacts *reference = middleClock(facts);
    if (reference == nullptr)
        return;
    const auto seconds = [](qint64 skew) { return fractionText(static_cast<double>(std::llabs(skew)) / 1000, 2); };
    for (const HostFacts &host : facts) {
        const qint64 apart = host.clockSkew - reference->clockSkew;
        if (std::llabs(apart) <= sight.limits.clockWarning)
            continue;
        found.push_back(alertOn(
            host.host, AlertKind::ClockSkew,
            std::llabs(apart) > sight.limits.clockProblem ? AlertLevel::Problem : AlertLevel::Warning,
            (apart > 0 ? AlertText::tr("The clock on %1 is %2 s ahead of the clock on %3.")
                       : AlertText::tr("The clock on %1 is %2 s behind the clock on %3."))
                .arg(host.host, seconds(apart), reference->host),
            host.timeSynchronized ? AlertText::tr("the host reports that its clock is synchronized")
                                  : AlertText::tr("the clock is not synchronized by a time service"),
            AlertText::tr("Set up time synchronization. Clock skew can cause etcd leases and S3 requests to fail.")));
    }
    if (const qint64 ours = reference->clockSkew; std::llabs(ours) > sight.limits.clockWarning)
        found.push_back(alertOn({}, AlertKind::ClockSkew, AlertLevel::Warning,
                                (ours > 0 ? AlertText::tr("This computer’s clock is %1 s behind the clock on %2.")
                                          : AlertText::tr("This computer’s clock is %1 s ahead of the clock on %2."))
                                    .arg(seconds(ours), reference->host),
                                {},
                                AlertText::tr("Run timedatectl on both machines to find out which clock is wrong.")));
}

void addCertificates(const AlertSight &sight, std::vector<Alert> &found)
{
    for (const CertificateStatus &certificate : sight.input.status.certificates) {
        const qint64 left = sight.input.now.secsTo(certificate.until);
        if (left > sight.limits.certificateWarningDays * 86400LL)
            continue;
        Alert alert = alertOn(
            certificate.host, AlertKind::CertificateEnds,
            left < sight.limits.certificateProblemDays * 86400LL ? AlertLevel::Problem : AlertLevel::Warning,
            left > 0 ? AlertText::tr("%1: certificate %2 expires in %3.")
                           .arg(certificate.host, certificate.file, spanText(left))
                     : AlertText::tr("%1: certificate %2 has expired.").arg(certificate.host, certificate.file),
            {},
            certificate.isCompany
                ? advise(
                    AlertText::tr(
                        "Request and import new certificates with %1, then deploy. Replication also depends on them."),
                    {taskCommand(TaskId::Certificates)})
                : Advice(certificate.isOwn
                             ? AlertText::tr("Deploy again to renew the certificate.")
                             : AlertText::tr("Add a new certificate to the project, then deploy again.")));
        alert.subject = certificate.host + certificate.file;
        found.push_back(alert);
    }
}

} // namespace

void addHostAlerts(const AlertSight &sight, std::vector<Alert> &found)
{
    const AlertInput &input = sight.input;
    addUnreached(input, found);
    addClocks(sight, found);
    addCertificates(sight, found);
}

} // namespace howdah
