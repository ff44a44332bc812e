#pragma once

#include "core/workflow/upgrade/upgrade_cluster.h"

#include <QJsonObject>

namespace howdah {

/// One result of the check or of the rehearsal.
struct UpgradeFinding {
    QString code;        ///< "column-type"; upgrade_findings.cpp lists them
    QString object{};    ///< "public.audit.call"
    QString detail{};    ///< depends on the code
    QString database{};  ///< "" = it is about no single database
    QStringList hosts{}; ///< where it was found
    bool operator==(const UpgradeFinding &) const = default;

    [[nodiscard]] bool isBlocker() const;
    /// What is wrong with which object, and the remedy. Kind: Blocked.
    [[nodiscard]] Error text(int from, int to) const;
};

struct UpgradeReport {
    int from = 0;
    int to = 0;
    std::vector<UpgradeFinding> findings{};
    std::optional<bool> checksums{};
    std::optional<qint64> downtimeSeconds{}; ///< expected
    std::optional<qint64> statisticsSeconds{};
    QDateTime rehearsed{}; ///< UTC. Invalid: the downtime is a rough estimate from the restore of the schema

    [[nodiscard]] std::vector<Error> blockers() const;
    [[nodiscard]] std::vector<Error> warnings() const;
    /// The expected downtime and the time for statistics, a sentence each.
    [[nodiscard]] QStringList estimates() const;
};

/// The object that an upgrade program has printed; empty if there is none.
[[nodiscard]] QJsonObject upgradeOutput(const Result<CommandOutput> &output);

/// What the facts alone show: the backups, and the version of Patroni. Pure.
[[nodiscard]] std::vector<UpgradeFinding> findingsInFacts(const Snapshot &snapshot, int to);
/// `outputs`: of howdah.upgrade.check, by member. Uses the figures of a recent rehearsal that a member has stored. Pure.
[[nodiscard]] UpgradeReport reportOfCheck(const Snapshot &snapshot, const UpgradeState &state,
                                          const QMap<QString, QJsonObject> &outputs);
/// Adds the output of howdah.upgrade.rehearsal. Pure.
void addRehearsal(UpgradeReport &report, const Snapshot &snapshot, const QString &member, const QJsonObject &output);

/// The result of one call of `howdahctl upgrade`.
[[nodiscard]] QJsonObject upgradeJson(const std::optional<UpgradeReport> &report, bool isDone, const QString &summary,
                                      std::optional<double> downtimeSeconds);

} // namespace howdah
