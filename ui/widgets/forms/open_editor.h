#pragma once

class QWidget;

namespace howdah::ui {

/// Takes what stands in the window's open field or cell as typed, as leaving it would. Before saving or closing: a shortcut or a menu leaves
/// the focus where it is.
void takeTyped(QWidget &window);

} // namespace howdah::ui
