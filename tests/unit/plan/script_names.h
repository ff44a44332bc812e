#pragma once

#include <QString>

namespace howdah::test {

/// Replaces the text of each script of core/ with <NAME>, also where it is quoted for a shell or for JSON.
[[nodiscard]] QString withScriptNames(const QString &text);

/// As withScriptNames(), for a file. Of a script from templates/, only the lines with filled-in values remain.
[[nodiscard]] QString withoutScriptBody(const QString &content);

/// Removes the comments of a file that starts with #!, except that line and the directives for shellcheck.
[[nodiscard]] QString withoutScriptComments(const QString &content);

} // namespace howdah::test
