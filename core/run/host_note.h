#pragma once

#include "core/run/event.h"

namespace howdah {

/// A note about the connection to a host. Its text is English, as the run log stores it.
[[nodiscard]] HostNote connectionNote(const QString &host, NoteKind kind, const QString &detail = {});

/// The note in the language of the program.
[[nodiscard]] QString shownNote(const HostNote &note);

} // namespace howdah
