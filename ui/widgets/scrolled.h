#pragma once

class QScrollArea;
class QWidget;

namespace howdah::ui {

/// For what may grow higher than a screen: the content gets the area's width, and scrolls up and down without a frame.
[[nodiscard]] QScrollArea *scrolled(QWidget *content);

} // namespace howdah::ui
