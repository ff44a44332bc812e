#pragma once

#include "core/project/project.h"

namespace howdah {

// The directories that a project declares besides the data directory. They are the same on every host.

/// The tablespace that postgres.temp_parent creates.
inline constexpr auto tempTablespace = "howdah_temp";

struct TablespaceLocation {
    QString name;
    QString parent;
    QString directory;
};

/// The target of pg_wal; "" = WAL is stored in the data directory.
[[nodiscard]] QString walDirectory(const Project &project);
/// postgres.tablespaces, then the tablespace for temporary files.
[[nodiscard]] std::vector<TablespaceLocation> declaredTablespaces(const Project &project);
/// The directories of WAL and of the tablespaces.
[[nodiscard]] QStringList externalDirectories(const Project &project);

/// etcd.data_parent, or its default.
[[nodiscard]] QString etcdDataParent(const Project &project);

} // namespace howdah
