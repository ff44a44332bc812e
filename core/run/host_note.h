#pragma once

#include <QString>

namespace howdah {

/// What a run notes of a host's connection, in the language of the program; any other note as it is. Events and the journal keep these
/// notes in English, since they are told apart by their words, also by a program that reads them in another language.
[[nodiscard]] QString shownNote(const QString &note);

} // namespace howdah
