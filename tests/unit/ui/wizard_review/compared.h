#pragma once

#include "tests/unit/plan/simulation.h"
#include "ui/document/workspace.h"

namespace howdah::test {

/// The workspace's project compared with hosts of these facts, at that time.
[[nodiscard]] std::shared_ptr<ui::ComparedPlan> comparedWith(const ui::Workspace &workspace, const ClusterFacts &facts,
                                                             const QDateTime &when = QDateTime::currentDateTimeUtc());
/// Hosts that are all as the project wants them, but for a changed Patroni setting and a disk with data that may be erased.
[[nodiscard]] std::shared_ptr<ui::ComparedPlan> changedCluster(const ui::Workspace &workspace);
/// The cluster after alice@laptop has raised the retention and turned synchronous mode on.
[[nodiscard]] std::shared_ptr<ui::ComparedPlan> changedByAColleague(const ui::Workspace &workspace);
/// Raises the retention in the project of a cluster that has a deployment record.
[[nodiscard]] std::shared_ptr<ui::ComparedPlan> withLongerRetention(ui::Workspace &workspace);
/// The cluster as an earlier release deployed it, without self-fencing and restore tests.
[[nodiscard]] std::shared_ptr<ui::ComparedPlan> ofEarlierRelease(const ui::Workspace &workspace);
/// Adds pg4 to the project, and compares that with the cluster as it ran before.
[[nodiscard]] std::shared_ptr<ui::ComparedPlan> withNewReplica(ui::Workspace &workspace);
/// The hosts of plainProject(), deployed, whose repositories have that version of PostgreSQL.
[[nodiscard]] ui::ComparedPlan offeringPostgres(const char *version);
/// The sample project, deployed with a real CA and real certificates.
[[nodiscard]] Simulation deployedWithCertificates();

} // namespace howdah::test
