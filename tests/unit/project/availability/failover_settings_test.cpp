#include "core/project/availability/expected_failover.h"
#include "core/project/availability/patroni_keys.h"
#include "core/project/validation.h"

#include <gmock/gmock.h>

namespace howdah::test::failover_settings_test {
namespace {

using testing::HasSubstr;
using testing::Not;

PatroniSettings withPreset(FailoverPreset preset)
{
    PatroniSettings patroni;
    patroni.synchronousMode = SynchronousMode::Off;
    applyPreset(preset, patroni);
    return patroni;
}

/// "rule field" of every finding about the failover settings of three synchronous members, after the change.
std::string findingsAfter(const std::function<void(Project &)> &change)
{
    Project project;
    for (const char *name : {"pg1", "pg2", "pg3"}) {
        Host &host = project.hosts.emplace_back();
        host.name = name;
        host.roles = {Role::Postgres};
    }
    project.patroni.synchronousMode = SynchronousMode::On;
    change(project);
    QStringList found;
    for (const Finding &finding : validate(project)) {
        if (finding.field.startsWith(u"patroni.") || finding.field.startsWith(u"haproxy."))
            found << finding.rule + ' ' + finding.field + (finding.severity == Severity::Warning ? " (warning)" : "");
    }
    return found.join(", ").toStdString();
}

TEST(FailoverSettings, EveryPresetIsValidAndRecognized)
{
    for (const FailoverPreset preset : {FailoverPreset::Fast, FailoverPreset::Normal, FailoverPreset::Patient}) {
        EXPECT_EQ(findingsAfter([&](Project &p) { applyPreset(preset, p.patroni); }), "");
        EXPECT_EQ(presetOf(withPreset(preset)), preset);
    }
    EXPECT_EQ(newProject().patroni, PatroniSettings()) << "imported and adopted projects start from it";
}

TEST(FailoverSettings, Ranges)
{
    EXPECT_EQ(findingsAfter([](Project &p) { p.patroni.primaryStartTimeout = 0; }), "");
    for (const int seconds : {-1, 86401})
        EXPECT_EQ(findingsAfter([&](Project &p) { p.patroni.primaryStartTimeout = seconds; }),
                  "patroni-timing patroni.primary_start_timeout");
    EXPECT_EQ(findingsAfter([](Project &p) { p.patroni.synchronousNodeCount = 0; }),
              "synchronous-node-count patroni.synchronous_node_count");
    EXPECT_EQ(findingsAfter([](Project &p) { p.haproxy.maximumReplicaLag = -1; }),
              "maximum-lag haproxy.maximum_replica_lag");
}

TEST(FailoverSettings, StandbysAreCountedWithoutTheLeaderAndNosyncMembers)
{
    const std::string tooMany = "synchronous-node-count patroni.synchronous_node_count (warning)";
    EXPECT_EQ(findingsAfter([](Project &p) { p.patroni.synchronousNodeCount = 2; }), "");
    EXPECT_EQ(findingsAfter([](Project &p) { p.patroni.synchronousNodeCount = 3; }), tooMany);
    EXPECT_EQ(findingsAfter([](Project &p) {
                  p.patroni.synchronousNodeCount = 2;
                  p.hosts[2].tags.noSync = true;
              }),
              tooMany);
    EXPECT_EQ(findingsAfter([](Project &p) {
                  p.patroni.synchronousNodeCount.reset();
                  p.hosts[1].tags.noSync = p.hosts[2].tags.noSync = true;
              }),
              "synchronous-no-standby patroni.synchronous_mode (warning)");
}

TEST(FailoverSettings, QuorumCommitAndACountRequireSynchronousMode)
{
    EXPECT_EQ(findingsAfter([](Project &p) {
                  p.patroni.synchronousMode = SynchronousMode::Off;
                  p.patroni.quorumCommit = QuorumCommit::On;
                  p.patroni.synchronousNodeCount = 1;
              }),
              "synchronous-off patroni.quorum_commit, synchronous-off patroni.synchronous_node_count");
}

TEST(FailoverSettings, ExpectedDowntime)
{
    const ExpectedFailover fast = expectedFailover(withPreset(FailoverPreset::Fast));
    EXPECT_EQ(std::tuple(fast.hostLossFrom, fast.hostLossTo, fast.crashTo), std::tuple(15, 30, 30));
    PatroniSettings patroni = withPreset(FailoverPreset::None);
    EXPECT_EQ(expectedFailover(patroni).crashTo, 325);
    patroni.primaryStartTimeout = 0;
    EXPECT_EQ(expectedFailover(patroni).crash, "If PostgreSQL crashes, a replica is promoted within about 15 s.");
    patroni.ttl = patroni.loopWait = std::numeric_limits<int>::max();
    EXPECT_GT(expectedFailover(patroni).hostLossTo, 0);
}

TEST(FailoverSettings, ExpectedDataLoss)
{
    const auto loss = [](const PatroniSettings &patroni) { return expectedFailover(patroni).dataLoss.toStdString(); };
    EXPECT_THAT(loss(withPreset(FailoverPreset::Normal)), HasSubstr("1 MiB of WAL, plus that of the last 30 s"));
    EXPECT_THAT(loss(withPreset(FailoverPreset::None)), Not(HasSubstr("restart")));
    PatroniSettings patroni = withPreset(FailoverPreset::Fast);
    EXPECT_THAT(loss(patroni), HasSubstr("commits that a restart would have kept"));
    patroni.synchronousMode = SynchronousMode::On;
    EXPECT_THAT(loss(patroni), HasSubstr("while a synchronous standby is available"));
    patroni.synchronousMode = SynchronousMode::Strict;
    EXPECT_THAT(loss(patroni), HasSubstr("Writes stop"));
}

TEST(FailoverSettings, AreReadFromTheDynamicConfiguration)
{
    const PatroniSettings live = liveSettings({}, {{"master_start_timeout", "40"},
                                                   {"failsafe_mode", "on"},
                                                   {"synchronous_mode", "quorum"},
                                                   {"synchronous_mode_strict", true},
                                                   {"synchronous_node_count", 2}});
    EXPECT_EQ(live.primaryStartTimeout, 40);
    EXPECT_EQ(live.failsafeMode, FailsafeMode::On);
    EXPECT_EQ(replicationModeText(live), "quorum commit (2 replicas), strict");
    EXPECT_EQ(liveSettings(live, {{"synchronous_node_count", 2}, {"loop_wait", 10}}), withPreset(FailoverPreset::None));
}

} // namespace
} // namespace howdah::test::failover_settings_test
