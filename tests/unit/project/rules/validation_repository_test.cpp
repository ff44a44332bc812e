#include "tests/unit/project/rules/validation_change.h"

namespace howdah::test::validation_repository_test {

namespace {

AzureSettings &secondAzure(P &p)
{
    p.backup.second.type = RepositoryType::Azure;
    p.backup.second.azure.account = q("account1");
    p.backup.second.azure.container = q("backups");
    return p.backup.second.azure;
}

SftpSettings &secondSftp(P &p)
{
    p.backup.second.type = RepositoryType::Sftp;
    p.backup.second.sftp = {
        q("vault.example.net"), 22, q("backup"),
        q("vault ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGZha2VmYWtlZmFrZWZha2VmYWtlZmFrZWZha2VmYWtl\n")};
    return p.backup.second.sftp;
}

RepositorySettings &secondAsFirst(P &p)
{
    return p.backup.second = static_cast<const RepositorySettings &>(p.backup);
}

INSTANTIATE_TEST_SUITE_P(
    Repositories, Validation,
    testing::ValuesIn(std::vector<Change>{
        {"Azure", [](P &p) { secondAzure(p); }, "", ""},
        {"AzureAccount", [](P &p) { secondAzure(p).account = q("a\nrepo1-path=/"); }, "azure-account",
         "backup.second.azure.account"},
        {"AzureContainer", [](P &p) { secondAzure(p).container.clear(); }, "azure-container",
         "backup.second.azure.container"},
        {"AzureEndpoint", [](P &p) { secondAzure(p).endpoint = q("https://blob.example.net"); }, "azure-endpoint",
         "backup.second.azure.endpoint"},
        {"Sftp", [](P &p) { secondSftp(p); }, "", ""},
        {"SftpHost", [](P &p) { secondSftp(p).host = q("-oProxyCommand=x"); }, "sftp-host", "backup.second.sftp.host"},
        {"SftpUser", [](P &p) { secondSftp(p).user = q("a b"); }, "sftp-user", "backup.second.sftp.user"},
        {"SftpPort", [](P &p) { secondSftp(p).port = 0; }, "port-range", "backup.second.sftp.port"},
        {"SftpFingerprint", [](P &p) { secondSftp(p).hostKey = q("SHA256:abcdef"); }, "sftp-host-key",
         "backup.second.sftp.host_key"},
        {"SamePlace", [](P &p) { secondAsFirst(p); }, "second-repository", "backup.second.path"},
        {"Nested", [](P &p) { secondAsFirst(p).path += q("/backup/x"); }, "second-repository", "backup.second.path"},
        {"OtherPath", [](P &p) { secondAsFirst(p).path += q("2"); }, "", ""},
        {"SecondRetention",
         [](P &p) {
             secondAzure(p);
             p.backup.second.retainDays = 0;
         },
         "retention", "backup.second.retain_days"},
        {"StartFromMissing", [](P &p) { p.backup.startFromRepository = 2; }, "start-from-repository",
         "backup.start_from_repository"},
    }),
    nameOf);

} // namespace

} // namespace howdah::test::validation_repository_test
