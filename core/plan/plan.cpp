#include "core/plan/plan.h"

#include <algorithm>

namespace howdah {

namespace {

void addNew(std::vector<Loss> &all, const std::vector<Loss> &more)
{
    for (const Loss &loss : more) {
        if (std::find(all.begin(), all.end(), loss) == all.end())
            all.push_back(loss);
    }
}

} // namespace

QStringList Step::restarts() const
{
    QStringList all;
    for (const Change &change : changes)
        all += change.restarts;
    all.removeDuplicates();
    return all;
}

std::vector<Loss> Step::losses() const
{
    std::vector<Loss> all;
    for (const Change &change : changes)
        addNew(all, change.losses);
    return all;
}

std::vector<Note> Step::notes() const
{
    std::vector<Note> all;
    for (const Change &change : changes)
        all.insert(all.end(), change.notes.begin(), change.notes.end());
    return all;
}

std::vector<Loss> Plan::losses() const
{
    std::vector<Loss> all;
    addNew(all, ownLosses);
    for (const Step &step : steps)
        addNew(all, step.losses());
    return all;
}

std::vector<Note> Plan::notes() const
{
    std::vector<Note> all = ownNotes;
    for (const Step &step : steps)
        std::ranges::copy(step.notes(), std::back_inserter(all));
    return all;
}

const Step *Plan::find(const QString &id) const
{
    const auto step =
        std::find_if(steps.begin(), steps.end(), [&](const Step &candidate) { return candidate.id == id; });
    return step == steps.end() ? nullptr : &*step;
}

} // namespace howdah
