// Secrets files of earlier releases open with all their content.

#include "core/secrets/chosen_secret_store.h"
#include "core/secrets/file_secret_store.h"
#include "core/secrets/memory_secret_store.h"
#include "tests/support/promised_fields.h"

#include <gtest/gtest.h>

namespace howdah::test::promises_test {
namespace {

/// The content of the stored samples.
Secrets storedSecrets()
{
    return {{"postgres/superuser", Secret(QByteArray("fake-password"))},
            {"database-owner/app", Secret(QByteArray("fake \"päss\\word\""))},
            {"replaced/postgres/superuser", Secret(QByteArray("fake-old-password"))},
            {"tls/ca-key", Secret(QByteArray("fake key, line 1\nfake key, line 2\n"))}};
}

void expectStoredSecrets(const Result<Secrets> &secrets)
{
    ASSERT_TRUE(secrets) << describe(secrets.error()).toStdString();
    EXPECT_TRUE(*secrets == storedSecrets());
}

TEST(Promises, StoredSecretsOpen)
{
    for (const char *release : {"9ff8885", "a35936f"}) {
        SCOPED_TRACE(release);
        const StoredFiles files(release);
        expectStoredSecrets(FileSecretStore(files.path("secrets.json")).load(StoredFiles::projectId));

        ChosenSecretStore store(sealedSecretsFolder(), std::make_shared<MemorySecretStore>(), [] { return false; });
        // Its marker file says that the secrets of this project are in the keychain, so it must not get an empty set.
        EXPECT_FALSE(store.load("5d1c0e1f-7b0a-4c52-9a8e-0c8f4e2b7a31"));
        EXPECT_FALSE(store.load(StoredFiles::projectId));
        EXPECT_EQ(store.needs(), StoreNeed::Passphrase);
        store.setPassphrase(Secret(QByteArray("fake-passphrase")));
        expectStoredSecrets(store.load(StoredFiles::projectId));
    }
}

} // namespace
} // namespace howdah::test::promises_test
