#pragma once

#include "core/base/redactor.h"

namespace howdah {

// A support bundle leaves this computer, so it is masked more strictly than what Howdah shows to the DBA.

/// Masks what the redactor knows, and the value of every setting whose name suggests a secret, also where a log reports its change. Pure.
[[nodiscard]] QString withoutSecrets(const QString &text, const Redactor &redactor);

/// Cuts statements, their parameters and plans, and the values that errors quote, from the lines of a PostgreSQL log. Pure.
[[nodiscard]] QStringList withoutStatements(const QStringList &lines);

} // namespace howdah
