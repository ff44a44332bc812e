#pragma once

#include "ui/document/workspace.h"
#include "ui/wizard/disks/disk_purpose.h"

#include <optional>

namespace howdah::ui {

/// The facts of the PostgreSQL hosts that have been read.
[[nodiscard]] ClusterFacts memberFacts(const Workspace &workspace);
/// Whether the cluster or a data directory of it exists. Its data directory must not be moved then.
[[nodiscard]] bool isDeployed(const Workspace &workspace);

struct DataDiskOffer {
    Project project; ///< with the offer applied
    QString mountPoint;
    QStringList devices;   ///< "pg1: sdb", for each host that gets one
    QStringList unmatched; ///< PostgreSQL hosts that are left without a device
};

/// "Use for data": this blank device and the matching ones of the other PostgreSQL hosts are formatted and mounted for the data
/// directory. Absent if the device is not blank, if the host has a data disk, or if a deployed cluster's data would have to move.
/// With another purpose, they get a new mount point; absent if the project has a directory for it, except for a tablespace.
[[nodiscard]] std::optional<DataDiskOffer> dataDiskOffer(const Workspace &workspace, const QString &hostName,
                                                         const QString &path, DiskPurpose purpose = DiskPurpose::Data);

} // namespace howdah::ui
