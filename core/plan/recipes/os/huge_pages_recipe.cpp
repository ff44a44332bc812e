#include "core/plan/recipes/os/huge_pages_recipe.h"

#include "core/plan/plan_text.h"
#include "core/plan/recipes/recipes.h"
#include "core/project/huge_pages.h"
#include "core/resource/act.h"
#include "core/resource/files.h"
#include "core/tools/host_script.h"

namespace howdah {

namespace {

/// 16 TiB in pages of 2 MiB. It is no reservation, and a constant stays right when the host gets more memory.
constexpr auto mostHugePages = "8388608";

void allowHugePages(const QString &path, const HostFacts &facts, StepBuilder &step)
{
    const QByteArray setting = QByteArray("vm.nr_overcommit_hugepages = ") + mostHugePages;
    const Files files{{{path, Secret("# Written by Howdah.\n" + setting + '\n')}}};
    if (!std::holds_alternative<Change>(files.check(facts)))
        return;
    // The file is written last, so an interrupted step is planned again.
    step.add(Act::always(
        PlanText::tr("Allow huge pages; PostgreSQL uses them from its next start"),
        {Command::script(hostScript("huge_pages.sh"), {QStringLiteral("allow"), QLatin1String(mostHugePages)})
             .shownAs(QStringLiteral("sysctl '%1'").arg(QLatin1String(setting)))}));
    step.add(files);
}

} // namespace

void planHugePages(const PlanContext &context, PlanBuilder &plan)
{
    const QString path = hugePagesFile(context.project.cluster);
    for (const Host *host : context.project.withRole(Role::Postgres)) {
        const HostFacts &facts = context.factsOf(*host);
        const bool wanted = context.project.postgres.hugePages;
        StepBuilder step(stepId(*host, "huge-pages"), facts, PlanText::tr("Configure huge pages"));
        if (wanted && facts.container)
            step.refuse(refusal(
                "unsupported-system",
                PlanText::tr("huge pages cannot be set up on %1, because it is a container and shares its kernel")
                    .arg(host->name),
                PlanText::tr("turn off postgres.huge_pages, and provide the pages on the container's host")));
        else if (wanted)
            allowHugePages(path, facts, step);
        else if (facts.file(path).kind != FileKind::Absent)
            step.add(
                Act::always(PlanText::tr("Stop providing huge pages; PostgreSQL keeps them until it stops"),
                            {Command::script(hostScript("huge_pages.sh"), {QStringLiteral("remove"), path})
                                 .shownAs(QStringLiteral("rm %1\nsysctl vm.nr_overcommit_hugepages=0").arg(path))}));
        plan.add(std::move(step));
    }
}

} // namespace howdah
