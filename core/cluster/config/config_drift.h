#pragma once

#include "core/cluster/operation/operation.h"
#include "core/facts/postgres/unmet_settings.h"

#include <QVersionNumber>

#include <functional>

namespace howdah {

/// A setting that the project and the running cluster have differently. Both ways out are values, so that each can be seen and taken alone.
struct DriftItem {
    QString setting;                      ///< "ttl", "postgresql.parameters.work_mem"
    QString wanted;                       ///< the project's value; "" = it has none
    QString found;                        ///< the cluster's value; "" = it has none
    std::function<void(Project &)> adopt; ///< the project takes what is there; empty = it cannot
    PatchConfig
        apply;       ///< the cluster takes what the project wants; empty = a change of the configuration does not help
    QString cause{}; ///< where the value comes from; "" = from the configuration that all members share
    bool isResetByDeploy = false; ///< the next deployment sets it back, in a step of its own
    bool isSecret = false;        ///< why `adopt` is empty
};

/// Where Patroni's dynamic configuration is not what the project says. `deployed`: PostgreSQL's parameters as the next deployment sets them,
/// which are more than the project names; empty = only what it names is compared. Further keys are the DBA's own. Pure.
[[nodiscard]] std::vector<DriftItem> configDrift(const Project &project, const QJsonObject &config,
                                                 const QMap<QString, QString> &deployed = {},
                                                 const QVersionNumber &oldestPatroni = {});

/// Takes a change of the configuration into the project, as far as a project can have it: the next deployment would set it back. `changes` as
/// PATCH /config takes them, `after` what came of them.
void takeIntoProject(Project &project, const QJsonObject &changes, const QJsonObject &after,
                     const QVersionNumber &oldestPatroni = {});

/// Those that takeIntoProject() leaves out.
[[nodiscard]] QStringList secretParametersIn(const QJsonObject &changes);

/// Where a member's PostgreSQL does not go by that configuration, by what the servers themselves tell. Pure.
[[nodiscard]] std::vector<DriftItem> serverDrift(const Project &project, const SettingsSeen &seen);

} // namespace howdah
