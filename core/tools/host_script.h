#pragma once

#include <QHash>
#include <QStringList>

namespace howdah {

/// The text of a script below core/, as it is sent to a host. `name` is its file name, which is unique in core/.
///
/// A shell script refers to other files by their path from the root of the sources, so that shellcheck follows them. The host has no such files:
///   . core/tools/scripts/psql.sh       on a line of its own, is replaced by that script, or by nothing if it was included before
///   "$(cat core/facts/live/query.sh)"  is replaced by that script as one quoted word, for `sh -c` or `python3 -c`
/// Every line of a shell script that begins with # is removed, also within a here-document or a string.
///
/// The library in core/tools/scripts has one function for each tool. To run a tool with a time limit or as another user, set its variable
/// TOOL_wrapper to the words that precede the program: `pgbackrest_wrapper='timeout -k 1 30'`. To change a variable for one call, use a subshell:
/// in the /bin/sh of Red Hat 8, `NAME=value function` keeps the value afterwards.
[[nodiscard]] QString hostScript(const char *name);

/// What hostScript() has returned so far, by name. It includes every script of a plan that this process has made.
[[nodiscard]] QHash<QString, QString> loadedHostScripts();

/// The file as it is in core/, with its comments and its references to other files.
[[nodiscard]] QString hostScriptSource(const QString &name);
/// The names of the files to which a shell script refers.
[[nodiscard]] QStringList hostScriptReferences(const QString &name);

} // namespace howdah
