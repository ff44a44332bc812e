#include "core/cluster/config/live_settings.h"

namespace howdah {

namespace {

SynchronousMode synchronousModeOf(const QJsonObject &config)
{
    // true and false up to version 3, also "on", "off" and "quorum" since 4.
    const QJsonValue mode = config.value(QLatin1String("synchronous_mode"));
    const QString word = mode.toString();
    if (!mode.toBool() && word != QLatin1String("on") && word != QLatin1String("quorum"))
        return SynchronousMode::Off;
    return config.value(QLatin1String("synchronous_mode_strict")).toBool() ? SynchronousMode::Strict
                                                                           : SynchronousMode::On;
}

} // namespace

PatroniSettings liveSettings(PatroniSettings wanted, const QJsonObject &config)
{
    wanted.ttl = config.value(QLatin1String("ttl")).toInt(wanted.ttl);
    wanted.loopWait = config.value(QLatin1String("loop_wait")).toInt(wanted.loopWait);
    wanted.retryTimeout = config.value(QLatin1String("retry_timeout")).toInt(wanted.retryTimeout);
    wanted.maximumLagOnFailover =
        config.value(QLatin1String("maximum_lag_on_failover")).toInteger(wanted.maximumLagOnFailover);
    wanted.synchronousMode = synchronousModeOf(config);
    return wanted;
}

} // namespace howdah
