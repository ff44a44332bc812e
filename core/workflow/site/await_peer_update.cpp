#include "core/workflow/site/await_peer_update.h"

#include "core/base/pause.h"
#include "core/plan/site/site_recipe.h"

#include <algorithm>

namespace howdah {

void awaitPeerUpdate(Snapshot &snapshot, bool rotatesAuthority, const FactLook &gatherFacts,
                     const std::stop_token &stop, std::chrono::milliseconds limit)
{
    const auto refused = [&] { return refusalOfOutdatedPeer(snapshot.project, snapshot.facts, snapshot.inputs, {}); };
    const std::optional<Error> first = refused();
    if (!first)
        return;
    if (!rotatesAuthority
        && std::ranges::none_of(plan(snapshot.project, snapshot.facts, snapshot.inputs).blocked,
                                [&](const Error &error) { return error.code == first->code; }))
        return;
    const auto end = std::chrono::steady_clock::now() + limit;
    while (refused() && std::chrono::steady_clock::now() < end && pauseFor(limit / 15, stop))
        snapshot.facts = gatherFacts(stop);
}

} // namespace howdah
