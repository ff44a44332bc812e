#pragma once

#include <functional>

class QEvent;
class QObject;
class QWidget;

namespace howdah::ui {

// Use these instead of editingFinished, which is also emitted when the window is deactivated. The user may then be looking up the rest of
// the value in another window.

/// Whether the event moves the focus away from a field, other than to another window or a popup.
[[nodiscard]] bool leavesField(const QEvent &event);

/// Whether the field has the focus, or gets it back when its window is activated.
[[nodiscard]] bool isBeingEdited(const QWidget &field);

/// Calls `finished` whenever the user presses Enter in the field or leaves it. `owner` owns the result; deleting it ends the calls.
QObject *onEntryFinished(QWidget &field, QObject &owner, std::function<void()> finished);

} // namespace howdah::ui
