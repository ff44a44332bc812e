#include "core/plan/recipes/recipes.h"

#include "core/facts/host/upstream_version.h"
#include "core/plan/plan_text.h"

namespace howdah {

void refuseUnsupportedBucket(const PlanContext &context, PlanBuilder &plan)
{
    const BackupSettings &backup = context.project.backup;
    if (backup.type != RepositoryType::S3 || !backup.s3.bucket.contains(QLatin1Char('.')))
        return;
    for (const Host *member : context.project.withRole(Role::Postgres)) {
        const HostFacts &facts = context.factsOf(*member);
        const Platform &platform = context.platformOf(*member);
        const QString package = platform.packagesOf(Component::PgBackRest).value(0);
        // The candidate says nothing about a source that the deployment has yet to add.
        const bool knowsSource =
            platform.source == PackageSource::Distribution && context.project.packages.folder.isEmpty();
        const QVersionNumber version =
            upstreamVersion(facts.installed.value(package, knowsSource ? facts.candidates.value(package) : QString()));
        if (version.isNull() || version >= QVersionNumber(2, 58))
            continue;
        plan.refuse(
            Error{ErrorKind::Blocked,
                  PlanText::tr("pgBackRest %1 on %2 cannot use bucket %3, because its name contains a dot")
                      .arg(version.toString(), member->name, backup.s3.bucket),
                  PlanText::tr("set backup.s3.bucket to a bucket without a dot, or install pgBackRest 2.58 or later"),
                  {}});
        return;
    }
}

} // namespace howdah
