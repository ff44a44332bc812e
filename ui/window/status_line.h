#pragma once

#include "ui/widgets/state_icon.h"

class QAction;
class QLabel;
class QStatusBar;
class QToolButton;

namespace howdah::ui {

/// The last thing that happened in a window, with its state, in the window's status bar.
class StatusLine final {
public:
    /// A click on the work in progress triggers `showWork`.
    StatusLine(QStatusBar &bar, QAction *showWork);

    void say(State state, const QString &text); ///< plain text; "" = nothing
    void setWork(const QString &text);          ///< what goes on, beside that for as long as it does; "" = nothing

private:
    StateIcon *icon_;
    QLabel *text_;
    QToolButton *work_;
};

} // namespace howdah::ui
