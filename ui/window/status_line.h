#pragma once

#include "ui/widgets/state_icon.h"

class QLabel;
class QStatusBar;

namespace howdah::ui {

/// The last thing that happened in a window, with its state, in the window's status bar.
class StatusLine final {
public:
    explicit StatusLine(QStatusBar &bar);

    void say(State state, const QString &text); ///< plain text; "" = nothing
    void setWork(const QString &text);          ///< what goes on, beside that for as long as it does; "" = nothing

private:
    StateIcon *icon_;
    QLabel *text_;
    QLabel *work_;
};

} // namespace howdah::ui
