#include "core/project/availability/effective_patroni.h"

#include "core/project/file/project_file.h"

#include <gtest/gtest.h>

namespace howdah::test::effective_patroni_test {
namespace {

Project projectWith(const QString &text, int members = 3, int format = 2, const QString &lastTags = "{}")
{
    QString file = QStringLiteral("howdah: %1\ncluster: prod\n%2\nhosts:\n").arg(format).arg(text);
    for (int number = 1; number <= members; ++number)
        file += QStringLiteral("  - {name: pg%1, address: 192.0.2.1%1, roles: [postgres], tags: %2}\n")
                    .arg(number)
                    .arg(number == members ? lastTags : "{}");
    const Result<Project> project = parseProject(file.toUtf8(), "test");
    EXPECT_TRUE(project) << file.toStdString();
    const Project read = project.value_or(Project());
    EXPECT_EQ(parseProject(formatProject(read), "test").value_or(Project()), read) << file.toStdString();
    return read;
}

/// "MODE TTL/RETRY_TIMEOUT/PRIMARY_START_TIMEOUT LAG"
std::string configured(const Project &project, const PatroniEnvironment &environment = {})
{
    const PatroniSettings patroni = effectivePatroni(project, environment);
    const char *mode = patroni.quorumCommit == QuorumCommit::On          ? "quorum"
                       : patroni.synchronousMode == SynchronousMode::Off ? "off"
                                                                         : "on";
    return QStringLiteral("%1 %2/%3/%4 %5")
        .arg(mode)
        .arg(patroni.ttl)
        .arg(patroni.retryTimeout)
        .arg(patroni.primaryStartTimeout.value_or(-1))
        .arg(patroni.maximumLagOnFailover == unlimitedLag ? "any" : QString::number(patroni.maximumLagOnFailover))
        .toStdString();
}

TEST(EffectivePatroni, FollowsTheVersionOfPatroni)
{
    const Project project = projectWith({});
    EXPECT_EQ(configured(project), "quorum 20/5/0 any");
    EXPECT_EQ(configured(project, {{4, 0, 6}}), "quorum 20/5/0 any");
    EXPECT_EQ(configured(project, {{4, 0, 5}}), "on 20/5/0 any");
    EXPECT_EQ(configured(project, {{3, 1, 2}}), "on 20/5/0 any");
    EXPECT_EQ(configured(project, {{3, 0, 2}}), "on 30/10/25 any");
}

TEST(EffectivePatroni, IsPatientWhereAFailoverCanLoseCommits)
{
    EXPECT_EQ(configured(projectWith({}, 1)), "off 30/10/25 1048576");
    EXPECT_EQ(configured(projectWith({}, 2)), "quorum 20/5/0 any");
    EXPECT_EQ(configured(projectWith("patroni: {synchronous_mode: off}")), "off 30/10/25 1048576");
    EXPECT_EQ(configured(projectWith({}), {{}, true}), "quorum 30/10/25 1048576");
    EXPECT_EQ(configured(projectWith("postgres: {parameters: {synchronous_commit: local}}")),
              "quorum 30/10/25 1048576");
}

TEST(EffectivePatroni, KeepsWhatTheFileStates)
{
    EXPECT_EQ(configured(projectWith("patroni: {ttl: 30}")), "quorum 30/10/25 any");
    EXPECT_EQ(configured(projectWith("patroni: {ttl: auto}")), "quorum 20/5/0 any");
    EXPECT_EQ(configured(projectWith("patroni: {ttl: 40}")), "quorum 40/10/25 any");
    EXPECT_EQ(configured(projectWith("patroni: {primary_start_timeout: unmanaged}")), "quorum 30/10/-1 any");
    EXPECT_EQ(configured(projectWith("patroni: {failsafe_mode: false}")), "quorum 30/10/25 any");
    EXPECT_EQ(configured(projectWith("patroni: {failover_preset: normal}")), "quorum 30/10/25 any");
    EXPECT_EQ(configured(projectWith("patroni: {failover_preset: fast}")), "quorum 20/5/15 any");
    EXPECT_EQ(configured(projectWith("patroni: {quorum_commit: No, maximum_lag_on_failover: 9}")), "on 20/5/0 9");
}

TEST(EffectivePatroni, AFormat1ClusterThatCouldNeverFailOverStaysAsynchronous)
{
    EXPECT_EQ(configured(projectWith({}, 2, 1, "{nosync: yes}")), "off 30/10/25 1048576");
    EXPECT_EQ(configured(projectWith({}, 3, 1, "{nosync: yes}")), "quorum 20/5/0 any");
}

} // namespace
} // namespace howdah::test::effective_patroni_test
