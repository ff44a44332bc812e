// Secrets that were changed: what a deployment does about them, in which order, and what it leaves alone.

#include "tests/unit/plan/plan_text.h"
#include "tests/unit/plan/scenarios.h"

#include "core/plan/rotation.h"
#include "core/project/required_secrets.h"

#include <gmock/gmock.h>

namespace howdah::test::rotation_test {
namespace {

using test::converged;
using test::fullProject;
using test::Simulation;
using testing::HasSubstr;

const QString owner = secret_name::databaseOwner("app_owner");

Secret text(const char *value)
{
    return Secret(QByteArray(value));
}

void change(Simulation &simulation, const QString &name, const char *value = "of-today")
{
    ASSERT_TRUE(simulation.inputs.secrets.contains(name)) << name.toStdString();
    simulation.inputs.secrets.insert(name, text(value));
}

void changeAll(Simulation &simulation)
{
    for (const RequiredSecret &secret : requiredSecrets(simulation.project)) {
        if (secret.name != "backup/cipher-pass") // a repository keeps its passphrase
            change(simulation, secret.name, ("new " + secret.name.toUtf8()).constData());
    }
}

TEST(Rotation, ChangesEverySecretInOneRunAndTheRolesFirst)
{
    Simulation simulation = converged(fullProject());
    changeAll(simulation);
    const Plan plan = simulation.plan();
    ASSERT_TRUE(plan.blocked.empty()) << describe(plan.blocked.front()).toStdString();
    ASSERT_NE(plan.find("pg1/passwords"), nullptr) << test::textOf(plan).toStdString();
    EXPECT_EQ(plan.find("pg1/passwords")->changes.size(), 4U) << "postgres, replicator, rewinder and app_owner";
    for (const char *member : {"pg1/patroni", "pg2/patroni", "pg3/patroni"})
        EXPECT_TRUE(plan.find(member)->needs.contains("pg1/passwords")) << member;
    EXPECT_NE(plan.find("lb1/haproxy"), nullptr) << "the statistics page";
    EXPECT_TRUE(plan.losses().empty());
    const QString shown = test::textOf(plan, test::NewFiles::Whole);
    EXPECT_FALSE(shown.contains("new postgres/") || shown.contains("SCRAM-SHA-256")) << shown.toStdString();
    simulation.run();
    EXPECT_TRUE(simulation.plan().isEmpty()) << test::textOf(simulation.plan()).toStdString();
}

TEST(Rotation, GoesOnWhereverItWasCut)
{
    Simulation simulation = converged(fullProject());
    changeAll(simulation);
    simulation.run([](const Step &step) { return step.id == "pg1/passwords"; });
    EXPECT_EQ(simulation.plan().find("pg1/passwords"), nullptr) << "the roles have them";
    simulation.run([](const Step &step) { return step.id == "pg2/patroni"; });
    const Plan plan = simulation.plan();
    EXPECT_EQ(plan.find("pg2/patroni"), nullptr);
    EXPECT_NE(plan.find("pg3/patroni"), nullptr);
    simulation.run();
    EXPECT_TRUE(simulation.plan().isEmpty());
}

TEST(Rotation, LeavesAnOwnerThePasswordThatTheyHaveSet)
{
    Simulation simulation = converged(fullProject());
    PostgresFacts &server = *simulation.facts["pg1"].postgres.found();
    server.passwords["app_owner"] = test::storedPassword(text("set by the owner"), "salt of psql");
    EXPECT_TRUE(simulation.plan().isEmpty()) << test::textOf(simulation.plan()).toStdString();

    replaceSecret(simulation.inputs.secrets, owner, text("of the DBA"));
    EXPECT_NE(simulation.plan().find("pg1/passwords"), nullptr) << "it was asked for";
    simulation.run();
    EXPECT_TRUE(simulation.plan().isEmpty());
    EXPECT_TRUE(forgetReplacedSecrets(simulation.inputs.secrets, simulation.inputs.secrets));
    EXPECT_TRUE(simulation.plan().isEmpty());
}

TEST(Rotation, MarksAPasswordOfAnEarlierReleaseAsItsOwn)
{
    Simulation simulation = converged(fullProject());
    for (HostFacts &host : simulation.facts) {
        if (host.postgres.found() != nullptr)
            host.postgres.found()->passwords["app_owner"] =
                test::storedPassword(simulation.inputs.secrets.value(owner), "salt of psql");
    }
    const Plan plan = simulation.plan();
    ASSERT_EQ(plan.steps.size(), 1U);
    EXPECT_THAT(plan.steps.front().changes.front().summary.toStdString(), HasSubstr("the password does not change"));
    simulation.run();
    EXPECT_TRUE(simulation.plan().isEmpty());
    change(simulation, owner);
    EXPECT_NE(simulation.plan().find("pg1/passwords"), nullptr);
}

TEST(Rotation, GivesARoleWithoutAPasswordItsOwn)
{
    Simulation simulation = converged(fullProject());
    for (HostFacts &host : simulation.facts) {
        if (host.postgres.found() != nullptr)
            host.postgres.found()->passwords.clear();
    }
    EXPECT_EQ(simulation.plan().find("pg1/passwords")->changes.size(), 4U) << "a run was cut after CREATE ROLE";
}

TEST(Rotation, RefusesWhatPatroniCannotSet)
{
    for (const bool exists : {false, true}) {
        Simulation simulation = exists ? converged(fullProject()) : Simulation(fullProject());
        change(simulation, owner, "geh\u00fctet");
        EXPECT_TRUE(simulation.plan().blocked.empty()) << "PostgreSQL takes it";
        change(simulation, secret_name::rewind, "geh\u00fctet");
        const Plan plan = simulation.plan();
        ASSERT_EQ(plan.blocked.size(), 1U);
        EXPECT_THAT(plan.blocked.front().what.toStdString(), HasSubstr("the password of role rewinder"));
        EXPECT_THAT(plan.blocked.front().hint.toStdString(), HasSubstr("postgres/rewind"));
    }
}

TEST(Rotation, StartsAPatroniAgainThatIsLockedOut)
{
    Simulation simulation = converged(fullProject());
    changeAll(simulation);
    EXPECT_TRUE(simulation.plan().find("pg2/patroni")->restarts().isEmpty());
    simulation.facts["pg2"].patroni = QJsonObject{{"state", "unknown"}, {"role", "replica"}};
    EXPECT_EQ(simulation.plan().find("pg2/patroni")->restarts().size(), 1);
    EXPECT_TRUE(simulation.plan().find("pg3/patroni")->restarts().isEmpty());
}

TEST(Rotation, KnowsWhatCanBeRotated)
{
    const Project project = fullProject();
    EXPECT_EQ(secretsToRotate(project, {})->size(), 4);
    EXPECT_FALSE(secretsToRotate(project, {})->contains(owner)) << "an application has it";
    EXPECT_EQ(*secretsToRotate(project, {owner}), QStringList{owner});
    const Result<QStringList> mistyped = secretsToRotate(project, {"postgres/superusr"});
    ASSERT_FALSE(mistyped);
    EXPECT_THAT(mistyped.error().hint.toStdString(), HasSubstr("postgres/superuser"));
    EXPECT_FALSE(secretsToRotate(project, {secret_name::repositoryCipher}));
}

TEST(Rotation, KeepsTheOldSecretUntilTheNewOneIsInForce)
{
    Secrets secrets{{"a", text("one")}, {"b", text("two")}};
    replaceSecret(secrets, "a", text("new"));
    replaceSecret(secrets, "a", text("newer"));
    EXPECT_EQ(secrets.value("a"), text("new")) << "a run that was cut is finished first";
    EXPECT_EQ(secrets.value(secret_name::replaced("a")), text("one"));
    EXPECT_TRUE(forgetReplacedSecrets(secrets, secrets));
    EXPECT_FALSE(forgetReplacedSecrets(secrets, secrets));
    EXPECT_EQ(secrets.size(), 2);
}

} // namespace
} // namespace howdah::test::rotation_test
