#pragma once

#include "core/facts/facts.h"

namespace howdah {

/// Reads the output of measure_data.sh into `dataParts` and `partialCopies`. Output that a time limit has cut off is used as far as it goes.
void parseDataParts(const QByteArray &body, HostFacts &facts);

/// The output of du.
[[nodiscard]] QMap<QString, qint64> parseDirectorySizes(const QByteArray &body);

} // namespace howdah
