#pragma once

#include <QJsonObject>

namespace howdah {

// What this computer remembers about a project, in ~/.local/share/howdah/FOLDER/PROJECT_ID.json with mode 0600.

/// Empty if the file is missing or damaged.
[[nodiscard]] QJsonObject readLocalState(const char *folder, const QString &projectId);
/// A failure is ignored, so use it only for what can be found out again.
void writeLocalState(const char *folder, const QString &projectId, const QJsonObject &state);

} // namespace howdah
