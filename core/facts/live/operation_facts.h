#pragma once

#include <QDateTime>
#include <QJsonObject>
#include <QStringList>

#include <optional>
#include <vector>

namespace howdah {

class Sections;

/// A run of Howdah that holds a lock on a host.
struct RunFact {
    QString cluster;
    QString kind;              ///< "upgrade"
    QString member;            ///< "" = the whole cluster
    QString who;               ///< "account@computer"
    QDateTime since;           ///< UTC
    QStringList interrupted{}; ///< by its current step; empty = any host
};

/// In RunFact::interrupted, for a run that interrupts no host now. It is not a valid name of a host.
inline constexpr QLatin1String noInterruptedHost("-");

/// The last revision of the deployment record.
struct DeploymentFact {
    bool finished = false;
    QString who;
    QDateTime when; ///< UTC
};

/// A major upgrade, or its rollback, that has begun and not ended.
struct UpgradeFact {
    bool isRollback = false;
    bool isServing = false; ///< the members run the new version
};

struct OperationFacts {
    std::vector<RunFact> runs;
    std::optional<DeploymentFact> deployment;
    std::optional<UpgradeFact> upgrade;
    std::optional<QJsonObject> migration{}; ///< the lines of query_migration.sh, merged
    QStringList deployedNames{}; ///< of the hosts in the deployment record, among other names; empty = not read
};

[[nodiscard]] OperationFacts parseOperations(const Sections &sections);

} // namespace howdah
