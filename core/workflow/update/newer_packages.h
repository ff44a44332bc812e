#pragma once

#include "core/plan/context.h"

namespace howdah {

/// Package → the version that the host's sources offer in place of the installed one, of those that the cluster needs. What the DBA has put on hold is
/// left out.
[[nodiscard]] QMap<QString, QString> newerPackages(const PlanContext &context, const Host &host);

/// Does the server run code of this package: its own, or an extension's, named by the project or not?
[[nodiscard]] bool isPartOfServer(const PlanContext &context, const Host &host, const QString &package);

} // namespace howdah
