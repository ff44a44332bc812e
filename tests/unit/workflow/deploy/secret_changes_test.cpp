#include "core/workflow/deploy/secret_changes.h"

#include "core/plan/rotation.h"
#include "core/secrets/memory_secret_store.h"
#include "tests/unit/plan/scenarios.h"

#include <gmock/gmock.h>

namespace howdah::test::secret_changes_test {
namespace {

using testing::HasSubstr;

const QString rewind = secret_name::rewind;
const QString oldRewind = secret_name::replaced(rewind);

/// A deployed cluster, with real certificates.
class SecretRotation : public testing::Test {
protected:
    SecretRotation()
    {
        simulation_.inputs.secrets.clear();
        EXPECT_EQ(generateMissingSecrets(simulation_.project, simulation_.inputs.secrets).value_or(false), true);
        EXPECT_TRUE(store_.store(simulation_.project.id, simulation_.inputs.secrets));
        simulation_.run();
    }

    [[nodiscard]] Secrets stored() { return store_.load(simulation_.project.id).value(); }

    Result<QString> apply(const SecretChanges &changes)
    {
        snapshot_ = {simulation_.project, simulation_.inputs, simulation_.facts, {}, QDateTime::currentDateTimeUtc()};
        snapshot_.inputs.secrets = stored();
        const ClusterSession session(
            simulation_.project,
            {.connect = {}, .notify = [this](const QString &, const QString &text) { notes_ << text; }});
        return applySecretChanges(changes, snapshot_, session);
    }

    /// As a deployment that is interrupted before its first step.
    std::string start(const SecretChanges &changes)
    {
        const Result<QString> next = apply(changes);
        if (!next)
            return describe(next.error()).toStdString();
        EXPECT_TRUE(storeSecretChanges(changes, snapshot_, store_));
        return next->toStdString();
    }

    void deploy()
    {
        simulation_.inputs.secrets = stored();
        simulation_.run();
    }

    Simulation simulation_{plainProject()};
    MemorySecretStore store_;
    Snapshot snapshot_;
    QStringList notes_;
};

TEST_F(SecretRotation, KeepsTheOldPasswordUntilTheDeploymentHasSucceeded)
{
    const Secrets before = stored();
    ASSERT_TRUE(apply({{rewind}}));
    EXPECT_TRUE(stored() == before) << "planning stores nothing";

    ASSERT_TRUE(storeSecretChanges({{rewind}}, snapshot_, store_));
    EXPECT_FALSE(stored().value(rewind) == before.value(rewind));
    EXPECT_TRUE(stored().value(oldRewind) == before.value(rewind));

    ASSERT_TRUE(finishRotation(snapshot_, store_));
    Secrets expected = before;
    expected.insert(rewind, snapshot_.inputs.secrets.value(rewind));
    EXPECT_TRUE(stored() == expected);
}

TEST_F(SecretRotation, LeavesSecretsThatWereStoredDuringTheReview)
{
    ASSERT_TRUE(apply({{rewind}}));
    Secrets meanwhile = stored();
    meanwhile.insert(secret_name::superuser, Secret(QByteArray("typed meanwhile")));
    ASSERT_TRUE(store_.store(simulation_.project.id, meanwhile));
    ASSERT_TRUE(storeSecretChanges({{rewind}}, snapshot_, store_));
    EXPECT_TRUE(stored().value(secret_name::superuser) == meanwhile.value(secret_name::superuser));
}

TEST_F(SecretRotation, CompletesAnInterruptedRotationWithItsStoredValues)
{
    EXPECT_EQ(start({{rewind}}), "");
    const Secrets interrupted = stored();
    EXPECT_EQ(start({{rewind}}), "");
    EXPECT_TRUE(stored() == interrupted);
    EXPECT_THAT(notes_.join('\n').toStdString(), HasSubstr("interrupted rotation of postgres/rewind"));
}

TEST_F(SecretRotation, RotatesAgainIfTheHostsAlreadyHaveTheInterruptedOne)
{
    EXPECT_EQ(start({{rewind}}), "");
    deploy();
    const Secret inEffect = stored().value(rewind);
    EXPECT_EQ(start({{rewind}}), "");
    EXPECT_FALSE(stored().value(rewind) == inEffect);
    EXPECT_TRUE(stored().value(oldRewind) == inEffect);
}

TEST_F(SecretRotation, AsksForATypedPassword)
{
    const Secret typed(QByteArray("typed by the user"));
    EXPECT_THAT(start({{rewind}, true, [](const RequiredSecret &) { return fail(ErrorKind::Usage, "no terminal"); }}),
                HasSubstr("no terminal"));
    EXPECT_EQ(start({{rewind}, true, [&](const RequiredSecret &) { return typed; }}), "");
    EXPECT_TRUE(stored().value(rewind) == typed);
}

TEST_F(SecretRotation, RenewsOnlyTheCertificatesOfTheNamedHost)
{
    EXPECT_THAT(start({.renewCertificates = QStringList{"pg9"}}), HasSubstr("\"pg9\" is not a host"));
    const Secrets before = stored();
    EXPECT_EQ(start({.renewCertificates = QStringList{"pg2"}}), "");
    QStringList changed = before.keys();
    changed.removeIf([&, after = stored()](const QString &name) { return after.value(name) == before.value(name); });
    EXPECT_FALSE(changed.filter("pg2").isEmpty());
    EXPECT_EQ(changed.filter("pg1").size() + changed.filter("pg3").size(), 0) << changed.join(' ').toStdString();
}

TEST_F(SecretRotation, ReplacesTheCaInThreeDeploymentsAndSkipsNone)
{
    const QStringList names = stored().keys();
    for (const char *next : {"Step 1 of 3", "Step 2 of 3", "Step 3 of 3"}) {
        EXPECT_THAT(start({.rotateAuthority = true}), HasSubstr(next));
        EXPECT_THAT(start({.rotateAuthority = true}), HasSubstr("while the hosts differ from the project"));
        deploy();
    }
    EXPECT_EQ(stored().keys().join(' ').toStdString(), names.join(' ').toStdString()) << "the old CA's key is gone";
}

} // namespace
} // namespace howdah::test::secret_changes_test
