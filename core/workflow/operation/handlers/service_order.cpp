#include "core/workflow/operation/handlers/handlers.h"

#include "core/cluster/operation/downtime.h"
#include "core/cluster/operation/logical_effects.h"
#include "core/cluster/operation/stop_member.h"
#include "core/cluster/status/promotion_rule.h"
#include "core/cluster/status/writers.h"
#include "core/tools/host_script.h"

namespace howdah {

namespace {

const EtcdVoterStatus *etcdMemberOn(const ClusterStatus &status, const QString &host)
{
    const auto found = std::find_if(status.etcd.voters.begin(), status.etcd.voters.end(),
                                    [&](const EtcdVoterStatus &voter) { return voter.host == host; });
    return found == status.etcd.voters.end() ? nullptr : &*found;
}

const BalancerStatus *balancerOn(const ClusterStatus &status, const QString &host)
{
    const auto found = std::find_if(status.balancers.begin(), status.balancers.end(),
                                    [&](const BalancerStatus &balancer) { return balancer.host == host; });
    return found == status.balancers.end() ? nullptr : &*found;
}

void stopPatroni(OperationForecast &f, const QString &host, const ClusterStatus &status)
{
    if (secondWriters(status).contains(host)) {
        f.effects << Words::tr("PostgreSQL on %1 is shut down, so it accepts no more writes. Its data is not changed.")
                         .arg(host);
        f.warn(Words::tr("When it rejoins as a replica, the commits that only %1 has are discarded.").arg(host));
        f.downtime = Words::tr("The clients of %1 are disconnected").arg(host);
        return;
    }
    if (status.paused) {
        f.danger = 2;
        f.warn(Words::tr("The cluster is paused, so only Patroni stops. PostgreSQL on %1 keeps running unmanaged.")
                   .arg(host));
        return;
    }
    if (host != status.leader) {
        f.effects << Words::tr("PostgreSQL on %1 is shut down, and its clients are disconnected.").arg(host)
                  << Words::tr("Until it is started again, %1 falls behind and cannot be promoted.").arg(host);
        f.downtime = readersAreDisconnected({host});
        addStrictStop(f, host, status);
        return;
    }
    f.danger = 2;
    const std::vector<CandidateVerdict> next = candidateVerdicts(status, host);
    f.effects << Words::tr("PostgreSQL on %1, the leader, is shut down cleanly.").arg(host)
              << (!next.empty() && next.front().can()
                      ? Words::tr("%1 is promoted, and writes fail for a few seconds. A switchover beforehand has the "
                                  "same effect, but can be canceled.")
                            .arg(next.front().member)
                      : Words::tr("No replica can be promoted, so writes fail until this member is started again."));
    f.downtime = Words::tr("Writes stop until %1 is back").arg(host);
    if (next.empty() || !next.front().can())
        return;
    f.downtime = Words::tr("Writes stop for a few seconds, until %1 is promoted").arg(next.front().member);
    f.warn(logicalEffectsOfSwitchover(status, {}));
    if (std::vector<Loss> losses = slotsLostByPromotion({}, status); !losses.empty()) {
        f.peril = {status.cluster, std::move(losses)};
        f.danger = 3;
    }
}

void stopEtcd(OperationForecast &f, const QString &host, const ClusterStatus &status)
{
    // One that does not vote already takes no vote away.
    const auto left = std::count_if(status.etcd.voters.begin(), status.etcd.voters.end(),
                                    [&](const EtcdVoterStatus &voter) { return voter.healthy && voter.host != host; });
    f.effects << Words::tr("%1 of %2 etcd members remain; quorum requires %3.")
                     .arg(left)
                     .arg(status.etcd.voters.size())
                     .arg(status.etcd.needed());
    if (left >= status.etcd.needed())
        return;
    f.danger = 2;
    if (!status.failsafeMode)
        f.downtime = Words::tr("Writes stop until %1 is back").arg(host);
    f.warn(status.failsafeMode ? Words::tr("Without quorum, the leader keeps its role only while it can reach "
                                           "every member, and failover is not possible.")
                               : Words::tr("Without quorum, the leader becomes read-only when ttl (%1 s) "
                                           "expires, and failover is not possible.")
                                     .arg(status.patroni.ttl));
}

void stopHaproxy(OperationForecast &f, const QString &host, const ClusterStatus &status)
{
    QStringList others;
    for (const BalancerStatus &balancer : status.balancers) {
        if (balancer.host != host && balancer.runs)
            others << balancer.host;
    }
    f.effects << Words::tr("Clients connected through %1 are disconnected.").arg(host);
    if (!others.isEmpty() && virtualIpHolders(status.balancers).contains(host))
        f.effects << Words::tr("The virtual IP address moves to another load balancer within a few seconds.");
    if (others.isEmpty())
        f.danger = 2;
    f.downtime = others.isEmpty()
                     ? Words::tr("Clients cannot connect through a load balancer until %1 is back").arg(host)
                     : Words::tr("The clients of %1 are disconnected").arg(host);
    f.effects << (others.isEmpty() ? Words::tr(
                      "No other load balancer is running, so clients can only connect to the members directly.")
                                   : Words::tr("Clients that are configured to use %1 can still connect.")
                                         .arg(others.join(QStringLiteral(", "))));
}

void stopOtherService(OperationForecast &f, const ServiceOrder &order, const ClusterStatus &status)
{
    const ClusterService &service = clusterService(order.service);
    if (order.service == ServiceId::PgBouncer || order.service == ServiceId::Keepalived)
        f.downtime = Words::tr("The clients of %1 are disconnected").arg(order.host);
    f.warn(QCoreApplication::translate("howdah::Plan", service.whileStopped));
    if (std::ranges::any_of(status.services, [&](const ServiceStatus &other) {
            return other.id == order.service && other.host != order.host && other.running > 0;
        }))
        return;
    f.danger = 2;
    f.warn(Words::tr("No other host is running %1.").arg(titleOf(service)));
}

QStringList startEffects(ServiceId service)
{
    switch (service) {
    case ServiceId::Patroni:
        return {Words::tr("Patroni starts PostgreSQL, as a replica if another member is the leader.")};
    case ServiceId::Etcd: return {Words::tr("The etcd member counts toward quorum again as soon as it has caught up.")};
    case ServiceId::Haproxy: return {Words::tr("Clients can connect through this load balancer again.")};
    default: return {Words::tr("The service starts with its deployed configuration.")};
    }
}

bool isServiceWorking(const ServiceOrder &order, const ClusterStatus &status)
{
    switch (order.service) {
    case ServiceId::Patroni: {
        const MemberStatus *member = memberOf(status, order.host);
        if (member == nullptr)
            return false;
        // The state in the DCS can outlast Patroni by ttl seconds, and PostgreSQL can run without it.
        return order.start ? member->state.acceptsConnections() && member->patroniAnswers
                           : member->state.acceptsConnections() || member->takesWrites;
    }
    case ServiceId::Etcd: {
        const EtcdVoterStatus *voter = etcdMemberOn(status, order.host);
        return voter != nullptr && voter->answers;
    }
    case ServiceId::Haproxy: {
        const BalancerStatus *balancer = balancerOn(status, order.host);
        return balancer != nullptr && balancer->runs;
    }
    default:
        return std::ranges::any_of(status.services, [&](const ServiceStatus &one) {
            return one.id == order.service && one.host == order.host
                   && one.running >= (order.start ? one.units.size() : 1);
        });
    }
}

Command serviceCommand(const ServiceOrder &order, const ClusterStatus &status)
{
    if (!order.start && order.service == ServiceId::Patroni && secondWriters(status).contains(order.host))
        return stopMemberCommand(status.patroniUnit, status.postgresPort);
    QStringList units = order.service == ServiceId::Patroni ? QStringList{status.patroniUnit} : QStringList();
    for (const ServiceStatus &service : status.services) {
        if (service.id == order.service && service.host == order.host)
            units = service.units;
    }
    for (const BalancerStatus &balancer :
         status.balancers) { // the project may describe an HAProxy that Howdah has not configured
        if (order.service == ServiceId::Haproxy && balancer.host == order.host)
            units = QStringList{balancer.unit};
    }
    if (order.start && order.service == ServiceId::Patroni)
        return Command::script(hostScript("mount_and_start.sh"), units)
            .shownAs(QStringLiteral("systemctl start ") + units.first());
    return Command::program(QStringList{QStringLiteral("systemctl"), QLatin1String(order.start ? "start" : "stop")}
                            + units);
}

class ServiceOrderHandler final : public OrderHandler<ServiceOrder> {
public:
    using OrderHandler::OrderHandler;

    [[nodiscard]] OperationTraits traits() const override
    {
        const QString verb = QLatin1String(order_.start ? "start" : "stop");
        return {.command = verb,
                .description = QStringLiteral("%1 of %2 on %3")
                                   .arg(verb, QLatin1String(clusterService(order_.service).name), order_.host),
                .isObservable = true,
                .runsOnHost = true,
                .stop = order_.start
                            ? std::nullopt
                            : std::optional(OperationIntent{OperationClass::Stop, order_.host, {}, order_.service})};
    }

    [[nodiscard]] OperationForecast forecast(const Project &project, const ClusterStatus &status) const override
    {
        OperationForecast f;
        f.danger = 1;
        const ClusterService &known = clusterService(order_.service);
        f.title =
            (order_.start ? Words::tr("Start %1 on %2") : Words::tr("Stop %1 on %2")).arg(titleOf(known), order_.host);
        const auto refuse = [&](const char *code, const QString &what, const QString &hint) {
            f.refused = refusal(code, what, hint);
            return f;
        };
        const Host *host = project.findHost(order_.host);
        const QLatin1String service(known.name);
        if (host == nullptr || !known.runsOn(project, *host))
            return refuse("unknown-member",
                          Words::tr("the project does not assign service %1 to host %2").arg(service, order_.host), {});
        if (status.unreachable.contains(order_.host))
            return refuse("host-unreadable", Words::tr("%1 is not responding").arg(order_.host), {});
        const bool serves = isServiceWorking(order_, status);
        if (serves && order_.start)
            return refuse("nothing-to-do", Words::tr("%1 is already running on %2").arg(service, order_.host), {});
        // What hangs or cannot start is stopped all the same.
        if (order_.start) {
            f.effects << startEffects(order_.service);
            if (order_.service == ServiceId::Patroni && secondWriters(status).contains(order_.host))
                f.warn(Words::tr("When it rejoins as a replica, the commits that only %1 has are discarded.")
                           .arg(order_.host));
            else if (order_.service == ServiceId::Patroni && !status.leader.isEmpty() && status.leader != order_.host)
                f.warn(Words::tr("If %1 was the leader before a failover, the commits that only it has are discarded.")
                           .arg(order_.host));
            return f;
        }
        switch (order_.service) {
        case ServiceId::Patroni: stopPatroni(f, order_.host, status); break;
        case ServiceId::Etcd: stopEtcd(f, order_.host, status); break;
        case ServiceId::Haproxy: stopHaproxy(f, order_.host, status); break;
        default: stopOtherService(f, order_, status);
        }
        f.effects << Words::tr("The service stays stopped until you start it, deploy, or the host reboots.");
        return f;
    }

    [[nodiscard]] std::optional<PlannedSilence> silence(const QString &leader) const override
    {
        if (order_.start || clusterService(order_.service).protectedUnits == nullptr)
            return {};
        return order_.service == ServiceId::Patroni ? silenceOfMember(order_.host, leader) : PlannedSilence();
    }

    /// A leader's shutdown writes a checkpoint first.
    [[nodiscard]] OperationCall call(const ClusterStatus &status) const override
    {
        return {order_.host, {}, serviceCommand(order_, status).within(std::chrono::seconds(330))};
    }

    [[nodiscard]] QString stoppedMember(const QString & /*leader*/) const override
    {
        return !order_.start && order_.service == ServiceId::Patroni ? order_.host : QString();
    }

    void addStepsAfter(Plan &plan, const OperationContext &context) const override
    {
        if (awaitsReplica(context.before))
            addReplicaWait(plan, order_.host, context);
    }

    [[nodiscard]] std::chrono::seconds waitLimit(const Project &project) const override
    {
        return std::chrono::seconds(project.patroni.ttl + 60);
    }

    /// In a paused cluster, PostgreSQL keeps running without its Patroni.
    [[nodiscard]] bool isSettled(const ClusterStatus & /*before*/, const ClusterStatus &now) const override
    {
        return isServiceWorking(order_, now) == order_.start
               || (!order_.start && order_.service == ServiceId::Patroni && now.paused
                   && !secondWriters(now).contains(order_.host));
    }

    [[nodiscard]] std::optional<WaitState> waitState(const OperationPoll &poll,
                                                     const OperationContext &context) const override
    {
        if (awaitsReplica(context.before) && hostIn(poll.facts, order_.host).patroni)
            return withLeaderNews(WaitState::Kind::Met, context.before, poll.now);
        return {};
    }

private:
    /// Whether a step of its own follows the member's start. Its program cannot call a foreign HTTPS API.
    [[nodiscard]] bool awaitsReplica(const ClusterStatus &before) const
    {
        return order_.start && order_.service == ServiceId::Patroni && !before.paused && !before.hasForeignHttps
               && !before.leader.isEmpty() && before.leader != order_.host;
    }
};

} // namespace

std::shared_ptr<const OperationHandler> makeHandler(const ServiceOrder &order)
{
    return std::make_shared<ServiceOrderHandler>(order);
}

} // namespace howdah
