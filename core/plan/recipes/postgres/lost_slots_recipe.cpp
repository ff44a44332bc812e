#include "core/facts/postgres/lost_slot.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/adoption/take_over.h"
#include "core/plan/recipes/postgres/role_sql.h"
#include "core/plan/recipes/recipes.h"
#include "core/project/member_slot.h"
#include "core/resource/act.h"

namespace howdah {

void planLostSlots(const PlanContext &context, PlanBuilder &plan)
{
    const std::vector<const Host *> members = context.project.withRole(Role::Postgres);
    for (const Host *host : members) {
        const HostFacts &facts = context.factsOf(*host);
        const PostgresFacts *server = facts.postgres.found();
        if (server == nullptr || awaitsTakeOver(context, *host))
            continue;
        StepBuilder step(stepId(*host, "lost-slots"), facts, PlanText::tr("Recreate invalidated replication slots"));
        step.needs(stepId(*host, "patroni"));
        for (const Host *member : members) {
            const QString slot = memberSlotName(member->name);
            if (!server->lostSlots.contains(slot))
                continue;
            const QString sql = recreateLostSlotSql(slot);
            step.add(Act::always(PlanText::tr("Drop and recreate the replication slot of %1").arg(member->name),
                                 {psqlOn(context, *host, QStringLiteral("postgres"))
                                      .withInput((onlyBuiltIn + sql).toUtf8())
                                      .shownAs(sql.trimmed())}));
        }
        plan.add(std::move(step));
    }
}

} // namespace howdah
