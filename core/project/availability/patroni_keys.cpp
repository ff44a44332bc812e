#include "core/project/availability/patroni_keys.h"

#include "core/base/postgres_value.h"

namespace howdah {

QVersionNumber oldestPatroniForQuorumCommit()
{
    return {4, 0, 6};
}

PatroniSettings liveSettings(PatroniSettings wanted, const QJsonObject &config)
{
    // Patroni also accepts numbers and Boolean values that are written as text.
    const auto text = [&](const char *key) { return config.value(QLatin1String(key)).toVariant().toString(); };
    const auto number = [&](const char *key) {
        bool isNumber = false;
        const int value = text(key).toInt(&isNumber);
        return isNumber ? std::optional(value) : std::nullopt;
    };
    wanted.ttl = number("ttl").value_or(wanted.ttl);
    wanted.loopWait = number("loop_wait").value_or(wanted.loopWait);
    wanted.retryTimeout = number("retry_timeout").value_or(wanted.retryTimeout);
    wanted.maximumLagOnFailover =
        config.value(QLatin1String("maximum_lag_on_failover")).toInteger(wanted.maximumLagOnFailover);
    wanted.primaryStartTimeout = number("primary_start_timeout");
    if (!wanted.primaryStartTimeout)
        wanted.primaryStartTimeout = number("master_start_timeout");
    wanted.failsafeMode = FailsafeMode::Unmanaged;
    if (const std::optional<bool> failsafe = postgresBool(text("failsafe_mode")))
        wanted.failsafeMode = *failsafe ? FailsafeMode::On : FailsafeMode::Off;
    wanted.hasAutomaticTiming = false;

    const bool isQuorum = text("synchronous_mode").toLower() == u"quorum";
    wanted.quorumCommit = isQuorum ? QuorumCommit::On : QuorumCommit::Off;
    wanted.synchronousNodeCount = number("synchronous_node_count");
    const bool isSynchronous = isQuorum || postgresBool(text("synchronous_mode")).value_or(false);
    const bool isStrict = postgresBool(text("synchronous_mode_strict")).value_or(false);
    const SynchronousMode waits = isStrict ? SynchronousMode::Strict : SynchronousMode::On;
    setSynchronousMode(isSynchronous ? waits : SynchronousMode::Off, wanted);
    return wanted;
}

void setSynchronousMode(SynchronousMode mode, PatroniSettings &patroni)
{
    patroni.synchronousMode = mode;
    if (mode != SynchronousMode::Off)
        return;
    patroni.quorumCommit = QuorumCommit::Automatic;
    patroni.synchronousNodeCount.reset();
}

} // namespace howdah
