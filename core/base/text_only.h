#pragma once

#include <QString>

namespace howdah {

/// The text of an Advice without its tasks. Lint rejects an implicit copy, which is usually a mistake.
[[nodiscard]] inline QString textOnly(const QString &advice)
{
    return advice;
}

} // namespace howdah
