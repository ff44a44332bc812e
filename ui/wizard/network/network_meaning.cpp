#include "ui/wizard/network/network_meaning.h"

#include "ui/wizard/network/network_page.h"

namespace howdah::ui {

namespace {

Meaning quorum(const Project &project)
{
    const int voters = static_cast<int>(project.withRole(Role::Etcd).size());
    const QString title = NetworkPage::tr("If etcd members fail");
    if (voters == 0)
        return {title, NetworkPage::tr("Without etcd nobody can be leader."), State::Problem};
    const int needed = voters / 2 + 1;
    if (voters == 1)
        return {title,
                NetworkPage::tr("The one member is needed: without it there is no leader, and the databases turn "
                                "read-only."),
                State::Warning};
    return {title,
            NetworkPage::tr("%1 of %2 are needed. With fewer there is no leader: after ttl the databases turn "
                            "read-only.")
                .arg(needed)
                .arg(voters),
            voters % 2 == 0 ? std::optional(State::Problem) : std::nullopt};
}

Meaning balancer(const Project &project)
{
    const std::size_t balancers = project.withRole(Role::Haproxy).size();
    const QString title = NetworkPage::tr("If a load balancer fails");
    if (balancers == 0)
        return {NetworkPage::tr("No load balancer"),
                NetworkPage::tr("Clients need every member’s address and target_session_attrs; old drivers do not have "
                                "it."),
                {}};
    if (balancers == 1)
        return {title,
                NetworkPage::tr("The databases go on, but only clients that connect to a member directly, from a "
                                "client network, reach them. "
                                "A second load balancer would be named beside it in the connection strings."),
                State::Warning};
    return {title,
            NetworkPage::tr("Clients that name all of them go on with the next; others need a floating address, which "
                            "Howdah does not set up."),
            {}};
}

Meaning clients(const Project &project)
{
    const QStringList &networks = project.postgres.clientNetworks;
    return {NetworkPage::tr("Who is let in"),
            networks.isEmpty()
                ? NetworkPage::tr("Only the hosts of the cluster: no client network is named on the page PostgreSQL.")
                : NetworkPage::tr("Clients of %1, with a password.").arg(networks.join(QStringLiteral(", "))),
            networks.isEmpty() ? std::optional(State::Warning) : std::nullopt};
}

} // namespace

std::vector<Meaning> networkMeanings(const Project &project)
{
    return {quorum(project), balancer(project), clients(project)};
}

} // namespace howdah::ui
