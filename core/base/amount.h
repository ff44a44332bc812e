#pragma once

#include <QString>

namespace howdah {

/// A number with the decimal mark of the program's language. That is not the locale's: the command line reads English on every desktop.
[[nodiscard]] QString fractionText(double value, int decimals);

/// "512 bytes", "1.50 GiB": with a fraction from KiB on.
[[nodiscard]] QString dataSizeText(qint64 bytes, int decimals);

/// "212 MiB", "1.4 GiB"; with a fraction from GiB on.
[[nodiscard]] QString bytesText(qint64 bytes);

/// "40 s", "12 min", "3 h", "5 days".
[[nodiscard]] QString spanText(qint64 seconds);

} // namespace howdah
