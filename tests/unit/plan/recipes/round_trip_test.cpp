#include "core/plan/recipes/round_trip.h"

#include "core/tools/host_script.h"
#include "tests/support/local_script.h"
#include "tests/unit/plan/scenarios.h"

#include <gtest/gtest.h>

#include <QRegularExpression>
#include <QTcpServer>
#include <QTemporaryDir>

namespace howdah::test::round_trip_test {
namespace {

/// Three members on loopback addresses.
class RoundTrips : public testing::Test {
protected:
    RoundTrips()
    {
        for (int number = 1; number <= 3; ++number) {
            Host &host = project_.hosts.emplace_back();
            host.name = QStringLiteral("pg%1").arg(number);
            host.address = QStringLiteral("127.0.0.%1").arg(number);
            host.roles = {Role::Postgres};
        }
        project_.patroni.synchronousMode = SynchronousMode::On;
        project_.patroni.quorumCommit = QuorumCommit::Off;
    }

    /// What pg1 reports if its connections to pg2 and pg3 print these samples.
    [[nodiscard]] QByteArray measure(const QByteArray &second, const QByteArray &third) const
    {
        const QTemporaryDir folder;
        writeProgram(folder.path(), "bash",
                     "case $* in *127.0.0.2*) printf '%s\\n' " + second + " ;; *) printf '%s\\n' " + third
                         + " ;; esac");
        return runHere(roundTripTrials(project_).at(0).command, {}, folder.path()).out.trimmed();
    }

    [[nodiscard]] QStringList leaders() const
    {
        QStringList names;
        for (const Trial &trial : roundTripTrials(project_))
            names << trial.host;
        return names;
    }

    Project project_;
};

TEST_F(RoundTrips, AreTheLeastOfTheSamplesOfTheStandbyThatCommitsWaitFor)
{
    const QByteArray near = "0.090 0.007 0.030";
    const QByteArray far = "0.041 1.040 0.040";
    EXPECT_EQ(measure(near, far), "howdah-round-trip 40 pg1 pg3");
    project_.patroni.quorumCommit = QuorumCommit::On;
    EXPECT_EQ(measure(near, far), "howdah-round-trip 7 pg1 pg2");
    EXPECT_EQ(measure("", far), "howdah-round-trip 0 pg1 pg2") << "a member that does not answer may be near";
    project_.patroni.synchronousNodeCount = 2;
    EXPECT_EQ(measure(near, far), "howdah-round-trip 40 pg1 pg3");
    project_.hosts[2].tags.noSync = true;
    EXPECT_EQ(measure(near, far), "howdah-round-trip 7 pg1 pg2");
}

TEST_F(RoundTrips, AreSampledFromAnOpenPortAndFromAClosedOne)
{
    QTcpServer server;
    ASSERT_TRUE(server.listen(QHostAddress("127.0.0.2")));
    for (const char *address : {"127.0.0.2", "127.0.0.3"}) {
        const Command sample = Command::program({"bash", "-c", hostScript("time_connections.sh"), "test", address,
                                                 QString::number(server.serverPort()), "-1"});
        const QByteArrayList samples = runHere(sample, {}).out.trimmed().split('\n');
        EXPECT_EQ(samples.size(), 20) << address;
        for (const QByteArray &seconds : samples)
            EXPECT_TRUE(QRegularExpression(R"(^\d+\.\d{3}$)").match(QString::fromUtf8(seconds)).hasMatch())
                << seconds.data();
    }
}

TEST_F(RoundTrips, AreMeasuredFromEachPossibleLeaderOfASynchronousCluster)
{
    project_.hosts[2].tags.noFailover = true;
    EXPECT_EQ(leaders(), (QStringList{"pg1", "pg2"}));
    project_.hosts[1].tags.noSync = project_.hosts[2].tags.noSync = true;
    EXPECT_EQ(leaders(), QStringList{"pg2"});
    project_.patroni.synchronousMode = SynchronousMode::Off;
    EXPECT_EQ(leaders(), QStringList());
}

TEST(RoundTripWarning, NamesTheSlowestPairAboveFiveMilliseconds)
{
    EXPECT_FALSE(roundTripWarning("noise\nhowdah-round-trip 5 pg1 pg2\n"));
    const QString text =
        roundTripWarning("howdah-round-trip 6 pg1 pg2\nhowdah-round-trip 31 pg3 pg1\n").value_or(Note()).what;
    EXPECT_TRUE(text.contains("31 ms") && text.contains("pg3") && text.contains("pg1") && !text.contains("pg2"));
}

TEST(RoundTripTrials, RunWhenSynchronousReplicationBeginsOrAMemberJoins)
{
    const auto count = [](const Simulation &cluster) {
        return std::ranges::count_if(cluster.plan().trials, [](const Trial &trial) {
            return trial.command.fullText().contains("howdah-round-trip");
        });
    };
    Project project = plainProject();
    project.patroni.synchronousMode = SynchronousMode::Off;
    Simulation running = converged(project);
    running.project.patroni.synchronousMode = project.patroni.synchronousMode = SynchronousMode::On;
    EXPECT_EQ(count(running), 3);
    EXPECT_EQ(count(Simulation(project)), 3);
    EXPECT_EQ(count(converged(project)), 0);
}

} // namespace
} // namespace howdah::test::round_trip_test
