#include "core/workflow/users/reach.h"

#include "core/workflow/users/users_json.h"
#include "tests/support/promised_fields.h"
#include "tests/unit/plan/plan_fixture.h"

#include <gtest/gtest.h>

namespace howdah::test::reach_test {
namespace {

class Reach : public testing::Test {
protected:
    Reach()
    {
        project_.security.tls = true;
        project_.pooler.enabled = true;
        project_.postgres.clientNetworks = {"10.20.0.0/16"};
        project_.postgres.databases = {{"app", "app", {}}, {"hr", "hr", {}}};
        project_.postgres.privateDatabases = true;
        project_.postgres.users = {
            {.name = "web", .access = {{"app", "read-write"}}},
            {.name = "bi", .access = {{"app", "read-only"}}, .networks = {"10.20.5.0/24"}},
            {.name = "jane", .access = {{"app", "read-only"}}, .authentication = Authentication::Ldap}};
    }
    /// For the ports of PostgreSQL, HAProxy and the pooler.
    [[nodiscard]] std::string ask(const char *login, const char *database, const char *address,
                                  const std::optional<AccessReport> &report = {}) const
    {
        const std::vector<PortAnswer> answers = answerReach(project_, {}, report.value_or(expectedAccess(project_, {})),
                                                            {login, database, QHostAddress(address)});
        return QStringList{name(answers.at(0).verdict), name(answers.at(1).verdict), name(answers.at(3).verdict)}
            .join(' ')
            .toStdString();
    }

    Project project_ = plainProject();
};

TEST_F(Reach, AClientNetworkCountsOnlyOnceItIsDeployed)
{
    AccessReport live = expectedAccess(project_, {});
    live.rules << "hostssl all all all scram-sha-256";
    live.clientNetworks = project_.postgres.clientNetworks;
    project_.postgres.clientNetworks = {"10.30.0.0/16"};
    EXPECT_EQ(ask("web", "app", "10.30.0.1", live), "unknown no no");
    EXPECT_EQ(ask("web", "app", "10.20.9.9", live), "yes yes yes");
}

TEST_F(Reach, FollowsTheAccessTheNetworksAndThePaths)
{
    EXPECT_EQ(ask("web", "app", "10.20.9.9"), "yes yes yes");
    EXPECT_EQ(ask("web", "hr", "10.20.9.9"), "no no no");
    EXPECT_EQ(ask("hr", "app", "10.20.9.9"), "no no no");
    EXPECT_EQ(ask("web", "app", "10.30.0.1"), "no no no");
    EXPECT_EQ(ask("web_alt", "app", "10.20.9.9"), "no no no");
    EXPECT_EQ(ask("bi", "app", "10.20.5.7"), "yes no yes");
    EXPECT_EQ(ask("bi", "app", "10.20.9.9"), "no no no");
    EXPECT_EQ(ask("bi", "app", "127.0.0.1"), "no no no");
    EXPECT_EQ(ask("jane", "app", "10.20.9.9"), "yes yes no");
    project_.security.tls = false;
    EXPECT_EQ(ask("bi", "app", "10.20.5.7"), "yes no no") << "the pooler cannot prove who it is";
}

TEST_F(Reach, ShowsThatARuleForAnAddressDoesNotHoldBehindHaproxy)
{
    project_.postgres.hba = {"host app web 10.20.9.0/24 reject"};
    EXPECT_EQ(ask("web", "app", "10.20.9.9"), "no yes no");
}

TEST_F(Reach, WhatOnlyTheServerKnowsIsUnknown)
{
    AccessReport report = expectedAccess(project_, {});
    report.rules.prepend("host all +staff all reject");
    EXPECT_EQ(ask("web", "app", "10.20.9.9", report), "yes yes yes");
    (*report.logins)["web"].groups << "staff";
    EXPECT_EQ(ask("web", "app", "10.20.9.9", report), "no no no");
    report.rules.prepend("host all all .example.com scram-sha-256");
    EXPECT_EQ(ask("web", "app", "10.20.9.9", report), "unknown unknown unknown");
    EXPECT_EQ(ask("web", "app", "10.20.9.9", AccessReport()), "unknown unknown unknown");
}

TEST_F(Reach, PromisesOfTheJson)
{
    AccessReport report = expectedAccess(project_, {});
    report.sessions = {{"web", "pg1", "10.20.9.9", "psql", 2}};
    report.findings = {{"missing-privileges", "app", 1, {"public.orders"}}};
    report.owners = {{"crm", "sales"}};
    AccessReport withoutLeader = report;
    withoutLeader.logins.reset();
    expectPromised("users.txt", {usersJson(project_, report), usersJson(project_, withoutLeader)});
    expectPromised("reach.txt",
                   {reachJson(answerReach(project_, {}, report, {"web", "app", QHostAddress("10.20.9.9")}))});
}

TEST(AccessReports, PoolerClientsAreCountedWhateverTheirNames)
{
    AccessReport report;
    addPoolerClients(
        report, "lb1",
        QByteArray("type,user,addr,application_name,C,web,10.2.0.1,C,C,web,10.2.0.1,C,C,bi,10.2.0.2,a|\nb,")
            .replace(',', '\0'));
    EXPECT_EQ(sessionCount(report, "web"), 2);
    EXPECT_EQ(sessionLines({}, report, "web").size(), 1);
    EXPECT_FALSE(sessionLines({}, report, "bi").value(0, "\n").contains('\n'));
    EXPECT_FALSE(addMemberAnswer(report, "pg1", "Traceback"));
    EXPECT_FALSE(report.logins);
}

} // namespace
} // namespace howdah::test::reach_test
