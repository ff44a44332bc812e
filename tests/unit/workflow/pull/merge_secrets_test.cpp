#include "core/workflow/pull/merge_secrets.h"

#include "core/plan/rotation.h"
#include "core/project/required_secrets.h"
#include "core/project/tls_names.h"
#include "core/secrets/file_secret_store.h"
#include "core/secrets/unknown_secrets.h"
#include "core/workflow/deploy/secret_changes.h"
#include "tests/unit/plan/recorded_cluster.h"

#include <gtest/gtest.h>

#include <QTemporaryDir>

namespace howdah::test::merge_secrets_test {
namespace {

const QString appPassword = "database-owner/app_owner";

Secrets generatedSecrets()
{
    Secrets secrets{{secret_name::s3Key, Secret(QByteArray("key"))},
                    {secret_name::s3KeySecret, Secret(QByteArray("secret"))}};
    Project project = fullProject();
    project.backup.encrypt = true;
    EXPECT_TRUE(generateMissingSecrets(project, secrets));
    return secrets;
}

class MergeSecrets : public testing::Test {
protected:
    static Simulation deployed()
    {
        Project project = fullProject();
        project.backup.encrypt = true;
        Simulation cluster(project);
        cluster.inputs.secrets = generatedSecrets();
        cluster.run();
        recordAs(cluster, "alice");
        return cluster;
    }

    [[nodiscard]] Pulled pulled() const
    {
        return {{cluster_.project, {}}, recordIn(cluster_.facts, cluster_.project.cluster).record, cluster_.facts};
    }

    /// Expects that the result deploys nothing.
    [[nodiscard]] MergedSecrets merge(const Secrets &stored) const
    {
        const Result<MergedSecrets> merged = mergeSecrets(pulled(), stored);
        EXPECT_TRUE(merged) << merged.error().what.toStdString();
        Simulation bob = cluster_;
        const QTemporaryDir folder;
        FileSecretStore file(folder.filePath("secrets"));
        EXPECT_TRUE(file.store({}, merged.value_or(MergedSecrets()).secrets));
        const Result<Secrets> loaded = file.load({});
        EXPECT_TRUE(loaded) << loaded.error().what.toStdString();
        bob.inputs.secrets = loaded.value_or(Secrets());
        EXPECT_TRUE(generateMissingSecrets(bob.project, bob.inputs.secrets));
        const Plan left = bob.plan();
        EXPECT_TRUE(left.blocked.empty()) << describe(left.blocked.front()).toStdString();
        EXPECT_TRUE(left.steps.empty()) << left.steps.front().id.toStdString();
        return merged.value_or(MergedSecrets());
    }

    void rotate(const QString &name)
    {
        replaceSecret(cluster_.inputs.secrets, name, Secret(QByteArray("rotated")));
        cluster_.run();
        cluster_.inputs.secrets.remove(secret_name::replaced(name));
        recordAs(cluster_, "alice");
    }

    Simulation cluster_ = deployed();
    const Secrets original_ = cluster_.inputs.secrets;
};

TEST_F(MergeSecrets, CurrentSecretsStayAsTheyAre)
{
    const MergedSecrets merged = merge(original_);
    EXPECT_TRUE(merged.secrets == original_);
    EXPECT_EQ(merged.notes, QStringList());
}

TEST_F(MergeSecrets, AnEmptyStoreGetsAllButTheOwnersPasswordsAndTheCaKey)
{
    const MergedSecrets merged = merge({});
    EXPECT_EQ(merged.secrets.value(secret_name::repositoryCipher), original_.value(secret_name::repositoryCipher));
    EXPECT_TRUE(isUnknown(merged.secrets, appPassword));
    EXPECT_TRUE(merged.notes.join(' ').contains("renew"));
}

TEST_F(MergeSecrets, RotatedPasswordsAreReadOrMarkedAsUnknown)
{
    rotate(secret_name::replication);
    rotate(appPassword);
    const MergedSecrets merged = merge(original_);
    EXPECT_EQ(merged.taken, QStringList{secret_name::replication});
    EXPECT_TRUE(isUnknown(merged.secrets, appPassword));
    EXPECT_EQ(merged.secrets.value(secret_name::authorityKey), original_.value(secret_name::authorityKey));
}

TEST_F(MergeSecrets, SecretsThatWereGeneratedByAccidentAreReplacedButKept)
{
    const Secrets accident = generatedSecrets();
    const MergedSecrets merged = merge(accident);
    for (const char *name : {secret_name::repositoryCipher, secret_name::authorityKey})
        EXPECT_EQ(merged.secrets.value(secret_name::superseded(name)), accident.value(name)) << name;
    EXPECT_FALSE(merged.secrets.contains(secret_name::authorityKey));
}

TEST_F(MergeSecrets, ARecordCannotClaimTheSecretsOfAnotherCluster)
{
    EXPECT_FALSE(requireSameCluster(pulled(), generatedSecrets(), "keychain"));
    EXPECT_TRUE(requireSameCluster(pulled(), {}, "keychain"));
    EXPECT_TRUE(requireSameCluster(pulled(), original_, "keychain"));
}

} // namespace
} // namespace howdah::test::merge_secrets_test
