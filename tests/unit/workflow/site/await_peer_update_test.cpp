#include "core/workflow/site/await_peer_update.h"

#include "core/plan/site/site_digests.h"
#include "core/plan/site/site_recipe.h"
#include "tests/unit/workflow/site/two_sites.h"

#include <gtest/gtest.h>

namespace howdah::test::await_peer_update_test {
namespace {

class AwaitPeerUpdate : public testing::Test, protected TwoSites {
protected:
    /// The report is outdated until the poll with the number `updatedAt` (0: forever). Returns whether the change is refused afterward.
    bool isRefusedAfterWait(bool rotatesAuthority, int updatedAt)
    {
        report(east, {{"peer_knows", "d0"}});
        Snapshot snapshot{east.project, inputsOf(east), facts, {}, {}};
        const auto gatherFacts = [&](const std::stop_token &) {
            if (++polls == updatedAt)
                report(east, {{"peer_knows", siteDigests(snapshot.project, snapshot.inputs).own}});
            return facts;
        };
        awaitPeerUpdate(snapshot, rotatesAuthority, gatherFacts, {}, std::chrono::seconds(2));
        return refusalOfOutdatedPeer(snapshot.project, snapshot.facts, snapshot.inputs, {}).has_value();
    }

    int polls = 0;
};

TEST_F(AwaitPeerUpdate, ACaRotationWaitsForTheNextReport)
{
    EXPECT_FALSE(isRefusedAfterWait(true, 2));
    EXPECT_EQ(polls, 2);
}

TEST_F(AwaitPeerUpdate, ANewTablespaceWaitsForTheNextReport)
{
    east.project.postgres.tablespaces.push_back({.name = "new_space", .parent = "/data1"});
    EXPECT_FALSE(isRefusedAfterWait(false, 2));
    EXPECT_EQ(polls, 2);
}

TEST_F(AwaitPeerUpdate, OtherDeploymentsDoNotWait)
{
    EXPECT_TRUE(isRefusedAfterWait(false, 2));
    EXPECT_EQ(polls, 0);
}

TEST_F(AwaitPeerUpdate, TheWaitEndsAtItsLimit)
{
    EXPECT_TRUE(isRefusedAfterWait(true, 0));
    EXPECT_GT(polls, 0);
}

} // namespace
} // namespace howdah::test::await_peer_update_test
