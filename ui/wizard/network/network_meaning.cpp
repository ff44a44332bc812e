#include "ui/wizard/network/network_meaning.h"

#include "core/project/availability/virtual_ip.h"
#include "ui/wizard/network/network_page.h"

namespace howdah::ui {

namespace {

Meaning quorum(const Project &project)
{
    const int voters = static_cast<int>(project.withRole(Role::Etcd).size());
    const QString title = NetworkPage::tr("If etcd members fail");
    if (voters == 0)
        return {title, NetworkPage::tr("No leader can be elected without etcd."), State::Problem};
    const int needed = voters / 2 + 1;
    const QString effect =
        project.patroni.failsafeMode == FailsafeMode::On
            ? NetworkPage::tr("Without quorum, there is no failover, and the leader accepts writes only while it can "
                              "reach all members.")
            : NetworkPage::tr("Without quorum, the cluster has no leader and is read-only once ttl expires.");
    if (voters == 1)
        return {title, NetworkPage::tr("Quorum requires the only etcd member.") + u' ' + effect, State::Warning};
    return {title, NetworkPage::tr("Quorum requires %1 of %2 etcd members.").arg(needed).arg(voters) + u' ' + effect,
            voters % 2 == 0 ? std::optional(State::Problem) : std::nullopt};
}

Meaning balancer(const Project &project)
{
    const std::size_t balancers = project.withRole(Role::Haproxy).size();
    const QString title = NetworkPage::tr("If a load balancer fails");
    if (balancers == 0)
        return {NetworkPage::tr("No load balancer"),
                NetworkPage::tr("Clients must list all members and set target_session_attrs, which old drivers lack."),
                {}};
    if (balancers == 1)
        return {title, NetworkPage::tr("Only direct connections to the members work. Add a second load balancer."),
                State::Warning};
    if (hasVirtualIp(project))
        return {title, NetworkPage::tr("The virtual IP moves to another load balancer, and clients reconnect."), {}};
    return {
        title, NetworkPage::tr("Clients that list all load balancers try the next one. Others need a virtual IP."), {}};
}

Meaning clients(const Project &project)
{
    const QStringList &networks = project.postgres.clientNetworks;
    return {
        NetworkPage::tr("Allowed clients"),
        networks.isEmpty()
            ? NetworkPage::tr("Only the cluster’s hosts can connect. Add client networks on the PostgreSQL page.")
            : NetworkPage::tr("Clients in %1 can connect with a password.").arg(networks.join(QStringLiteral(", "))),
        networks.isEmpty() ? std::optional(State::Warning) : std::nullopt};
}

} // namespace

std::vector<Meaning> networkMeanings(const Project &project)
{
    return {quorum(project), balancer(project), clients(project)};
}

} // namespace howdah::ui
