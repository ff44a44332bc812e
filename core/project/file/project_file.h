#pragma once

#include "core/base/result.h"
#include "core/project/file/format_upgrade.h"
#include "core/project/file/project_reading.h"
#include "core/project/purpose.h"

namespace howdah {

/// Reads and writes project files: YAML. A file of format 1 is upgraded in memory, and written in the current format.
/// Errors are ErrorKind::Usage with "FILE:LINE:COLUMN: …", what was expected, and for a misspelt key the nearest known one.

inline constexpr int projectFormat = 2;

/// All that can be understood, with what was not.
[[nodiscard]] Result<ProjectReading> readProjectText(const QByteArray &text, const QString &fileName,
                                                     OmittedKeys omitted = OmittedKeys::NewDefaults);
[[nodiscard]] Result<ProjectReading> readProject(const QString &fileName);

/// The project, or the first fault that is in the way of the purpose.
[[nodiscard]] Result<Project> parseProject(const QByteArray &text, const QString &fileName,
                                           Purpose purpose = Purpose::Deploy);
/// The same with the values that a deployment of this text had at the time.
[[nodiscard]] Result<Project> parseDeployedProject(const QByteArray &text, const QString &fileName);
[[nodiscard]] Result<Project> loadProject(const QString &fileName, Purpose purpose = Purpose::Deploy);

[[nodiscard]] QByteArray formatProject(const Project &project);
/// Whole or not at all (a new file beside, then renamed).
[[nodiscard]] Result<> saveProject(const Project &project, const QString &fileName);
[[nodiscard]] Result<> saveProjectText(const QByteArray &text, const QString &fileName);

} // namespace howdah
