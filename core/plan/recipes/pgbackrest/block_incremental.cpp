#include "core/facts/host/upstream_version.h"
#include "core/plan/recipes/pgbackrest/repository_change.h"

#include <algorithm>

namespace howdah {

bool usesBlockIncremental(const PlanContext &context)
{
    return std::ranges::all_of(context.project.withRole(Role::Postgres), [&](const Host *member) {
        const Platform &platform = context.platformOf(*member);
        const QVersionNumber installed = upstreamVersion(
            context.factsOf(*member).installed.value(platform.packagesOf(Component::PgBackRest).value(0)));
        return platform.offersBlockIncremental && (installed.isNull() || installed >= QVersionNumber(2, 52, 1));
    });
}

} // namespace howdah
