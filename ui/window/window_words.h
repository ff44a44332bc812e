#pragma once

#include <QStringList>

class QMimeData;

namespace howdah::ui {

/// The one project file that was dropped; "" = something else.
[[nodiscard]] QString droppedProject(const QMimeData *data);
/// What goes on, by the titles of operations; "" = nothing.
[[nodiscard]] QString workLine(const QStringList &titles);

} // namespace howdah::ui
