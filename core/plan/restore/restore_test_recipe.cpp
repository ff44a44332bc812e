#include "core/plan/plan_text.h"
#include "core/plan/recipes/recipes.h"
#include "core/plan/restore/restore_test_files.h"

#include "core/render/text_template.h"
#include "core/resource/act.h"
#include "core/resource/service.h"

namespace howdah {

namespace {

void planRestoreTestTimer(const PlanContext &context, const Host &host, PlanBuilder &plan)
{
    const Project &project = context.project;
    const RestoreTestNames names(project);
    const HostFacts &facts = context.factsOf(host);
    StepBuilder step(stepId(host, "restore-test"), facts, PlanText::tr("Schedule restore tests"));
    step.needs({stepId(host, "patroni"), stepId(*context.leader, "first-backup")});

    TemplateValues values;
    values.text = {{QStringLiteral("cluster"), project.cluster},
                   {QStringLiteral("schedule"), project.backup.test.schedule}};
    const ManagedFile timer{ClusterPaths::unitFile(names.timer()),
                            Secret(renderTemplate(QStringLiteral("restore_test_CLUSTER.timer"), values))};
    const bool scheduleChanges = !std::holds_alternative<Unchanged>(Files{{timer}}.check(facts));
    // A test is overdue only if it was due after this time.
    if (scheduleChanges || facts.unit(names.timer()).enabled != QLatin1String("enabled")
        || facts.file(names.scheduledSince()).kind != FileKind::File)
        step.add(Act::always(PlanText::tr("Record the start of the schedule"),
                             {Command::script(QStringLiteral(R"(umask 022 && mkdir -p "${1%/*}" && date +%s >"$1")"),
                                              {names.scheduledSince()})
                                  .shownAs(QStringLiteral("date +%s >") + names.scheduledSince())}));

    std::vector<ManagedFile> files =
        restoreTestFiles(project, {RestoreTestNames::scheduled, host.name, context.dataDirectory(host)});
    files.push_back(timer);
    const bool filesChange = step.add(Files{files});
    if (const QString cleanup = names.cleanupService(RestoreTestNames::scheduled);
        facts.unit(cleanup).enabled != QLatin1String("enabled"))
        step.add(Act::always(PlanText::tr("Remove interrupted tests at boot"),
                             {Command::program({QStringLiteral("systemctl"), QStringLiteral("enable"),
                                                QStringLiteral("--no-reload"), cleanup})}));
    step.add(Service{.unit = names.timer(),
                     .onChange = scheduleChanges ? OnChange::Restart : OnChange::Nothing,
                     .unitFileChanged = filesChange});
    plan.add(std::move(step));
}

} // namespace

void planRestoreTests(const PlanContext &context, PlanBuilder &plan)
{
    for (const Host *host : context.project.withRole(Role::Postgres)) {
        if (context.leader != nullptr && schedulesRestoreTests(context.project, *host)) {
            planRestoreTestTimer(context, *host, plan);
            continue;
        }
        StepBuilder step(stepId(*host, "restore-test"), context.factsOf(*host),
                         PlanText::tr("Disable scheduled restore tests"));
        step.add(StoppedService{RestoreTestNames(context.project).timer(),
                                PlanText::tr("the project schedules no restore tests on this host")});
        plan.add(std::move(step));
    }
}

} // namespace howdah
