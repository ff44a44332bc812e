#include "core/project/availability/failover_preset.h"

namespace howdah {

QStringList failoverPresetNames()
{
    return {QStringLiteral("none"), QStringLiteral("fast"), QStringLiteral("normal"), QStringLiteral("patient"),
            QStringLiteral("auto")};
}

FailoverPreset failoverPresetNamed(const QString &name)
{
    const qsizetype index = failoverPresetNames().indexOf(name);
    return index < 0 ? FailoverPreset::Automatic : static_cast<FailoverPreset>(index);
}

void applyPreset(FailoverPreset preset, PatroniSettings &patroni)
{
    const auto set = [&](int ttl, int loopWait, int retryTimeout, std::optional<int> primaryStartTimeout) {
        patroni.ttl = ttl;
        patroni.loopWait = loopWait;
        patroni.retryTimeout = retryTimeout;
        patroni.primaryStartTimeout = primaryStartTimeout;
        patroni.failsafeMode = preset == FailoverPreset::None ? FailsafeMode::Unmanaged : FailsafeMode::On;
        patroni.hasAutomaticTiming = preset == FailoverPreset::Automatic;
    };
    const PatroniSettings standard;
    switch (preset) {
    case FailoverPreset::None: set(30, 10, 10, std::nullopt); break;
    case FailoverPreset::Fast: set(20, 5, 5, 15); break;
    case FailoverPreset::Automatic:
    case FailoverPreset::Normal:
        set(standard.ttl, standard.loopWait, standard.retryTimeout, standard.primaryStartTimeout);
        break;
    case FailoverPreset::Patient: set(60, 10, 20, 45); break;
    }
}

FailoverPreset presetOf(const PatroniSettings &patroni)
{
    for (const FailoverPreset preset :
         {FailoverPreset::Automatic, FailoverPreset::Fast, FailoverPreset::Normal, FailoverPreset::Patient}) {
        PatroniSettings applied = patroni;
        applyPreset(preset, applied);
        if (preset != FailoverPreset::Automatic)
            applied.hasAutomaticTiming = patroni.hasAutomaticTiming;
        if (applied == patroni)
            return preset;
    }
    return FailoverPreset::None;
}

} // namespace howdah
