#pragma once

#include "core/workflow/restore/recover/recovery_picture.h"

#include <QJsonObject>

namespace howdah {

/// What `howdahctl recover` and `restore` print with `-o json`.
[[nodiscard]] QJsonObject toJson(const RecoveryPicture &picture);

} // namespace howdah
