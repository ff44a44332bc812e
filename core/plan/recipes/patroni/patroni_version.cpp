#include "core/facts/host/upstream_version.h"
#include "core/facts/postgres/running_versions.h"
#include "core/plan/plan_text.h"
#include "core/plan/recipes/recipes.h"
#include "core/project/availability/patroni_keys.h"
#include "core/project/site/peer_site.h"

namespace howdah {

namespace {

struct PatroniRequirement {
    QString key; ///< of the project file
    QVersionNumber version;
    QString without; ///< the key's value that requires nothing
};

/// The highest version first.
std::vector<PatroniRequirement> patroniRequirements(const Project &project)
{
    const PatroniSettings &patroni = project.patroni;
    const auto unmanaged = QStringLiteral("unmanaged");
    std::vector<PatroniRequirement> all;
    if (hasPeerSite(project))
        all.push_back({QStringLiteral("peer_site"), QVersionNumber(4), QStringLiteral("{}")});
    if (patroni.quorumCommit)
        all.push_back(
            {QStringLiteral("patroni.quorum_commit"), oldestPatroniForQuorumCommit(), QStringLiteral("false")});
    if (patroni.failsafeMode == FailsafeMode::On)
        all.push_back({QStringLiteral("patroni.failsafe_mode"), QVersionNumber(3), unmanaged});
    if (patroni.primaryStartTimeout) // earlier versions know it only as master_start_timeout
        all.push_back({QStringLiteral("patroni.primary_start_timeout"), QVersionNumber(3), unmanaged});
    if (patroni.synchronousNodeCount)
        all.push_back({QStringLiteral("patroni.synchronous_node_count"), QVersionNumber(2), unmanaged});
    return all;
}

/// The installed version, or else the one that the deployment installs; null if unknown.
QVersionNumber packagedPatroni(const PlanContext &context, const Host &member)
{
    const HostFacts &facts = context.factsOf(member);
    const Platform &platform = context.platformOf(member);
    const QString package = platform.packagesOf(Component::Patroni).value(0);
    // The candidate says nothing about a source that the deployment has yet to add.
    const bool knowsSource =
        platform.source == PackageSource::Distribution && context.project.packages.folder.isEmpty();
    return upstreamVersion(facts.installed.value(package, knowsSource ? facts.candidates.value(package) : QString()));
}

std::optional<Error> unmetByPatroni(const PlanContext &context, const Host &member, const PatroniRequirement &required)
{
    const auto isTooOld = [&](const QVersionNumber &version) {
        return !version.isNull() && version < required.version;
    };
    const QVersionNumber packaged = packagedPatroni(context, member);
    const QVersionNumber found = isTooOld(packaged) ? packaged : runningPatroni(context.factsOf(member));
    if (!isTooOld(found))
        return std::nullopt;
    const bool needsRestart = !packaged.isNull() && !isTooOld(packaged);
    return refusal("version-too-old",
                   PlanText::tr("Patroni %1 on %2 does not support %3, which requires version %4 or later")
                       .arg(found.toString(), member.name, required.key, required.version.toString()),
                   needsRestart
                       ? PlanText::tr("restart Patroni on %1 to use the installed version, %2: howdahctl update "
                                      "PROJECT")
                             .arg(member.name, packaged.toString())
                       : PlanText::tr("install a later Patroni on every member (PGDG has one), or set %1 to %2")
                             .arg(required.key, required.without));
}

} // namespace

void refuseUnsupportedPatroni(const PlanContext &context, PlanBuilder &plan)
{
    for (const PatroniRequirement &required : patroniRequirements(context.project)) {
        for (const Host *member : context.project.withRole(Role::Postgres)) {
            if (const std::optional<Error> error = unmetByPatroni(context, *member, required)) {
                plan.refuse(*error);
                break;
            }
        }
    }
}

} // namespace howdah
