#include "core/plan/recipes/patroni/access_rules.h"
#include "core/plan/recipes/users/ldap_files.h"
#include "core/plan/summary/plan_summary.h"
#include "core/project/access/hba_match.h"
#include "core/project/access/users.h"
#include "core/project/availability/pooler_access.h"
#include "core/project/connection_string.h"
#include "tests/unit/plan/scenarios.h"

#include <gmock/gmock.h>

#include <QJsonDocument>

namespace howdah::test::users_test {
namespace {

Project projectWithUsers()
{
    Project project = plainProject();
    project.security.tls = true;
    project.pooler.enabled = true;
    project.postgres.clientNetworks = {"10.20.0.0/16"};
    project.postgres.databases = {{"app", "app", {}}};
    project.postgres.privateDatabases = true;
    project.postgres.users = {{.name = "web", .access = {{"app", "read-write"}}},
                              {.name = "bi", .access = {{"app", "read-only"}}, .networks = {"10.20.5.0/24"}}};
    return project;
}

class Users : public testing::Test {
protected:
    [[nodiscard]] static Simulation deployed()
    {
        static const Simulation cluster = converged(projectWithUsers());
        return cluster;
    }
    Plan replan()
    {
        hosts_.inputs = markedInputs(hosts_.project);
        return hosts_.plan();
    }
    [[nodiscard]] std::size_t reductions(const Plan &plan) const
    {
        return summarizePlan(hosts_.project, hosts_.facts, plan).reductions.size();
    }
    [[nodiscard]] static QStringList codesOf(const Plan &plan)
    {
        QStringList codes;
        for (const Error &error : plan.blocked)
            codes << error.code;
        return codes;
    }
    void expectConvergence()
    {
        hosts_.run();
        EXPECT_TRUE(hosts_.plan().isEmpty());
    }

    Simulation hosts_ = deployed();
    std::vector<DatabaseUser> &users_ = hosts_.project.postgres.users;
};

TEST_F(Users, AChangeOfOnlyTheRecordedAccessIsSummarized)
{
    for (HostFacts &host : hosts_.facts)
        host.files.remove(accessStateFile(hosts_.project.cluster));
    const Plan plan = replan();
    ASSERT_FALSE(plan.steps.empty());
    EXPECT_EQ(summarizePlan(hosts_.project, hosts_.facts, plan).changes.size(), 1);
}

TEST_F(Users, ANewOwnerIsRefusedUntilItOwnsTheDatabase)
{
    hosts_.project.postgres.databases[0].owner = "other";
    EXPECT_EQ(codesOf(replan()), QStringList{"unsupported-change"});
    for (DatabaseFact &database : hosts_.facts["pg1"].postgres.found()->databases)
        database.owner = "other";
    EXPECT_EQ(codesOf(replan()), QStringList());
}

TEST_F(Users, AProjectWithoutUsersGetsNoStepAndNoFile)
{
    Simulation plain(plainProject());
    EXPECT_EQ(plain.plan().find("pg1/users"), nullptr);
    plain.run();
    EXPECT_EQ(plain.facts["pg1"].file(accessStateFile("prod")).kind, FileKind::Absent);
}

TEST_F(Users, AUserWithNetworksIsEnabledOnlyAfterEveryRuleIsInPlace)
{
    users_.push_back({.name = "audit", .access = {{"app", "read-only"}}, .networks = {"10.20.6.0/24"}});
    const Plan plan = replan();
    for (const char *earlier : {"pg1/settings", "pg2/access-rules", "lb1/pooler"})
        EXPECT_TRUE(waitsFor(plan, "pg1/users", earlier)) << earlier;
    EXPECT_EQ(reductions(plan), 0U);
    EXPECT_EQ(plan.find("lb1/user-pools"), nullptr);
    expectConvergence();
}

TEST_F(Users, ARemovedUserIsDisabledBeforeItsRulesGo)
{
    users_.pop_back();
    const Plan plan = replan();
    for (const char *later : {"pg1/settings", "lb1/pooler", "pg2/user-sessions"})
        EXPECT_TRUE(waitsFor(plan, later, "pg1/users-remove")) << later;
    EXPECT_EQ(reductions(plan), 2U) << "its login and its access";
    expectConvergence();
    hosts_.facts["pg2"].postgres.found()->disabledSessions = QStringList{"bi", "somebody_else"};
    const Plan resumed = hosts_.plan();
    ASSERT_EQ(resumed.steps.size(), 1U);
    EXPECT_THAT(resumed.steps[0].changes[0].commands[0].argv().last().toStdString(),
                testing::HasSubstr(R"("names":["bi"])"));
}

TEST_F(Users, AChangedSettingReachesPooledSessions)
{
    users_[0].settings.insert("statement_timeout", "5s");
    EXPECT_TRUE(waitsFor(replan(), "lb1/user-pools", "pg2/user-sessions"));
    expectConvergence();
}

TEST_F(Users, ARotationChangesNoRuleAndReducesNothingUntilItIsFinished)
{
    for (const char *login : {"bi_alt", "bi"}) {
        ASSERT_TRUE(startRotation(users_[1]));
        EXPECT_EQ(currentLogin(users_[1]), login);
        Plan plan = replan();
        EXPECT_EQ(reductions(plan), 0U);
        for (const char *step : {"pg1/settings", "pg1/passwords", "pg1/user-sessions", "lb1/user-pools"})
            EXPECT_EQ(plan.find(step), nullptr) << step;
        expectConvergence();
        users_[1].rotating = false;
        plan = replan();
        EXPECT_EQ(reductions(plan), 1U);
        EXPECT_EQ(plan.find("lb1/user-pools"), nullptr);
        expectConvergence();
    }
}

TEST_F(Users, AnOwnerRotatesThroughASecondLoginAndBack)
{
    Project &project = hosts_.project;
    const ConnectionWish wish{project.postgres.databases.front()};
    for (const auto &[login, secret] : {std::pair{"app_alt", "user/app_alt"}, std::pair{"app", "database-owner/app"}}) {
        DatabaseUser owner = requireUser(project, "app").value();
        ASSERT_TRUE(startRotation(owner));
        storeRotation(project, owner);
        EXPECT_EQ(loginOf(project, wish) + ' ' + passwordSecretOf(project, wish), QString(login) + ' ' + secret);
        EXPECT_EQ(reductions(replan()), 0U);
        expectConvergence();
        owner.rotating = false;
        storeRotation(project, owner);
        EXPECT_EQ(reductions(replan()), 1U);
        expectConvergence();
    }
    EXPECT_EQ(findUser(project, "app"), nullptr);
}

TEST_F(Users, ARuleForOneLoginAppliesToBoth)
{
    Project &project = hosts_.project;
    project.postgres.version = 17;
    for (const char *rule : {"host app web 0.0.0.0/0 reject", "host app other,\"web_alt\" 0.0.0.0/0 reject",
                             "host app /^w.b$ 0.0.0.0/0 reject", "host sameuser all 0.0.0.0/0 reject"}) {
        project.postgres.hba = {rule};
        for (const QString &login : {QString("web"), QString("web_alt")}) {
            const HbaConnection connection{.user = login,
                                           .database = QString(rule).contains("sameuser") ? "web" : "app",
                                           .address = QHostAddress("10.20.1.1")};
            const auto rejects = [&](const QString &text) {
                const HbaLine line = parseHbaLine(text).value_or(HbaLine());
                return line.method == "reject"
                       && (matchRule(line, connection) == HbaMatch::Yes || (line.user == "/^w.b$" && login == "web"));
            };
            EXPECT_TRUE(std::ranges::any_of(hbaRules(project, hosts_.facts), rejects)) << rule;
            EXPECT_TRUE(QString(rule).contains("/^") || std::ranges::any_of(poolerAccess(project, {}).lines, rejects))
                << rule;
        }
    }
}

TEST_F(Users, AnExistingRoleMustBeAdoptedAndNoUserBecomesASuperuser)
{
    users_.push_back({.name = "legacy", .adopt = true});
    EXPECT_EQ(codesOf(replan()), QStringList{"role-conflict"});
    PostgresFacts &server = *hosts_.facts["pg1"].postgres.found();
    server.roles << "legacy";
    EXPECT_EQ(codesOf(replan()), QStringList());
    users_.back().adopt = false;
    EXPECT_EQ(codesOf(replan()), QStringList{"role-conflict"});
    users_.back() = {.name = "flyway", .access = {{"app", "owner"}}};
    server.rights.superusers << "app";
    EXPECT_EQ(codesOf(replan()), QStringList{"role-conflict"});
}

TEST_F(Users, ARoleThatWasRecreatedByHandIsNotHowdahs)
{
    PostgresFacts &server = *hosts_.facts["pg1"].postgres.found();
    server.roleIds["web"] = 2;
    EXPECT_EQ(codesOf(hosts_.plan()), QStringList{"role-conflict"});
    server.accessRecord = "something else";
    EXPECT_EQ(codesOf(hosts_.plan()), QStringList{"unusable-access-record"});
}

TEST_F(Users, TheBindPasswordIsOnlyInAFileThatEveryMemberHasFirst)
{
    const QString password = R"(MARKED "with", quotes)";
    users_.push_back({.name = "jane", .authentication = Authentication::Ldap});
    hosts_.project.postgres.ldap = {.servers = {"ldap.example.com"}, .baseDn = "dc=example", .bindDn = "cn=search"};
    replan();
    hosts_.inputs.secrets.insert("ldap/bind-password", Secret(password));
    const Plan plan = hosts_.plan();
    EXPECT_TRUE(waitsFor(plan, "pg1/settings", "pg2/ldap"));
    for (const Step &step : plan.steps) {
        for (const Change &change : step.changes) {
            for (const FileDiff &diff : change.diffs)
                EXPECT_FALSE(diff.after.contains("MARKED")) << diff.path.toStdString();
        }
    }
    expectConvergence();
    const auto options = [&] { return QString::fromUtf8(contentIn(hosts_.facts["pg2"], ldapOptionsFile("prod"))); };
    EXPECT_EQ(configuredBindPassword(options()), password);
    EXPECT_FALSE(QJsonDocument(hosts_.facts["pg1"].patroniConfig.value_or(QJsonObject())).toJson().contains("MARKED"));
    users_.pop_back();
    replan();
    expectConvergence();
    EXPECT_TRUE(options().contains("ldapserver") && configuredBindPassword(options()).isEmpty());
}

TEST_F(Users, NoAddressOfALoadBalancerIsAWayAroundTheNetworks)
{
    hosts_.facts["lb1"].addresses << "10.20.5.9";
    const QStringList rules = hbaRules(hosts_.project, hosts_.facts).filter("\"bi\"");
    const qsizetype closed = rules.indexOf(QRegularExpression("host .* 10.20.5.9/32 reject.*"));
    EXPECT_GE(closed, 0);
    EXPECT_LT(closed, rules.indexOf(QRegularExpression(".* 10.20.5.0/24 scram.*")));
}

} // namespace
} // namespace howdah::test::users_test
