#include "ui/document/operations.h"

#include <algorithm>

namespace howdah::ui {

void Operations::add(std::unique_ptr<Run> run)
{
    constexpr std::size_t keptRuns = 20;
    if (const auto oldest = std::ranges::find(runs_, false, &Run::isRunning);
        runs_.size() >= keptRuns && oldest != runs_.end())
        runs_.erase(oldest);
    connect(run.get(), &Run::finished, this, [this] {
        Q_EMIT changed();
        if (titles().isEmpty())
            Q_EMIT ended();
    });
    runs_.push_back(std::move(run));
    Q_EMIT changed();
}

QStringList Operations::titles() const
{
    QStringList titles;
    for (const std::unique_ptr<Run> &run : runs_) {
        if (run->isRunning())
            titles << run->title();
    }
    return titles;
}

void Operations::requestStop()
{
    for (const std::unique_ptr<Run> &run : runs_)
        run->requestStop();
}

void Operations::clear()
{
    runs_.clear();
    Q_EMIT changed();
}

} // namespace howdah::ui
