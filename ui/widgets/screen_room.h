#pragma once

#include <QScreen>
#include <QWidget>

#include <algorithm>

namespace howdah::ui {

/// What the window's screen leaves for it, beside its frame and the desktop's panels. 1920×1080 at 150 % is 720 high with all of them.
[[nodiscard]] inline QSize screenRoom(const QWidget &window)
{
    return window.screen()->availableSize() - QSize(12, 40);
}

/// For a dialog that would like more height than every screen has.
inline void resizeWithinScreen(QWidget &window, int width, int height)
{
    window.resize(width, std::min(height, screenRoom(window).height()));
}

} // namespace howdah::ui
