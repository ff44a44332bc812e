#include "core/facts/host/upstream_version.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/pgbackrest/repository_change.h"
#include "core/plan/recipes/recipes.h"
#include "core/plan/restore/clone_recipe.h"
#include "core/project/clone/clone_source.h"
#include "core/project/repositories.h"

#include <algorithm>

namespace howdah {

namespace {

QString pgbackrestPackage(const PlanContext &context, const Host &member)
{
    return context.platformOf(member).packagesOf(Component::PgBackRest).value(0);
}

std::optional<Error> unsupportedBy(const QVersionNumber &version, const QString &member, const Repository &repository)
{
    if (repository.type == RepositoryType::S3 && repository.s3.bucket.contains(QLatin1Char('.'))
        && version < QVersionNumber(2, 58))
        return refusal(
            "version-too-old",
            PlanText::tr("pgBackRest %1 on %2 cannot use bucket %3, because its name contains a dot")
                .arg(version.toString(), member, repository.s3.bucket),
            withNamesOf(repository, PlanText::tr("set backup.s3.bucket to a bucket without a dot, or install "
                                                 "pgBackRest 2.58 or later")));
    // SFTP came with 2.46, and known hosts with 2.48.
    if (repository.type == RepositoryType::Sftp && version < QVersionNumber(2, 48))
        return refusal(
            "version-too-old",
            PlanText::tr("pgBackRest %1 on %2 is too old for an SFTP repository, which requires 2.48 or later")
                .arg(version.toString(), member),
            PlanText::tr("install a later pgBackRest on every member (PGDG has one), or change %1")
                .arg(repository.key("type")));
    return std::nullopt;
}

bool isBlockIncrementalConfigured(const PlanContext &context)
{
    return std::any_of(context.facts.begin(), context.facts.end(), [](const HostFacts &facts) {
        const FileFact &config = facts.file(QLatin1String(ClusterPaths::pgbackrestConfig));
        return config.content && config.content->reveal().contains("\nrepo1-block=y\n");
    });
}

} // namespace

QVersionNumber pgbackrestVersion(const PlanContext &context, const Host &member)
{
    const HostFacts &facts = context.factsOf(member);
    const QString package = pgbackrestPackage(context, member);
    // The candidate says nothing about a source that the deployment has yet to add.
    const bool knowsSource =
        context.platformOf(member).source == PackageSource::Distribution && context.project.packages.folder.isEmpty();
    return upstreamVersion(facts.installed.value(package, knowsSource ? facts.candidates.value(package) : QString()));
}

void refuseUnsupportedBucket(const PlanContext &context, PlanBuilder &plan)
{
    for (const Host *member : context.project.withRole(Role::Postgres)) {
        const QVersionNumber version = pgbackrestVersion(context, *member);
        std::vector<Repository> repositories = repositoriesOf(context.project);
        if (member == context.leader && clonesSource(context))
            repositories.push_back(sourceRepository(context.project));
        if (version.isNull() || repositories.empty())
            continue;
        for (const Repository &repository : repositories) {
            if (const std::optional<Error> error = unsupportedBy(version, member->name, repository))
                return plan.refuse(*error);
        }
        if (version < QVersionNumber(2, 46) && isBlockIncrementalConfigured(context))
            return plan.refuse(
                refusal("version-too-old",
                        PlanText::tr("pgBackRest %1 on %2 cannot restore the cluster's block incremental backups")
                            .arg(version.toString(), member->name),
                        PlanText::tr("install the pgBackRest version of the other members on %1").arg(member->name)));
    }
}

bool usesBlockIncremental(const PlanContext &context)
{
    const std::vector<const Host *> members = context.project.withRole(Role::Postgres);
    return std::all_of(members.begin(), members.end(), [&](const Host *member) {
        const QVersionNumber installed =
            upstreamVersion(context.factsOf(*member).installed.value(pgbackrestPackage(context, *member)));
        return context.platformOf(*member).offersBlockIncremental
               && (installed.isNull() || installed >= QVersionNumber(2, 52, 1));
    });
}

} // namespace howdah
