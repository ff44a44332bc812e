#include "core/cluster/config/config_drift.h"

#include "core/cluster/config/setting_text.h"
#include "core/project/availability/effective_patroni.h"
#include "core/project/availability/expected_failover.h"
#include "core/project/availability/patroni_keys.h"
#include "core/project/secret_parameters.h"
#include "core/project/validation.h"

#include <algorithm>
#include <utility>

namespace howdah {

namespace {

const auto archiveCommand = QStringLiteral("archive_command");

QString textOf(const QJsonValue &value)
{
    return value.isUndefined() || value.isNull() ? QString() : value.toVariant().toString();
}

/// A number at the top level, in seconds or bytes.
template <typename Number>
void compareNumber(const QString &key, Number PatroniSettings::*field, const PatroniSettings &effective,
                   const QJsonObject &config, std::vector<DriftItem> &drift)
{
    const QJsonValue found = config.value(key);
    const auto wanted = static_cast<qint64>(effective.*field);
    if (found.isUndefined() || (found.isDouble() && found.toDouble() == static_cast<double>(wanted)))
        return;
    DriftItem item{key, QString::number(wanted), textOf(found), {}, {QJsonObject{{key, wanted}}}};
    const qint64 number = found.toInteger(); // 0 for what is none
    if (found.isDouble() && static_cast<double>(number) == found.toDouble() && std::in_range<Number>(number))
        item.adopt = [field, value = static_cast<Number>(number)](Project &into) { into.patroni.*field = value; };
    drift.push_back(std::move(item));
}

/// A key that the project can leave unmanaged. `standard` is Patroni's default.
void compareOptional(const QString &key, std::optional<int> wanted, std::optional<int> found, int standard,
                     std::optional<int> PatroniSettings::*field, std::vector<DriftItem> &drift)
{
    const int live = found.value_or(standard);
    if (wanted && *wanted != live)
        drift.push_back({key,
                         QString::number(*wanted),
                         QString::number(live),
                         [field, live](Project &into) { into.patroni.*field = live; },
                         {QJsonObject{{key, *wanted}}}});
}

void compareFailsafe(FailsafeMode wanted, FailsafeMode found, std::vector<DriftItem> &drift)
{
    const bool isWanted = wanted == FailsafeMode::On;
    const bool isOn = found == FailsafeMode::On;
    if (wanted == FailsafeMode::Unmanaged || isWanted == isOn)
        return;
    const auto key = QStringLiteral("failsafe_mode");
    drift.push_back({key,
                     textOf(isWanted),
                     textOf(isOn),
                     [isOn](Project &into) { into.patroni.failsafeMode = isOn ? FailsafeMode::On : FailsafeMode::Off; },
                     {QJsonObject{{key, isWanted}}}});
}

QString modeText(const PatroniSettings &patroni)
{
    const bool isQuorum = patroni.quorumCommit == QuorumCommit::On;
    switch (patroni.synchronousMode) {
    case SynchronousMode::On: return isQuorum ? QStringLiteral("quorum") : QStringLiteral("on");
    case SynchronousMode::Strict: return isQuorum ? QStringLiteral("quorum, strict") : QStringLiteral("strict");
    case SynchronousMode::Off: break;
    }
    return QStringLiteral("off");
}

void compareMode(const PatroniSettings &wanted, const PatroniSettings &found, std::vector<DriftItem> &drift)
{
    if (modeText(found) == modeText(wanted))
        return;
    const bool isSynchronous = wanted.synchronousMode != SynchronousMode::Off;
    const auto key = QStringLiteral("synchronous_mode");
    const QJsonObject changes{
        {key,
         wanted.quorumCommit == QuorumCommit::On ? QJsonValue(QStringLiteral("quorum")) : QJsonValue(isSynchronous)},
        {QStringLiteral("synchronous_mode_strict"), wanted.synchronousMode == SynchronousMode::Strict}};
    const auto adopt = [mode = found.synchronousMode, quorum = found.quorumCommit](Project &into) {
        into.patroni.quorumCommit = quorum;
        setSynchronousMode(mode, into.patroni);
    };
    drift.push_back({key, modeText(wanted), modeText(found), adopt, {changes}});
}

void compareReplication(const PatroniSettings &wanted, const QJsonObject &config, std::vector<DriftItem> &drift)
{
    const PatroniSettings live = liveSettings(wanted, config);
    compareMode(wanted, live, drift);
    if (live.synchronousMode != SynchronousMode::Off)
        compareOptional(QStringLiteral("synchronous_node_count"), wanted.synchronousNodeCount,
                        live.synchronousNodeCount, defaultSynchronousNodeCount, &PatroniSettings::synchronousNodeCount,
                        drift);
}

/// Some parameters are not a project's to say.
bool canHave(Project project, const std::function<void(Project &)> &change, const QString &parameter)
{
    change(project);
    if (looksSecret(parameter, project.postgres.parameters.value(parameter)))
        return false;
    const std::vector<Finding> findings = validate(project);
    return std::none_of(findings.begin(), findings.end(), [&](const Finding &finding) {
        return finding.severity == Severity::Problem
               && finding.field == QStringLiteral("postgres.parameters.") + parameter;
    });
}

QJsonObject parametersOf(const QJsonObject &config)
{
    return config.value(QLatin1String("postgresql"))[QLatin1String("parameters")].toObject();
}

void compareParameters(const Project &project, const QJsonObject &config, const QMap<QString, QString> &wanted,
                       std::vector<DriftItem> &drift)
{
    const QJsonObject parameters = parametersOf(config);
    for (auto it = wanted.cbegin(); it != wanted.cend(); ++it) {
        const QJsonValue found = parameters.value(it.key());
        // Patroni keeps "100" and 100 apart, PostgreSQL does not.
        if (textOf(found) == it.value())
            continue;
        DriftItem item{
            QStringLiteral("postgresql.parameters.%1").arg(it.key()),
            it.value(),
            textOf(found),
            {},
            {QJsonObject{{QStringLiteral("postgresql"),
                          QJsonObject{{QStringLiteral("parameters"), QJsonObject{{it.key(), it.value()}}}}}}}};
        const bool isComputed = !project.postgres.parameters.contains(it.key());
        const auto adopt = [key = it.key(), value = textOf(found)](Project &into) {
            if (value.isEmpty())
                into.postgres.parameters.remove(key);
            else
                into.postgres.parameters.insert(key, value);
        };
        item.isSecret = looksSecret(it.key(), item.found);
        if (!item.isSecret
            && (!isComputed || (found.isString() && canHave(project, adopt, it.key())) || found.isDouble()))
            item.adopt = adopt;
        drift.push_back(std::move(item));
    }
}

} // namespace

std::vector<DriftItem> configDrift(const Project &project, const QJsonObject &config,
                                   const QMap<QString, QString> &deployed, const QVersionNumber &oldestPatroni)
{
    const PatroniEnvironment environment{oldestPatroni, !config[u"standby_cluster"].toObject().isEmpty()};
    const PatroniSettings effective = effectivePatroni(project, environment);
    std::vector<DriftItem> drift;
    compareNumber(QStringLiteral("ttl"), &PatroniSettings::ttl, effective, config, drift);
    compareNumber(QStringLiteral("loop_wait"), &PatroniSettings::loopWait, effective, config, drift);
    compareNumber(QStringLiteral("retry_timeout"), &PatroniSettings::retryTimeout, effective, config, drift);
    compareOptional(QStringLiteral("primary_start_timeout"), effective.primaryStartTimeout,
                    liveSettings(effective, config).primaryStartTimeout, defaultPrimaryStartTimeout,
                    &PatroniSettings::primaryStartTimeout, drift);
    compareFailsafe(effective.failsafeMode, liveSettings(effective, config).failsafeMode, drift);
    // The other times must keep the values that they have in the cluster.
    for (DriftItem &item : drift) {
        if (item.adopt)
            item.adopt = [environment, adopt = item.adopt](Project &into) {
                fixTiming(into, environment);
                adopt(into);
            };
    }
    compareNumber(QStringLiteral("maximum_lag_on_failover"), &PatroniSettings::maximumLagOnFailover, effective, config,
                  drift);
    // In synchronous mode, the project's default value stands for no limit.
    if (effective.maximumLagOnFailover == unlimitedLag
        && config[u"maximum_lag_on_failover"] == QJsonValue(project.patroni.maximumLagOnFailover)
        && project.patroni.maximumLagOnFailover != unlimitedLag)
        drift.back().adopt = nullptr;
    compareReplication(effective, config, drift);
    QMap<QString, QString> wanted = deployed.isEmpty() ? project.postgres.parameters : deployed;
    if (!project.postgres.parameters.contains(archiveCommand))
        wanted.remove(archiveCommand); // carries a mark until the first backup is made
    compareParameters(project, config, wanted, drift);
    return drift;
}

void takeIntoProject(Project &project, const QJsonObject &changes, const QJsonObject &after,
                     const QVersionNumber &oldestPatroni)
{
    for (const DriftItem &item : configDrift(project, after, {}, oldestPatroni)) {
        const bool isChanged =
            changes.contains(item.setting)
            || (item.setting == u"synchronous_mode" && changes.contains(QLatin1String("synchronous_mode_strict")));
        if (item.adopt && isChanged && !item.setting.contains(QLatin1Char('.')))
            item.adopt(project);
    }
    const QJsonObject parameters = parametersOf(changes);
    for (auto it = parameters.begin(); it != parameters.end(); ++it) {
        const auto take = [&](Project &into) {
            if (it.value().isNull())
                into.postgres.parameters.remove(it.key());
            else
                into.postgres.parameters.insert(it.key(), textOf(it.value()));
        };
        if (canHave(project, take, it.key())) {
            take(project);
        } else if (looksSecret(it.key(), textOf(it.value())) && project.postgres.parameters.remove(it.key()) > 0) {
            project.postgres.unmanagedParameters << it.key(); // the next deployment would restore the former value
            project.postgres.unmanagedParameters.removeDuplicates();
        }
    }
}

QStringList secretParametersIn(const QJsonObject &changes)
{
    const QJsonObject parameters = parametersOf(changes);
    QStringList names = parameters.keys();
    names.removeIf(
        [&](const QString &name) { return parameters[name].isNull() || !looksSecret(name, textOf(parameters[name])); });
    return names;
}

std::vector<DriftItem> serverDrift(const Project &project, const SettingsSeen &seen)
{
    std::vector<DriftItem> drift;
    for (const UnmetSetting &setting : seen.unmet) {
        DriftItem item{QStringLiteral("%1: %2").arg(setting.member, setting.name),
                       setting.wanted,
                       setting.inForce,
                       {},
                       {},
                       causeOf(setting),
                       setting.why == UnmetSetting::Why::Overridden};
        const QString value = setting.next.isEmpty() ? setting.inForce : setting.next;
        const auto take = [name = setting.name, value](Project &into) { into.postgres.parameters.insert(name, value); };
        item.isSecret = looksSecret(setting.name, value);
        if (setting.why != UnmetSetting::Why::AwaitsRestart && !value.isEmpty() && canHave(project, take, setting.name))
            item.adopt = take;
        drift.push_back(std::move(item));
    }
    return drift;
}

} // namespace howdah
