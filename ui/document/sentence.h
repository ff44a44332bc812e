#pragma once

#include "core/base/error.h"
#include "core/project/project.h"

namespace howdah::ui {

/// Rules begin in small letters, as parts of a terminal's line; this one stands alone. Names of hosts stay as they are.
[[nodiscard]] QString sentence(const Project &project, const Advice &advice);

/// An error's output without the scripts' "howdah-error" lines, which its message has already put into words.
[[nodiscard]] QString shownEvidence(const Error &error);

class InlineQuestion;

/// Replaces the card's texts and buttons. Each task that the hint names gets a button.
void showErrorIn(InlineQuestion &card, const Project &project, const Error &error);

} // namespace howdah::ui
