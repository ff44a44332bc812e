#pragma once

#include "core/remote/transport.h"

namespace howdah {

/// Error: Usage, if the file exists or cannot be created.
[[nodiscard]] Result<> checkDumpFile(const QString &file);

/// Copies `remote` to the new file `local`, with mode 0600. The file gets that name only if it has this checksum, and replaces no other file.
[[nodiscard]] Result<> downloadDump(Transport &transport, const QString &remote, const QByteArray &sha256,
                                    const QString &local, const std::stop_token &stop);

} // namespace howdah
