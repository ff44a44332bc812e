#include "core/preflight/backup/store_probe.h"
#include "tests/support/fake_transport.h"
#include "tests/unit/preflight/preflight_fixture.h"

#include <gtest/gtest.h>

namespace howdah::test::store_probe_test {
namespace {

struct StoreWorld : World {
    explicit StoreWorld(RepositoryType type)
    {
        project.backup.second.type = type;
        project.backup.second.azure.account = "account";
        project.backup.second.azure.container = "backups";
        project.backup.second.sftp = {"vault.example.net", 22, "backup", {}};
        inputs.secrets["backup2/azure-key"] = inputs.secrets["backup2/sftp-key"] =
            Secret(QStringLiteral("VE9QU0VDUkVU"));
        facts["pg1"].installed.remove("pgbackrest");
    }

    PreflightItem probe()
    {
        FakeTransport transport(host);
        return probeRepository(project, repositoryOf(project, 2), ProbeDepth::Write, facts["pg1"], inputs, transport,
                               {})
            .at(0);
    }

    std::shared_ptr<FakeHost> host = std::make_shared<FakeHost>();
};

TEST(StoreProbe, AWrongAzureKeyNamesTheSecretOfThatRepository)
{
    StoreWorld world(RepositoryType::Azure);
    world.host->expect({.contains = "GET https://account.blob.core.windows.net:443/backups?comp=list",
                        .as = QString(),
                        .out = "HTTP/1.1 403 Forbidden\r\nx-ms-error-code: AuthenticationFailed\r\n\r\n"});
    const PreflightItem item = world.probe();
    EXPECT_EQ(item.verdict, Verdict::Problem);
    EXPECT_TRUE(item.hint.contains("backup2/azure-key")) << item.hint.toStdString();
}

TEST(StoreProbe, AHierarchicalNamespaceIsAProblem)
{
    StoreWorld world(RepositoryType::Azure);
    for (const char *request : {"comp=list", "PUT ", "DELETE ", "comp=properties"})
        world.host->expect(
            {.contains = request, .as = QString(), .out = "HTTP/1.1 200 OK\r\nx-ms-is-hns-enabled: true\r\n\r\n"});
    EXPECT_TRUE(world.probe().text.contains("hierarchical namespace"));
}

TEST(StoreProbe, ASasTokenIsNotPutIntoAUrl)
{
    StoreWorld world(RepositoryType::Azure);
    world.project.backup.second.azure.keyType = AzureKeyType::Sas;
    EXPECT_EQ(world.probe().verdict, Verdict::NotChecked); // the fake host fails the test at any command
}

TEST(StoreProbe, AHostWithoutPgbackrestVerifiesTheSftpHostKey)
{
    StoreWorld world(RepositoryType::Sftp);
    ExpectedCommand sftp;
    sftp.contains = "sftp backup@vault.example.net";
    sftp.answer = [](const Command &command) -> Result<CommandOutput> {
        EXPECT_FALSE(command.fullText().contains("VE9QU0VDUkVU"));
        return CommandOutput{255, {}, "Host key verification failed.\n"};
    };
    world.host->expect(sftp);
    const PreflightItem item = world.probe();
    EXPECT_EQ(item.verdict, Verdict::Problem);
    EXPECT_TRUE(item.hint.contains("backup.second.sftp.host_key")) << item.hint.toStdString();
}

} // namespace
} // namespace howdah::test::store_probe_test
