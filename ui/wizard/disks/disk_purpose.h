#pragma once

#include "core/project/project.h"

namespace howdah::ui {

/// What a mount point is used for. The project has no key for it: it follows from the parent directories that are on the mount point.
enum class DiskPurpose { None, Data, Wal, Tablespace, Temp, Etcd };

[[nodiscard]] QString purposeName(DiskPurpose purpose);
/// A project file can give a mount point several purposes.
[[nodiscard]] std::vector<DiskPurpose> purposesOf(const Project &project, const QString &mountPoint);
/// "data, WAL", "tablespace fast"
[[nodiscard]] QString purposesText(const Project &project, const QString &mountPoint);
/// The index of its first tablespace; -1 = it has none.
[[nodiscard]] int tablespaceOn(const Project &project, const QString &mountPoint);

/// Makes this the only purpose of the mount point. A tablespace is named after the mount point.
void setPurpose(Project &project, const QString &mountPoint, DiskPurpose purpose);
/// Moves the parent directories along with a mount point that is renamed.
void movePurposes(Project &project, const QString &from, const QString &to);

} // namespace howdah::ui
