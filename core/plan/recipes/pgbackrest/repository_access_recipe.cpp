#include "core/facts/live/repository_access.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/pgbackrest/configured_repository.h"
#include "core/plan/recipes/pgbackrest/shared_directory.h"
#include "core/plan/recipes/recipes.h"
#include "core/resource/act.h"
#include "core/tools/host_script.h"

#include <algorithm>

namespace howdah {

// Instance roles and routes to the bucket differ between hosts. planSharedDirectories() verifies a directory.
void planRepositoryAccess(const PlanContext &context, PlanBuilder &plan)
{
    const Project &project = context.project;
    if (context.leader == nullptr)
        return;
    const std::vector<const Host *> members = project.withRole(Role::Postgres);
    const QString file = QStringLiteral("archive/%1/archive.info").arg(project.cluster);
    for (const Host *host : members) {
        StepBuilder step(stepId(*host, "repository-access"), context.factsOf(*host),
                         PlanText::tr("Verify access to the backup repository"));
        step.needs(sharedDirectorySteps(context) << stepId(*host, "patroni") << stepId(*context.leader, "repository"));
        for (const Repository &repository : repositoriesOf(project)) {
            const auto readsStanza = [&](const Host *member) {
                const HostFacts &facts = context.factsOf(*member);
                return !stanzaOf(project, facts, repository.number).isEmpty()
                       && repositoryFaultOn(facts, project.cluster, repository.number).isEmpty();
            };
            // Creating the stanza verifies the leader's access.
            const bool createsStanza =
                host == context.leader && std::none_of(members.begin(), members.end(), readsStanza);
            const bool isOut =
                repository.type == RepositoryType::Host && context.outOfService.contains(repository.host.name);
            if (repository.type == RepositoryType::Posix || readsStanza(host) || createsStanza || isOut)
                continue;
            const QString number = QString::number(repository.number);
            step.add(
                Act::always(PlanText::tr("Read the stanza from %1").arg(locationText(repository)),
                            {Command::script(hostScript("read_repository_file.sh"), {project.cluster, file, number})
                                 .as(QStringLiteral("postgres"))
                                 .within(std::chrono::seconds(90))
                                 .shownAs(QStringLiteral("pgbackrest --stanza=%1 --repo=%2 repo-get %3")
                                              .arg(project.cluster, number, file))}));
        }
        plan.add(std::move(step));
    }
}

} // namespace howdah
