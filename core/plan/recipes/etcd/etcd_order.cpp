#include "core/plan/recipes/etcd/etcd_order.h"

#include "core/plan/recipes/etcd/etcd_voters.h"

namespace howdah {

namespace {

/// Changes of the list, which follow every voter's upgrade and reboot; then that the voters serve which run now, or those which do not.
QStringList listAndHealth(const PlanContext &context, bool ofRunning)
{
    const EtcdVoters voters = etcdVoters(context);
    QStringList steps;
    if (voters.server != nullptr)
        steps << stepId(*voters.server, "etcd-members");
    for (const Host *host : context.project.withRole(Role::Etcd)) {
        if (runsEtcd(context, *host) == ofRunning || voters.isToBePromoted(*host))
            steps << stepId(*host, "etcd-health");
    }
    return steps;
}

} // namespace

QStringList etcdIsComplete(const PlanContext &context)
{
    return listAndHealth(context, false);
}

QStringList etcdIsSettled(const PlanContext &context)
{
    return listAndHealth(context, true);
}

QStringList etcdIsAtRest(const PlanContext &context)
{
    QStringList steps = etcdIsSettled(context);
    for (const Host *host : context.project.withRole(Role::Etcd))
        steps << stepId(*host, "etcd-revoked");
    return steps;
}

} // namespace howdah
