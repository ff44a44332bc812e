#pragma once

#include "core/remote/command.h"

#include <QJsonObject>

namespace howdah {

/// The arguments of call_program (core/programs/call_program.sh) for a module of the Python package in core/programs/howdah: the text of
/// all modules that it imports, its name, and its order. `module` is like "restore.main".
[[nodiscard]] QStringList hostProgramArguments(const char *module, const QJsonObject &order);

/// Runs that module as root, with Patroni's Python.
[[nodiscard]] Command hostProgram(const char *module, const QJsonObject &order);

/// One Python file with these modules and all that they import, so that a rename replaces all of them at once. `python FILE howdah.MODULE`
/// runs one as a script.
[[nodiscard]] QString hostProgramFile(const QStringList &modules);

} // namespace howdah
