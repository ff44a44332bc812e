#pragma once

#include "core/base/result.h"
#include "core/facts/facts.h"
#include "core/record/shared_project.h"

namespace howdah {

// The local files that a project names: CA certificates and the package signing key. The hosts have copies of most of them.

/// The paths of those copies.
[[nodiscard]] QStringList pulledFilePaths(const Project &project);

/// Makes the project name the CA file of each repository for which the member has one. The result needs pullFiles() for the returned keys.
[[nodiscard]] QStringList nameRepositoryCas(Project &project, const HostFacts &member);

/// The keys whose file or folder does not exist on this computer.
[[nodiscard]] QStringList missingFiles(Project project);

/// The files that a deployment copies to the hosts, as far as they can be read.
[[nodiscard]] FileContents readLocalFiles(Project project);

/// Stores the hosts' copies of the files of these keys in pulledFilesFolder(), and puts their paths into the project. No name is taken from
/// the hosts, and no file is replaced by other content. Returns a note for each file that the hosts do not have. Error: Io.
[[nodiscard]] Result<QStringList> pullFiles(Project &project, const QStringList &keys, const ClusterFacts &facts);

} // namespace howdah
