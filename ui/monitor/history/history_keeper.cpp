#include "ui/monitor/history/history_keeper.h"

#include "ui/monitor/trouble_line.h"

#include <utility>

namespace howdah::ui {

HistoryKeeper::HistoryKeeper(const ClusterMonitor &monitor, QObject *parent) : QObject(parent), monitor_(monitor)
{
    gather_.setSingleShot(true);
    gather_.setInterval(std::chrono::seconds(10));
    connect(&gather_, &QTimer::timeout, this, &HistoryKeeper::write);
    connect(&monitor, &ClusterMonitor::changed, this, &HistoryKeeper::take);
}

void HistoryKeeper::take()
{
    if (!monitor_.isWatching())
        return;
    const Project &project = monitor_.project();
    for (const MemberStatus &member : monitor_.status().members) {
        const MonitoredHost &host = monitor_.host(member.name);
        if (!host.facts || host.isLost())
            continue;
        Meter &meter = meters_[project.id + member.name];
        if (const auto reading = meter.read(project, member, *host.facts, host.told.toSecsSinceEpoch()))
            waiting_[HistoryFile::of(project.id, member.name).path()].push_back(*reading);
    }
    if (!gather_.isActive())
        write();
}

void HistoryKeeper::write()
{
    if (waiting_.isEmpty())
        return;
    gather_.start();
    if (work_.isRunning())
        return;
    work_.start(
        [files = std::exchange(waiting_, {})](const std::stop_token &) {
            QString trouble;
            for (auto file = files.begin(); file != files.end(); ++file) {
                if (const Result<> added = HistoryFile(file.key()).add(file.value()); !added)
                    trouble = troubleText(added.error());
            }
            return trouble;
        },
        [this](const QString &trouble) {
            trouble_ = trouble;
            Q_EMIT kept();
        });
}

} // namespace howdah::ui
