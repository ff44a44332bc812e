#include "core/project/availability/effective_patroni.h"

#include "core/project/availability/expected_failover.h"
#include "core/project/availability/patroni_keys.h"

namespace howdah {

PatroniSettings effectivePatroni(const Project &project, const PatroniEnvironment &environment)
{
    const auto hasPatroni = [&](const QVersionNumber &version) {
        return environment.oldestPatroni.isNull() || environment.oldestPatroni >= version;
    };
    PatroniSettings patroni = project.patroni;
    patroni.hasAutomaticTiming = false;
    if (patroni.synchronousMode == SynchronousMode::Off
        || (patroni.synchronousMode == SynchronousMode::On && project.withRole(Role::Postgres).size() == 1)) {
        setSynchronousMode(SynchronousMode::Off, patroni);
        return patroni;
    }
    if (patroni.quorumCommit == QuorumCommit::Automatic)
        patroni.quorumCommit = hasPatroni(oldestPatroniForQuorumCommit()) ? QuorumCommit::On : QuorumCommit::Off;
    // Patroni ignores the mode at a standby site.
    if (environment.isStandbySite || commitsLocally(project.postgres.parameters))
        return patroni;

    // A standby with every acknowledged commit can still lack much of a bulk load.
    if (patroni.maximumLagOnFailover == PatroniSettings().maximumLagOnFailover)
        patroni.maximumLagOnFailover = unlimitedLag;
    // A needless failover now costs only the connections. Earlier versions have elections that lose commits.
    if (presetOf(project.patroni) == FailoverPreset::Automatic && hasPatroni({3, 1, 2})) {
        applyPreset(FailoverPreset::Fast, patroni);
        patroni.primaryStartTimeout = 0;
    }
    return patroni;
}

void fixTiming(Project &project, const PatroniEnvironment &environment)
{
    const PatroniSettings effective = effectivePatroni(project, environment);
    project.patroni.ttl = effective.ttl;
    project.patroni.retryTimeout = effective.retryTimeout;
    project.patroni.primaryStartTimeout = effective.primaryStartTimeout;
    project.patroni.hasAutomaticTiming = false;
}

bool hasShortenedTiming(const Project &project, const PatroniSettings &effective)
{
    return effective.ttl != project.patroni.ttl;
}

} // namespace howdah
