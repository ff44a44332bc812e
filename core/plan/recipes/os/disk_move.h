#pragma once

#include "core/plan/context.h"
#include "core/plan/plan_builder.h"
#include "core/resource/mounted_filesystem.h"

namespace howdah {

// Moves a member to the disk that the project names instead of the mounted one. See core/workflow/host/README.md.

struct DiskMove {
    const BlockDevice *from;
    MountedFilesystem to; ///< its device may be missing or unfit
};

[[nodiscard]] std::vector<DiskMove> diskMoves(const PlanContext &context, const Host &host);

/// The members, in the order in which their disks are prepared: first those whose etcd is down, which the others wait for.
[[nodiscard]] std::vector<const Host *> inOrderOfRepair(const PlanContext &context);
/// For <host>/disks: formats the new disks. A member that is down, perhaps because its disk is full, moves at once; returns whether it does.
bool prepareDiskMoves(const PlanContext &context, const Host &host, StepBuilder &step);
/// <host>/move-disks for the running members: after all other steps, one at a time, the leader last.
void planDiskMoves(const PlanContext &context, PlanBuilder &plan);
void protectClientsFromDiskMoves(const PlanContext &context, Plan &plan, const PlanOptions &options);

/// Whether etcd's data is on one of the disks that move.
[[nodiscard]] bool movesEtcd(const PlanContext &context, const Host &host);

/// `after` with the sizes that the members' disks had `before`, from which a plan has computed its settings.
[[nodiscard]] ClusterFacts withFormerDiskSizes(const Project &project, ClusterFacts after, const ClusterFacts &before);

} // namespace howdah
