#include "core/run/survey/watch.h"

#include "tests/support/fake_transport.h"

#include <gtest/gtest.h>

#include <atomic>
#include <condition_variable>
#include <mutex>

namespace howdah::test::watch_test {
namespace {

using namespace std::chrono_literals;

Project twoHosts()
{
    Project project = newProject();
    project.cluster = "demo";
    for (const char *name : {"pg1", "pg2"}) {
        Host host;
        host.name = name;
        host.address = name;
        host.roles = {Role::Postgres, Role::Etcd};
        project.hosts.push_back(host);
    }
    project.backup.type = RepositoryType::S3;
    return project;
}

TEST(WatchRequest, AsksForCertificatesFstabAndTestResultsOnly)
{
    const Project project = twoHosts();
    const FactRequest request = watchRequest(project, project.hosts.front(), Look::Services);
    EXPECT_EQ(request.files.filter(QStringLiteral(".pem")).size(), 3);
    EXPECT_TRUE(request.files.contains("/etc/fstab"));
    EXPECT_EQ(request.files.filter(QStringLiteral("restore-test")).size(), 2);
    EXPECT_EQ(request.files.filter(QStringLiteral("out-of-service")).size(), 2);
    EXPECT_EQ(request.files.size(), 10) << "and no keys";
    EXPECT_EQ(request.packages, QStringList{"patroni"}) << "whose version is compared with the one that runs";
    EXPECT_EQ(request.restPort, 8008);
    EXPECT_TRUE(request.stanza.isEmpty());
    EXPECT_EQ(watchRequest(project, project.hosts.front(), Look::Repository).stanza, "demo");
}

/// Counts the samples of each host, and wakes who waits for them.
class Samples {
public:
    HostSampleSink sink()
    {
        return [this](const HostSample &sample) {
            const std::scoped_lock lock(mutex_);
            ++counts_[sample.host];
            changed_.notify_all();
        };
    }
    bool waitFor(const QString &host, int count)
    {
        std::unique_lock lock(mutex_);
        return changed_.wait_for(lock, 5s, [&] { return counts_.value(host) >= count; });
    }

private:
    std::mutex mutex_;
    std::condition_variable changed_;
    QMap<QString, int> counts_;
};

TEST(ClusterWatch, ALostHostKeepsNobodyWaiting)
{
    Samples samples;
    std::mutex mutex;
    std::condition_variable_any never;
    const TransportFactory factory = [&](const HostAddress &address,
                                         std::stop_token stop) -> Result<std::unique_ptr<Transport>> {
        if (address.name == QLatin1String("pg2")) {
            std::unique_lock lock(mutex);
            never.wait(lock, stop, [] { return false; }); // as a host that swallows every packet
        }
        return fail(ErrorKind::Connect, QStringLiteral("no answer from %1").arg(address.name));
    };
    const ClusterWatch watch(twoHosts(), factory, {.interval = 1ms}, samples.sink());
    EXPECT_TRUE(samples.waitFor("pg1", 3));
}

TEST(ClusterWatch, RunsARequestedCommandOnceOnEachHost)
{
    const std::vector hosts{std::make_shared<FakeHost>("pg1"), std::make_shared<FakeHost>("pg2")};
    for (const std::shared_ptr<FakeHost> &host : hosts) {
        host->expect({.matches = [](const Command &command) { return command.display() != "uptime"; },
                      .out = "\nhowdah-facts 1 t\n\n== t host\nclock=1\n\n== t end\n",
                      .repeats = true});
        host->expect({.display = "uptime", .out = "up"});
    }
    Samples samples;
    Samples outputs;
    ClusterWatch watch(twoHosts(), fakeTransportFactory(hosts), {.interval = 1ms}, samples.sink());
    watch.runOnHosts("uptime", {[](const QString &) { return Command::program({"uptime"}); },
                                [sink = outputs.sink()](const QString &host, const CommandOutput &output) {
                                    sink({host + output.out, 0, HostFacts()});
                                }});
    EXPECT_TRUE(outputs.waitFor("pg1up", 1) && outputs.waitFor("pg2up", 1));
    EXPECT_TRUE(samples.waitFor("pg1", 10));
    EXPECT_TRUE(samples.waitFor("pg2", 10));
}

TEST(ClusterWatch, AHurryDoesNotWaitForThePauseToEndAndLeavesTheRepositoryAlone)
{
    Samples samples;
    std::atomic<int> withBackups = 0;
    const TransportFactory factory = [](const HostAddress &, std::stop_token) -> Result<std::unique_ptr<Transport>> {
        return fail(ErrorKind::Connect, QStringLiteral("no answer"));
    };
    ClusterWatch watch(twoHosts(), factory, {.interval = 1h, .hurried = 1ms, .backupsEvery = 1},
                       [&, sink = samples.sink()](const HostSample &sample) {
                           withBackups += sample.look == Look::Repository ? 1 : 0;
                           sink(sample);
                       });
    EXPECT_TRUE(samples.waitFor("pg1", 1));
    EXPECT_TRUE(samples.waitFor("pg2", 1));
    watch.hurry(true);
    EXPECT_TRUE(samples.waitFor("pg1", 10));
    EXPECT_EQ(withBackups, 2);
}

/// One member that answers whatever it is asked.
class OneMember : public testing::Test {
protected:
    OneMember()
    {
        pg1_->expect({.display = "collect host information", .out = answer(), .repeats = true});
        project_.hosts.pop_back();
    }
    [[nodiscard]] static QByteArray answer(const QByteArray &listeners = {})
    {
        return "\nhowdah-facts 1 M\n\n== M host\nclock=1\n\n== M listeners\n" + listeners
               + "\n== M clock\nclock=1\n\n== M end\n";
    }
    [[nodiscard]] TransportFactory connect() const { return fakeTransportFactory({pg1_}); }
    /// 0 = the first question.
    [[nodiscard]] bool wasOnlyAskedWhoLeads(size_t question) const
    {
        return pg1_->ran().at(question).input().contains("\nonly_patroni=1\n");
    }

    std::shared_ptr<FakeHost> pg1_ = std::make_shared<FakeHost>("pg1");
    Project project_ = twoHosts();
    Samples samples_;
};

TEST_F(OneMember, IsAskedWhoLeadsMoreOftenThanForTheRest)
{
    const ClusterWatch watch(project_, connect(), {.interval = 1ms, .services = 1h}, samples_.sink());
    ASSERT_TRUE(samples_.waitFor("pg1", 5));
    EXPECT_FALSE(wasOnlyAskedWhoLeads(0));
    for (size_t i = 1; i < 5; ++i)
        EXPECT_TRUE(wasOnlyAskedWhoLeads(i)) << i;
}

TEST_F(OneMember, IsAskedForAllWhenSomethingWasChanged)
{
    ClusterWatch watch(project_, connect(), {.interval = 1h, .services = 1h}, samples_.sink());
    for (int i = 1; i < 4; ++i) {
        ASSERT_TRUE(samples_.waitFor("pg1", i));
        watch.lookAgain();
    }
    ASSERT_TRUE(samples_.waitFor("pg1", 4));
    for (size_t i = 0; i < 4; ++i)
        EXPECT_FALSE(wasOnlyAskedWhoLeads(i)) << i;
}

TEST_F(OneMember, RunsTheHealthChecksOncePerInterval)
{
    pg1_ = std::make_shared<FakeHost>("pg1");
    pg1_->expect(
        {.display = "collect host information", .out = answer("\n== M health-databases\ncomplete\n"), .repeats = true});
    const ClusterWatch watch(project_, connect(), {.interval = 1ms, .services = 0ms, .backupsEvery = 1},
                             samples_.sink());
    ASSERT_TRUE(samples_.waitFor("pg1", 4));
    for (size_t i = 0; i < 4; ++i)
        EXPECT_EQ(pg1_->ran().at(i).input().contains("\ncheck_databases=''\n"), i > 0) << i;
}

TEST_F(OneMember, InAHurryIsAskedWhoLeadsAndLittleElse)
{
    ClusterWatch watch(project_, connect(), {.interval = 1h, .hurried = 1ms, .services = 1ms, .hurriedServices = 1h},
                       samples_.sink());
    ASSERT_TRUE(samples_.waitFor("pg1", 1));
    watch.hurry(true);
    ASSERT_TRUE(samples_.waitFor("pg1", 5));
    EXPECT_FALSE(wasOnlyAskedWhoLeads(0));
    for (size_t i = 1; i < 5; ++i)
        EXPECT_TRUE(wasOnlyAskedWhoLeads(i)) << i;
}

TEST_F(OneMember, IsAskedForAllOnceItsEtcdNoLongerListens)
{
    pg1_ = std::make_shared<FakeHost>("pg1");
    for (int i = 0; i < 2; ++i)
        pg1_->expect({.display = "collect host information", .out = answer("LISTEN 0 4096 10.0.0.1:2379 0.0.0.0:*\n")});
    pg1_->expect({.display = "collect host information", .out = answer(), .repeats = true});
    const ClusterWatch watch(project_, connect(), {.interval = 1ms, .services = 1h}, samples_.sink());
    ASSERT_TRUE(samples_.waitFor("pg1", 6));
    for (size_t i = 0; i < 6; ++i)
        EXPECT_EQ(wasOnlyAskedWhoLeads(i), i != 0 && i != 3) << i;
}

TEST(ClusterWatch, EndsWithTheObject)
{
    Samples samples;
    const TransportFactory factory = [](const HostAddress &, std::stop_token) -> Result<std::unique_ptr<Transport>> {
        return fail(ErrorKind::Connect, QStringLiteral("no answer"));
    };
    {
        const ClusterWatch watch(twoHosts(), factory, {.interval = 1h}, samples.sink());
        EXPECT_TRUE(samples.waitFor("pg1", 1));
        EXPECT_TRUE(samples.waitFor("pg2", 1));
    } // does not wait for the hour to end
    SUCCEED();
}

} // namespace
} // namespace howdah::test::watch_test
