#include "ui/pages/databases/live_access.h"

#include <utility>

namespace howdah::ui {

LiveAccess::LiveAccess(Workspace &workspace, QObject *parent) : QObject(parent), workspace_(workspace)
{
    const auto forget = [this] {
        isOutdated_ = true;
        work_.requestStop();
        setReading(std::nullopt);
    };
    connect(&workspace, &Workspace::wasReset, this, forget);
    connect(&workspace.deployment, &Run::finished, this, forget);
    connect(&workspace.operations, &Operations::ended, this, forget);
    connect(&work_, &Background::runningChanged, this, &LiveAccess::changed);
}

void LiveAccess::read()
{
    if (!workspace_.hasServed() || workspace_.document.project().isForeign())
        return;
    readsAgain_ = work_.isRunning();
    if (readsAgain_)
        return;
    isOutdated_ = false;
    work_.start(
        [project = workspace_.document.project(), access = workspace_.access()](const std::stop_token &stop) {
            const Survey found =
                survey(project, access.connect, {}, {.knownHostsFile = access.knownHostsFile, .live = true}, {}, stop);
            return Reading{readAccessReport(project, found, stop), found.facts, QDateTime::currentDateTime()};
        },
        [this](Reading result) {
            if (!isOutdated_)
                setReading(std::move(result));
            if (std::exchange(readsAgain_, false))
                read();
        });
}

void LiveAccess::setReading(std::optional<Reading> reading)
{
    reading_ = std::move(reading);
    Q_EMIT changed();
}

} // namespace howdah::ui
