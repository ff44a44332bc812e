#pragma once

#include "core/base/error.h"

#include <QString>

namespace howdah::ctl {

/// The lines as a terminal may have them, without control characters: hosts and files of others speak in them, and shall give it no orders.
/// Everything that is written passes here.
[[nodiscard]] QByteArray plain(const QString &text);

/// Results go to stdout, everything about the way there to stderr, so that a script can read one without the other.
void print(const QString &line);
void tell(const QString &line);
void clearScreen();
/// "howdahctl: error: …" with evidence and hint; returns the exit code of its kind.
int report(const Error &error);

[[nodiscard]] bool stdoutIsTerminal();
[[nodiscard]] bool stderrIsTerminal();

} // namespace howdah::ctl
