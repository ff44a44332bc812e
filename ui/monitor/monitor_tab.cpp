#include "ui/monitor/monitor_tab.h"

#include <utility>

namespace howdah::ui {

void MonitorTab::setActive(bool active)
{
    if (std::exchange(active_, active) == active)
        return;
    if (active)
        startPolling();
    else
        stopPolling();
}

void MonitorTab::discard()
{
    setActive(false);
    hide();
    if (!worker().isRunning()) {
        deleteLater();
        return;
    }
    // Queued: the result of one request may start the next.
    const auto deleteIfIdle = [this] {
        if (!worker().isRunning())
            deleteLater();
    };
    connect(&worker(), &Background::runningChanged, this, deleteIfIdle, Qt::QueuedConnection);
}

} // namespace howdah::ui
