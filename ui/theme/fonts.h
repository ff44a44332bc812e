#pragma once

#include <QFont>

namespace howdah::ui {

/// The sizes of the type scale, relative to the system's own font.
[[nodiscard]] QFont titleFont(); ///< page titles and key figures
[[nodiscard]] QFont nameFont();  ///< names of hosts and cards, bold
[[nodiscard]] QFont boldFont();
[[nodiscard]] QFont captionFont(); ///< second lines, ages, sources
[[nodiscard]] QFont codeFont();    ///< fixed width: paths, keys, logs
/// Of every row of one line, in a table, a list or the sidebar.
[[nodiscard]] int rowHeight();

} // namespace howdah::ui
