#include "core/plan/recipes/pgbackrest/shared_directory.h"

#include "core/facts/live/repository_access.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/adoption/take_over.h"
#include "core/plan/recipes/pgbackrest/backup_host_recipe.h"
#include "core/plan/recipes/pgbackrest/configured_repository.h"
#include "core/plan/recipes/recipes.h"
#include "core/plan/restore/start_from_backup.h"
#include "core/resource/act.h"
#include "core/resource/directory.h"
#include "core/tools/host_script.h"

#include <algorithm>

namespace howdah {

namespace {

Directory repositoryDirectory(const Repository &repository)
{
    return {repository.path, QStringLiteral("postgres"), QStringLiteral("postgres"), 0750};
}

/// An empty directory of another owner may be a mount point without its mount.
bool hasRepositoryDirectory(const HostFacts &facts, const Repository &repository)
{
    const FileFact &found = facts.file(repository.path);
    return found.kind == FileKind::Directory && (found.owner == u"postgres" || !found.empty);
}

/// Whether the running cluster archives to the repository, and this member is configured with it.
bool isConfiguredWith(const PlanContext &context, const Host &member, const Repository &repository)
{
    const FileFact &config = context.factsOf(member).file(QLatin1String(ClusterPaths::pgbackrestConfig));
    return context.initialized && oldPrimary(context) == nullptr && isArchivedTo(context)
           && configuredRepository(config, context.project.cluster, repository.number).isPlaceOf(repository);
}

/// As opposed to a member that is rebuilt. A deployment is recorded before its first step, so a failed one may have added the member.
bool isAddedMember(const PlanContext &context, const Host &member)
{
    if (context.factsOf(member).control.contains(context.dataDirectory(member)))
        return false;
    const Host *recorded = context.record ? context.record->project.findHost(member.name) : nullptr;
    if (recorded == nullptr || !recorded->has(Role::Postgres))
        return true;
    const std::vector<Revision> &revisions = context.record->revisions;
    const QString key = QStringLiteral("hosts[%1]").arg(member.name);
    return std::any_of(
        revisions.rbegin(), std::find_if(revisions.rbegin(), revisions.rend(), std::mem_fn(&Revision::finished)),
        [&](const Revision &revision) { return std::ranges::count(revision.settings, key, &RecordedChange::key) > 0; });
}

/// The members that are configured with the repository, but do not see the stanza that another member sees.
QStringList membersWithoutStanza(const PlanContext &context, const Repository &repository)
{
    QStringList names;
    bool isSeen = false;
    for (const Host *member : context.project.withRole(Role::Postgres)) {
        const HostFacts &facts = context.factsOf(*member);
        if (!isConfiguredWith(context, *member, repository) || !facts.backupInfoOf(repository.number))
            continue;
        if (stanzaOf(context.project, facts, repository.number).isEmpty()
            || !repositoryFaultOn(facts, context.project.cluster, repository.number).isEmpty())
            names << member->name;
        else
            isSeen = true;
    }
    return isSeen ? names : QStringList();
}

/// A member that has the directory in use, preferably the leader. Null if the directory is new, or missing on all members.
const Host *userOfDirectory(const PlanContext &context, const Repository &repository)
{
    std::vector<const Host *> members = context.project.withRole(Role::Postgres);
    members.insert(members.begin(), context.leader);
    const auto found = std::ranges::find_if(members, [&](const Host *member) {
        return isConfiguredWith(context, *member, repository)
               && hasRepositoryDirectory(context.factsOf(*member), repository);
    });
    return found == members.end() ? nullptr : *found;
}

QString markerStepId(const Host &host, const char *what, const Repository &repository)
{
    return stepId(host, what) + (repository.number == 2 ? QStringLiteral("-repo2") : QString());
}

Command markerCommand(const PlanContext &context, const Repository &repository, const char *action,
                      const QStringList &members)
{
    static const QMap<QString, QString> labels{
        {QStringLiteral("write"), QStringLiteral("touch %1.MEMBER.new")},
        {QStringLiteral("rename"), QStringLiteral("mv %1.MEMBER.new %1.MEMBER.seen")},
        {QStringLiteral("verify"), QStringLiteral("ls %1.MEMBER.seen")},
        {QStringLiteral("remove"), QStringLiteral("rm %1.MEMBER.seen")}};
    const QString prefix = QStringLiteral(".howdah-marker.%1.%2").arg(context.project.cluster).arg(repository.number);
    return Command::script(hostScript("shared_marker.sh"),
                           QStringList{QLatin1String(action), repository.path, prefix} + members)
        .within(std::chrono::seconds(150))
        .shownAs(labels.value(QLatin1String(action)).arg(prefix));
}

/// With `isRequired` false, a failure is only a warning.
void planMarkers(const PlanContext &context, const Repository &repository, const Host &writer,
                 const std::vector<const Host *> &readers, bool isRequired, PlanBuilder &plan)
{
    const auto newStep = [&](const Host &host, const char *what, const QString &title) {
        StepBuilder step(markerStepId(host, what, repository), context.factsOf(host), title.arg(repository.path));
        step.needs({stepId(host, "packages"), stepId(host, "disks")});
        if (!isRequired)
            step.makeOptional();
        return step;
    };
    const auto addCommand = [&](StepBuilder &step, const QString &summary, const char *action,
                                const QStringList &names) {
        step.add(Act::always(summary, {markerCommand(context, repository, action, names)}));
    };
    QStringList names;
    std::ranges::transform(readers, std::back_inserter(names), &Host::name);

    StepBuilder write = newStep(writer, "marker", PlanText::tr("Write marker files for %1"));
    addCommand(write, PlanText::tr("Write a marker file for each other member"), "write", names);
    // If only the mounts are missing, the leader is repaired first.
    const auto isConfigured = [&](const Host *member) { return isConfiguredWith(context, *member, repository); };
    if (isConfigured(&writer) && std::ranges::all_of(readers, isConfigured))
        write.needs(stepId(writer, "patroni"));
    plan.add(std::move(write));

    StepBuilder verify = newStep(writer, "shared-directory", PlanText::tr("Verify that %1 is shared"));
    for (const Host *reader : readers) {
        StepBuilder see = newStep(*reader, "see-marker", PlanText::tr("Find the marker file for %1"));
        see.needs(markerStepId(writer, "marker", repository));
        addCommand(see, PlanText::tr("Wait for the marker file, and rename it"), "rename", {reader->name});
        verify.needs(see.id());
        plan.add(std::move(see));
    }
    addCommand(verify, PlanText::tr("Verify that each member has renamed its marker file"), "verify", names);
    addCommand(verify, PlanText::tr("Remove the marker files"), "remove", names);
    verify.add(repositoryDirectory(repository));
    plan.add(std::move(verify));
}

void planSharedDirectory(const PlanContext &context, const Repository &repository, PlanBuilder &plan)
{
    const Host *user = userOfDirectory(context, repository);
    const Host &writer = user != nullptr ? *user : *context.leader;
    std::vector<const Host *> readers = context.project.withRole(Role::Postgres);
    std::erase_if(readers, [&](const Host *member) {
        return member == &writer || context.outOfService.contains(member->name)
               || (user != nullptr && isConfiguredWith(context, *member, repository));
    });
    const QStringList withoutStanza = membersWithoutStanza(context, repository);
    if (!withoutStanza.isEmpty())
        plan.warn({PlanText::tr("leaves the backups in %1, where these members cannot read them: %2")
                       .arg(repository.path, withoutStanza.join(u", ")),
                   PlanText::tr("mount the same network file system at that path on every PostgreSQL host, or "
                                "choose another repository")});
    if (readers.empty())
        return;
    // A rebuilt member is a repair, and so is any new member of a cluster whose directory is not shared anyway.
    const auto isAdded = [&](const Host *member) { return isAddedMember(context, *member); };
    // So is a new cluster that starts from the backups in it.
    const bool isRecovery = startsFromBackup(context) && hasRepositoryDirectory(context.factsOf(writer), repository);
    const bool isRequired = (user == nullptr && !isRecovery)
                            || (user != nullptr && withoutStanza.isEmpty() && std::ranges::any_of(readers, isAdded));
    planMarkers(context, repository, writer, readers, isRequired, plan);
}

} // namespace

void planSharedDirectories(const PlanContext &context, PlanBuilder &plan)
{
    for (const Repository &repository : repositoriesOf(context.project)) {
        if (repository.type == RepositoryType::Posix && context.leader != nullptr)
            planSharedDirectory(context, repository, plan);
    }
}

QStringList sharedDirectorySteps(const PlanContext &context, const Host *member)
{
    QStringList steps;
    for (const Repository &repository : repositoriesOf(context.project)) {
        if (repository.type == RepositoryType::Host)
            steps << backupHostStep(repository);
        if (repository.type != RepositoryType::Posix
            || (member != nullptr && isConfiguredWith(context, *member, repository)))
            continue;
        const Host *user = userOfDirectory(context, repository);
        // The stanza of a directory in use does not wait for a new member.
        if (member != nullptr || user == nullptr)
            steps << markerStepId(user != nullptr ? *user : *context.leader, "shared-directory", repository);
    }
    return steps;
}

void addRepositoryDirectory(const PlanContext &context, const Host &host, const Repository &repository,
                            StepBuilder &step)
{
    if (context.project.withRole(Role::Postgres).size() == 1
        || hasRepositoryDirectory(context.factsOf(host), repository))
        step.add(repositoryDirectory(repository));
}

} // namespace howdah
