#pragma once

#include "core/project/project.h"

namespace howdah::ui {

/// The settings of both repositories that the result of a repository test depends on; all others have their defaults.
[[nodiscard]] inline std::vector<RepositorySettings> testedSettings(const BackupSettings &backup)
{
    const auto access = [](const RepositorySettings &all) {
        return RepositorySettings{all.type, all.s3, all.azure, all.sftp, all.path};
    };
    return {access(backup), access(backup.second)};
}

} // namespace howdah::ui
