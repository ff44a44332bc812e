#pragma once

#include "ui/document/background.h"

#include <QWidget>

namespace howdah::ui {

/// A tab of Monitor that reads its own data. It belongs to the project that was monitored when it was created.
class MonitorTab : public QWidget {
public:
    using QWidget::QWidget;

    /// Only an active tab polls. A new tab is inactive.
    void setActive(bool active);
    /// Hides the tab and deletes it when its worker has finished. The destructor must not wait for the worker, which may be waiting for a
    /// password prompt in this thread.
    void discard();

protected:
    [[nodiscard]] bool isActive() const { return active_; }
    virtual void startPolling() = 0;
    virtual void stopPolling() = 0;
    [[nodiscard]] virtual const Background &worker() const = 0;

private:
    bool active_ = false;
};

} // namespace howdah::ui
