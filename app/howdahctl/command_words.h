#pragma once

#include "app/usage/usage.h"

namespace howdah::ctl {

/// The arguments in the order that the parser expects. `help COMMAND` becomes `COMMAND --help`, and the project and the action of a
/// command such as `site` may come in either order. Pure.
[[nodiscard]] QStringList inParserOrder(const usage::Command &program, QStringList words);

/// "did you mean …?" for the first option that the command does not have; "" = it has all, or none that is similar. Pure.
[[nodiscard]] QString optionSuggestion(const usage::Command &program, const QStringList &words);

} // namespace howdah::ctl
