#pragma once

#include "core/remote/command.h"

namespace howdah {

// A plan names the host scripts and programs that its commands contain, because their text is most of a command, and repeats in many.

/// What the command does, followed by a comment with the names of its scripts. Secrets are masked.
[[nodiscard]] QString briefText(const Command &command);

/// Command::fullText() with <NAME> in the place of each script. Adds those scripts to `names`.
[[nodiscard]] QString textWithScriptNames(const Command &command, QStringList &names);

/// The source of each of these scripts and of every file to which they refer, once each; "" = none.
[[nodiscard]] QString scriptListing(QStringList names);

/// Is this the content of a file with one of Howdah's programs, as opposed to a configuration file?
[[nodiscard]] bool isProgramFile(const QString &content);

} // namespace howdah
