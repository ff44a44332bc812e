#pragma once

#include "core/project/project.h"

namespace howdah {

/// Whether the name or the value of a PostgreSQL parameter suggests a password, a key or a token. Nothing copies such a parameter into a
/// project.
[[nodiscard]] bool looksSecret(const QString &name, const QString &value);

/// Removes them from postgres.parameters, and returns their names.
[[nodiscard]] QStringList removeSecretParameters(Project &project);

/// Names them, and says how to set them by hand.
[[nodiscard]] QString secretParametersNote(const QStringList &names);
[[nodiscard]] QString howToSetSecretParameter();

} // namespace howdah
