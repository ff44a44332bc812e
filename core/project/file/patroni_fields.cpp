#include "core/project/file/patroni_fields.h"

#include "core/project/availability/failover_preset.h"

namespace howdah {

namespace {

/// The preset that the file names. It then states the values that differ from those of the preset.
FailoverPreset writtenPreset(const PatroniSettings &patroni)
{
    if (patroni.hasAutomaticTiming)
        return FailoverPreset::Automatic;
    const FailoverPreset preset = presetOf(patroni);
    return preset == FailoverPreset::None && patroni.primaryStartTimeout ? FailoverPreset::Normal : preset;
}

} // namespace

Fields patroniFields(PatroniSettings &patroni)
{
    const Field::Choice preset{
        failoverPresetNames(),
        [&patroni] { return failoverPresetNames().at(static_cast<int>(writtenPreset(patroni))); },
        [&patroni](const QString &word) { applyPreset(failoverPresetNamed(word), patroni); }, true};
    return {
        {"rest_port", &patroni.restPort},
        {"failover_preset", preset},
        {.key = "ttl", .value = &patroni.ttl, .acceptsAuto = true},
        {"loop_wait", &patroni.loopWait},
        {.key = "retry_timeout", .value = &patroni.retryTimeout, .acceptsAuto = true},
        {.key = "primary_start_timeout", .value = &patroni.primaryStartTimeout, .acceptsAuto = true},
        {"failsafe_mode",
         oneOf(patroni.failsafeMode,
               {{"unmanaged", FailsafeMode::Unmanaged}, {"true", FailsafeMode::On}, {"false", FailsafeMode::Off}})},
        {"maximum_lag_on_failover", &patroni.maximumLagOnFailover},
        {"synchronous_mode",
         oneOf(patroni.synchronousMode,
               {{"off", SynchronousMode::Off}, {"on", SynchronousMode::On}, {"strict", SynchronousMode::Strict}})},
        {"quorum_commit",
         oneOf(patroni.quorumCommit,
               {{"auto", QuorumCommit::Automatic}, {"true", QuorumCommit::On}, {"false", QuorumCommit::Off}})},
        {"self_fencing", &patroni.selfFencing},
        {"synchronous_node_count", &patroni.synchronousNodeCount},
        {"watchdog", oneOf(patroni.watchdog, {{"off", WatchdogMode::Off},
                                              {"automatic", WatchdogMode::Automatic},
                                              {"softdog", WatchdogMode::Softdog},
                                              {"required", WatchdogMode::Required}})},
        {"foreign", Fields{{"unit", &patroni.foreign.unit},
                           {"data_dir", &patroni.foreign.dataDirectory},
                           {"rest_user", &patroni.foreign.restUser}}},
    };
}

void keepStatedTiming(const YamlValue &document, PatroniSettings &patroni)
{
    const YamlValue *section = document.find(QStringLiteral("patroni"));
    if (section == nullptr || presetOf(patroni) != FailoverPreset::Automatic)
        return;
    for (const Field &field : patroniFields(patroni)) {
        const YamlValue *stated = field.acceptsAuto ? section->find(QLatin1String(field.key)) : nullptr;
        if (stated != nullptr && stated->text != u"auto")
            patroni.hasAutomaticTiming = false;
    }
}

} // namespace howdah
