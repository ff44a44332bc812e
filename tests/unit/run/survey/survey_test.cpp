#include "core/run/survey/survey.h"

#include "tests/support/fake_transport.h"
#include "tests/support/source_path.h"

#include <gtest/gtest.h>

#include <QFile>

namespace howdah::test::survey_test {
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
    return text;
}

TEST(LiveLook, AsksOverTheSameConnectionAndLessThanASurvey)
{
    const auto host = std::make_shared<FakeHost>("pg1");
    host->expect({.display = "gather facts", .out = answer(true)});
    host->expect({.display = "gather facts", .out = answer(false)});
    host->expect({.display = "gather facts", .out = answer(true)});
    const Project project = oneMember();
    const TransportFactory connect = fakeTransportFactory({host});
    const Survey found = survey(project, connect, {}, {}, {}, {});
    const LiveLook look = liveLook(project, connect, found, {});
    EXPECT_EQ(look({}).value("pg1").patroni->value("role"), "replica");
    EXPECT_EQ(look({}).value("pg1").patroni->value("role"), "primary") << "each look is a new one";
    EXPECT_EQ(host->connects(), 1);
    EXPECT_FALSE(host->ran().at(0).input().contains("\nlive=1\n"));
    EXPECT_TRUE(host->ran().at(1).input().contains("\nlive=1\n")) << "it asks what the services do, and no more";
}

} // namespace
} // namespace howdah::test::survey_test
