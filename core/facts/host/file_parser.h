#pragma once

#include "core/base/result.h"
#include "core/facts/facts.h"

#include <QByteArrayList>

namespace howdah {

/// What `find` printed of the paths that were asked for. A record is nine entries: path, type letter, mode in octal, owner,
/// group, size, link target, "empty" or "", and "." (read) or "!" (not read).
/// `content` has the lines of those that were read as grep prints them: path, NUL, offset, colon, the line and always a line end. What is not as long
/// as its record says was changed meanwhile, or cut: it counts as not read.
/// Adds every asked path to `files`. A path without a record is absent only if find says so; a path that find could not
/// look at is FileKind::Other with the reason. Errors name paths, never content.
[[nodiscard]] Result<> parseFiles(const QByteArray &section, const QByteArrayList &asked, const QByteArray &records,
                                  const QByteArray &content, const QByteArray &errors, QMap<QString, FileFact> &files);

} // namespace howdah
