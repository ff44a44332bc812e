#include "core/run/survey/settled_survey.h"

#include "tests/support/fake_transport.h"
#include "tests/support/source_path.h"

#include <gtest/gtest.h>

#include <QFile>

namespace howdah::test::settled_survey_test {
namespace {

Project oneMember()
{
    Project project = newProject();
    project.cluster = "demo";
    Host host;
    host.name = "pg1";
    host.address = "pg1";
    host.roles = {Role::Postgres, Role::Etcd};
    project.hosts.push_back(host);
    return project;
}

/// What a leader of the cluster answered to the fact script, as it is or before it led.
QByteArray answer(bool leads)
{
    QFile file(sourcePath("/tests/cases/facts/hosts/debian13-leader.out"));
    EXPECT_TRUE(file.open(QIODevice::ReadOnly));
    QByteArray text = file.readAll();
    if (!leads)
        text.replace("\"role\": \"primary\"", "\"role\": \"replica\"");
    return text.replace("patroni.service", "patroni_demo.service");
}

int askedOf(const FakeHost &host)
{
    return static_cast<int>(host.ran().size());
}

TEST(SettledSurvey, AsksAgainUntilTheClusterHasItsLeader)
{
    const auto host = std::make_shared<FakeHost>("pg1");
    host->expect({.display = "collect host information", .out = answer(false)});
    host->expect({.display = "collect host information", .out = answer(true)});
    int told = 0;
    const Survey found =
        settledSurvey(oneMember(), fakeTransportFactory({host}), {}, {}, [&](const QString &) { ++told; }, {});
    EXPECT_TRUE(found.failures.isEmpty());
    EXPECT_EQ(askedOf(*host), 2);
    EXPECT_EQ(told, 1);
}

TEST(SettledSurvey, AsksOnceWhereSomebodyLeads)
{
    const auto host = std::make_shared<FakeHost>("pg1");
    host->expect({.display = "collect host information", .out = answer(true)});
    int told = 0;
    (void)settledSurvey(oneMember(), fakeTransportFactory({host}), {}, {}, [&](const QString &) { ++told; }, {});
    EXPECT_EQ(told, 0);
}

TEST(SettledSurvey, GivesUpOnAClusterThatChoosesNobody)
{
    const auto host = std::make_shared<FakeHost>("pg1");
    host->expect({.display = "collect host information", .out = answer(false), .repeats = true});
    const Survey found =
        settledSurvey(oneMember(), fakeTransportFactory({host}), {}, {}, {}, {}, std::chrono::seconds(1));
    EXPECT_EQ(found.facts.size(), 1);
    EXPECT_GE(askedOf(*host), 1);
}

TEST(SettledSurvey, StopsWaitingWhenItIsStopped)
{
    const auto host = std::make_shared<FakeHost>("pg1");
    host->expect({.display = "collect host information", .out = answer(false), .repeats = true});
    std::stop_source stop;
    (void)settledSurvey(
        oneMember(), fakeTransportFactory({host}), {}, {}, [&](const QString &) { stop.request_stop(); },
        stop.get_token());
    EXPECT_EQ(askedOf(*host), 1);
}

/// What a busy host does not tell in time, and what is said of it.
struct Silence {
    const char *service;
    const char *told;
    const char *untold;
};

class SilentService : public testing::TestWithParam<Silence> {};

TEST_P(SilentService, IsAskedAgain)
{
    const auto host = std::make_shared<FakeHost>("pg1");
    const QByteArray silent = answer(true).replace(GetParam().told, GetParam().untold);
    ASSERT_NE(silent, answer(true));
    host->expect({.display = "collect host information", .out = silent});
    host->expect({.display = "collect host information", .out = answer(true)});
    QStringList told;
    (void)settledSurvey(oneMember(), fakeTransportFactory({host}), {}, {}, [&](const QString &what) { told << what; },
                        {});
    EXPECT_EQ(askedOf(*host), 2);
    EXPECT_EQ(told, QStringList(QStringLiteral("%1 on pg1 to respond").arg(QLatin1String(GetParam().service))));
}

INSTANTIATE_TEST_SUITE_P(Of, SilentService,
                         testing::Values(Silence{"etcd", R"("health":"true")", R"("health":"false")"},
                                         Silence{"Patroni", " patroni\n", " nobody\n"},
                                         Silence{"PostgreSQL", " postgres\n", " nobody\n"}),
                         [](const auto &silence) { return std::string(silence.param.service); });

} // namespace
} // namespace howdah::test::settled_survey_test
