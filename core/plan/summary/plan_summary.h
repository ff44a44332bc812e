#pragma once

#include "core/facts/facts.h"
#include "core/plan/new_access/new_logins.h"
#include "core/plan/plan.h"
#include "core/project/project.h"

namespace howdah {

struct DiskToFormat {
    QString host;
    QString device;  ///< "/dev/vdb"
    qint64 size = 0; ///< bytes
    QString filesystem;
    QString mountPoint;
    bool hasData = false; ///< it is not blank
};

struct PlanWarning {
    QString text;
    Advice hint;
};

/// Something that the cluster has now, and has less of after the deployment.
struct Reduction {
    enum class Kind { Durability, Retention, Access, Monitoring };
    Kind kind = Kind::Durability;
    QString text; ///< a whole sentence
};

/// For JSON: "durability".
[[nodiscard]] QString name(Reduction::Kind kind);
/// "Reduced durability"
[[nodiscard]] QString titleOf(Reduction::Kind kind);

/// What a deployment does, for a reader who will not open its files and commands. All text is translated.
struct PlanSummary {
    QString headline;        ///< "Create cluster prod"
    bool isBlocked = false;  ///< `disks` and `restarts` may then be incomplete
    int postgresVersion = 0; ///< 0 = unknown
    QStringList changes;     ///< to a cluster or server that exists: "Add replica pg4"
    QStringList addedHosts;  ///< the hosts that `changes` adds
    QStringList databases;
    QStringList hosts; ///< a line for each combination of roles
    std::vector<DiskToFormat> disks;
    QStringList endpoints;
    QStringList backups;
    QStringList restarts;
    QStringList downtime;              ///< empty only if the plan is blocked
    std::vector<PlanWarning> warnings; ///< those of validate(), accepted or not, then planNotes()
    std::vector<Reduction> reductions; ///< in the order of their kinds
    std::vector<NewLogins> newAccess;  ///< to a running cluster
    QStringList monitoring;
    QStringList failover; ///< the preset, and the expected RTO and RPO
    QStringList users;
    bool interrupts = false;  ///< false: `downtime` says that there is none
    QStringList awaitRestart; ///< the parameters that require a rolling restart after the deployment
};

/// `plan` is the deployment plan for this project and these facts. Pure.
[[nodiscard]] PlanSummary summarizePlan(const Project &project, const ClusterFacts &facts, const Plan &plan);

/// The notes of the plan's steps. They need no acceptance.
[[nodiscard]] std::vector<PlanWarning> planNotes(const Plan &plan);

/// The major version that the project names, or that its package source offers on a host with this OS. 0 = unknown.
[[nodiscard]] int postgresVersionOn(const Project &project, const OsFacts &os);

/// A sentence for each item of `newAccess`.
[[nodiscard]] QStringList newAccessLines(const PlanSummary &summary);

struct SummarySection {
    QString title;
    QStringList lines;
    bool needsConfirmation = false; ///< disks, restarts and downtime: the confirmation repeats them
    bool isReduction = false;
};

/// The summary in reading order, without its headline and warnings.
[[nodiscard]] std::vector<SummarySection> sectionsOf(const PlanSummary &summary);

/// The whole summary as plain text in two columns.
[[nodiscard]] QString summaryText(const PlanSummary &summary);
[[nodiscard]] QStringList diskLines(const std::vector<DiskToFormat> &disks);

} // namespace howdah
