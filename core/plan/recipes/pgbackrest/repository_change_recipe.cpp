#include "core/plan/recipes/pgbackrest/repository_change.h"

#include "core/base/task_table.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/adoption/take_over.h"
#include "core/plan/recipes/pgbackrest/configured_repository.h"
#include "core/plan/recipes/pgbackrest/repository_config.h"
#include "core/plan/recipes/pgbackrest/repository_trial.h"
#include "core/plan/recipes/pgbackrest/shared_directory.h"
#include "core/project/target/earlier_repository.h"
#include "core/resource/act.h"
#include "core/tools/host_script.h"

#include <algorithm>

namespace howdah {

namespace {

const FileFact &pgbackrestConfigOn(const HostFacts &facts)
{
    return facts.file(QLatin1String(ClusterPaths::pgbackrestConfig));
}

/// Does the host have the location, credentials and key files that the project specifies?
bool hasAccessSettings(const PlanContext &context, const HostFacts &facts, const Repository &repository)
{
    const std::optional<Secret> &config = pgbackrestConfigOn(facts).content;
    const QByteArrayList present = config ? config->reveal().split('\n') : QByteArrayList();
    const QByteArrayList wanted = repositoryConfig(repository, context.inputs.secrets).trimmed().split('\n');
    const std::vector<ManagedFile> files =
        repositoryFiles(repository, context.inputs.secrets, caOf(repository, context.inputs));
    return std::all_of(wanted.begin(), wanted.end(), [&](const QByteArray &line) { return present.contains(line); })
           && std::all_of(files.begin(), files.end(),
                          [&](const ManagedFile &file) { return facts.file(file.path).content == file.content; });
}

/// A member that does not archive yet has no WAL to lose. Its access is verified after it has started.
bool archivesAlready(const PlanContext &context, const Host &host)
{
    return configuredRepository(pgbackrestConfigOn(context.factsOf(host)), context.project.cluster).type
           != RepositoryType::None;
}

/// The deployment replaces the only copy of the passphrase that the host has.
void keepFormerBackups(const PlanContext &context, const Host &host, const Repository &wanted, StepBuilder &step)
{
    const QString &cluster = context.project.cluster;
    const ConfiguredRepository former =
        configuredRepository(pgbackrestConfigOn(context.factsOf(host)), cluster, wanted.number);
    if (former.type == RepositoryType::None || former.isPlaceOf(wanted) || former.path.isEmpty())
        return;
    const QString directory = formerCipherDirectory(cluster, wanted.number, former.path);
    step.add(Act::always(
        PlanText::tr("Keep the encryption settings of %1").arg(locationText(former)),
        {Command::script(hostScript("keep_former_cipher.sh"), {cluster, directory, QString::number(wanted.number)})
             .shownAs(QStringLiteral("grep repo%1-cipher /etc/pgbackrest.conf >").arg(wanted.number) + directory
                      + QStringLiteral("/cipher.conf"))}));
    if (&host != context.leader)
        return;
    ConfiguredRepository moved = former;
    moved.path = wanted.path;
    const QString arguments = QStringLiteral("PROJECT --repo %1 --repo-path ").arg(wanted.number) + former.path;
    const Advice keep =
        former.passphrase.isEmpty()
            ? QString()
            : PlanText::tr("Only the members keep their passphrase, so keep the present recovery kit too.");
    Advice restore = PlanText::tr("To restore from them, create a clone with that repository as its source.");
    if (isSameLocation(moved, wanted))
        restore = advise(PlanText::tr("To restore from them, run %1."), {taskCommand(TaskId::Restore, arguments)});
    else if (former.type == RepositoryType::Host)
        restore = PlanText::tr("To restore from them, follow the runbook of the present recovery kit.");
    step.note(
        {{PlanText::tr("leaves the existing backups in %1, where they no longer expire").arg(locationText(former)),
          joinAdvice({restore, keep})}});
}

void planAccessTest(const PlanContext &context, const Host &host, PlanBuilder &plan)
{
    const HostFacts &facts = context.factsOf(host);
    StepBuilder step(stepId(host, "repository-test"), facts, PlanText::tr("Test the new repository settings"));
    step.needs(sharedDirectorySteps(context, &host) << stepId(host, "packages") << stepId(host, "time"));
    for (const Repository &repository : repositoriesOf(context.project)) {
        if (hasAccessSettings(context, facts, repository))
            continue;
        keepFormerBackups(context, host, repository, step);
        if (repository.type != RepositoryType::Posix)
            step.add(Act::always(PlanText::tr("List the backups in %1").arg(locationText(repository)),
                                 {listTrialRepository(repository, context.project.cluster, context.inputs.secrets,
                                                      caOf(repository, context.inputs))}));
        else if (&host == context.leader)
            addRepositoryDirectory(context, host, repository, step);
    }
    if (step.changes())
        plan.add(std::move(step));
}

} // namespace

QStringList repositoryChangeSteps(const PlanContext &context)
{
    QStringList steps;
    for (const Host *member : context.project.withRole(Role::Postgres))
        steps << stepId(*member, "repository-test");
    if (context.leader != nullptr)
        steps << stepId(*context.leader, "repository-prepare");
    return steps;
}

void planRepositoryChange(const PlanContext &context, PlanBuilder &plan)
{
    if (context.leader == nullptr || !context.initialized || oldPrimary(context) != nullptr)
        return;
    const Host &leader = *context.leader;
    const HostFacts &facts = context.factsOf(leader);
    StepBuilder step(stepId(leader, "repository-prepare"), facts, PlanText::tr("Prepare the new repository"));
    step.needs(sharedDirectorySteps(context, &leader));
    for (const Host *member : context.project.withRole(Role::Postgres)) {
        if (archivesAlready(context, *member))
            planAccessTest(context, *member, plan);
        step.needs(stepId(*member, "repository-test"));
    }
    if (!archivesAlready(context, leader)
        || facts.postgres.lacks([](const PostgresFacts &server) { return !server.inRecovery; }))
        return;
    for (const Repository &repository : repositoriesOf(context.project)) {
        if (!configuredRepository(pgbackrestConfigOn(facts), context.project.cluster, repository.number)
                 .isPlaceOf(repository))
            step.add(Act::always(
                PlanText::tr("Create stanza %1 in %2").arg(context.project.cluster, locationText(repository)),
                {createTrialStanza(context, leader, repository)}));
    }
    plan.add(std::move(step));
}

} // namespace howdah
