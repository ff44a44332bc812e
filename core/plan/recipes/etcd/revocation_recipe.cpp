#include "core/plan/recipes/recipes.h"

#include "core/plan/plan_text.h"
#include "core/plan/recipes/etcd/etcd_order.h"
#include "core/plan/recipes/tls_files.h"
#include "core/plan/recipes/unread_settings.h"
#include "core/project/tls_names.h"
#include "core/resource/act.h"
#include "core/resource/files.h"
#include "core/resource/service.h"

namespace howdah {

// A replaced certificate goes on a revocation list that etcd enforces, after every host has the new certificates. etcd is restarted for it,
// because a connection outlives its certificate.
void planRevocation(const PlanContext &context, PlanBuilder &plan)
{
    using namespace std::chrono_literals;
    const Files list{tlsRevoked(context)};
    const std::vector<const Host *> voters = context.project.withRole(Role::Etcd);
    const bool newMembersGetOldList =
        !list.files.empty() && tlsFirstRevoked(context).front().content != list.files.front().content;
    const Host *previous = nullptr;
    for (const Host *host : voters) {
        const HostFacts &facts = context.factsOf(*host);
        const bool isThere = facts.file(tlsRevokedFile(context.project.cluster)).kind == FileKind::File;
        if ((!isThere && !newMembersGetOldList) || !std::holds_alternative<Change>(list.check(facts)))
            continue;
        StepBuilder step(stepId(*host, "etcd-revoked"), facts, PlanText::tr("Revoke replaced certificates"));
        step.needs(etcdIsComplete(context) + etcdIsSettled(context));
        for (const Host *member : context.project.withRole(Role::Postgres))
            step.needs(stepId(*member, "patroni"));
        if (context.leader != nullptr) // not the other way round: a new member waits for the settings
            step.needs(stepId(*context.leader, "settings"));
        if (previous != nullptr)
            step.needs(stepId(*previous, "etcd-revoked"));
        const QString unit = context.platformOf(*host).etcdUnit;
        UnreadSettings unread(facts, unit);
        unread.expect(step, true);
        step.add(list);
        // It reads the list with each connection, and a connection outlives its certificate.
        step.add(Service{unit, OnChange::Restart, false, true, 60s});
        unread.settle(step);
        step.add(Act::always(PlanText::tr("Wait until etcd on %1 is healthy and has quorum").arg(host->name),
                             {awaitEtcd(context.project)}));
        plan.add(std::move(step));
        previous = host;
    }
}

} // namespace howdah
