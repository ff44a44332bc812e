#include "core/workflow/pull/secret_copies.h"

#include "core/workflow/workflow_text.h"

#include <algorithm>

namespace howdah {

void preferCopies(SecretCopies &copies, const std::function<bool(const SecretCopy &)> &isPreferred)
{
    keepHighestRanked(copies, [&](const SecretCopy &copy) { return isPreferred(copy) ? 1 : 0; });
}

void keepHighestRanked(SecretCopies &copies, const std::function<qsizetype(const SecretCopy &)> &rankOf)
{
    SecretCopies best;
    qsizetype highest = 0;
    for (const SecretCopy &copy : copies) {
        const qsizetype rank = rankOf(copy);
        if (best.empty() || rank > highest) {
            best = {copy};
            highest = rank;
        } else if (rank == highest) {
            best.push_back(copy);
        }
    }
    copies = std::move(best);
}

void keepMostFrequent(SecretCopies &copies)
{
    keepHighestRanked(
        copies, [&](const SecretCopy &copy) { return std::ranges::count(copies, copy.value, &SecretCopy::value); });
}

Result<Secret> agreedValue(const QString &name, SecretCopies copies)
{
    keepMostFrequent(copies);
    if (copies.empty())
        return Secret();
    const SecretCopy &first = copies.front();
    const auto other = std::ranges::find_if(copies, [&](const SecretCopy &copy) { return copy.value != first.value; });
    if (other == copies.end())
        return first.value;
    return fail(
        refusal("secrets-conflict",
                WorkflowText::tr("could not read secret \"%1\": %2 and %3 have different values, and no value is on "
                                 "more hosts than the others")
                    .arg(name, first.host, other->host),
                WorkflowText::tr("A rotation may have been interrupted. Make all hosts reachable, or complete it by "
                                 "deploying from the computer that started it, or put the correct value in %1 on both "
                                 "hosts. Then try again.")
                    .arg(first.path)));
}

} // namespace howdah
