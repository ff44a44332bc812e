#include "core/facts/live/repository_access.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/pgbackrest/configured_repository.h"
#include "core/plan/recipes/recipes.h"
#include "core/resource/act.h"
#include "core/tools/host_script.h"

#include <algorithm>

namespace howdah {

// Instance roles and routes to the bucket differ between hosts. A directory that is not shared is only a warning of the preflight.
void planRepositoryAccess(const PlanContext &context, PlanBuilder &plan)
{
    const Project &project = context.project;
    if (project.backup.type != RepositoryType::S3 || context.leader == nullptr)
        return;
    const auto readsStanza = [&](const Host *host) {
        const HostFacts &facts = context.factsOf(*host);
        return !stanzaOf(project, facts).isEmpty() && repositoryFaultOn(facts, project.cluster).isEmpty();
    };
    // Creating the stanza verifies the leader's access.
    const std::vector<const Host *> members = project.withRole(Role::Postgres);
    const bool createsStanza = std::none_of(members.begin(), members.end(), readsStanza);
    const QString file = QStringLiteral("archive/%1/archive.info").arg(project.cluster);
    const Command read = Command::script(hostScript("read_repository_file.sh"), {project.cluster, file})
                             .as(QStringLiteral("postgres"))
                             .within(std::chrono::seconds(90))
                             .shownAs(QStringLiteral("pgbackrest --stanza=%1 repo-get %2").arg(project.cluster, file));
    for (const Host *host : members) {
        if (readsStanza(host) || (host == context.leader && createsStanza))
            continue;
        StepBuilder step(stepId(*host, "repository-access"), context.factsOf(*host),
                         PlanText::tr("Verify access to the backup repository"));
        step.needs({stepId(*host, "patroni"), stepId(*context.leader, "repository")});
        step.add(Act::always(PlanText::tr("Read the stanza from bucket %1").arg(project.backup.s3.bucket), {read}));
        plan.add(std::move(step));
    }
}

} // namespace howdah
