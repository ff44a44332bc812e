#include "core/project/secret_parameters.h"

#include "core/import/import.h"
#include "core/project/validation.h"

#include <gtest/gtest.h>

namespace howdah::test::secret_parameters_test {
namespace {

const QMap<QString, QString> secret{{"app.settings.jwt_secret", "FAKEa1"},
                                    {"anon.salt", "FAKEb2"},
                                    {"app.encryption_key", "FAKEc3"},
                                    {"app.api_key", "FAKEd4"},
                                    {"citus.node_conninfo", "sslmode=require password=FAKEe5"},
                                    {"pgrst.db_uri", "postgres://api:FAKEf6@pg1.example.invalid/app"},
                                    {"app.hmac", "FAKEg7"},
                                    {"archive_cleanup_command", "curl -u me:FAKEh8 https://x.example.invalid"},
                                    {"ssl_passphrase_command", "echo FAKEi9"},
                                    {"app.smtp_pass", "FAKEj0"},
                                    {"app.hook", "https://x.example.invalid/?token=FAKEk1"},
                                    {"app.headers", "Authorization: Bearer FAKEl2345678"}};
const QMap<QString, QString> ordinary{{"password_encryption", "scram-sha-256"},
                                      {"krb_server_keyfile", "/etc/postgres.keytab"},
                                      {"log_line_prefix", "%m user=%u token=%x "},
                                      {"passwordcheck.min_password_length", "12"},
                                      {"credcheck.password_reuse_history", "2"},
                                      {"pgsodium.getkey_script", "/usr/local/bin/getkey"},
                                      {"ssl_passphrase_command_supports_reload", "on"},
                                      {"app.url", "https://x.example.invalid:8443/a@b"},
                                      {"app.bypass_cache", "always"}};

} // namespace

TEST(SecretParameters, AnImportLeavesThemOutAndNamesThem)
{
    QString text =
        "scope: prod\nname: pg1\nrestapi: {listen: '0.0.0.0:8008', connect_address: 'pg1.example.invalid:8008'}\n"
        "etcd3: {hosts: 'pg1.example.invalid:2379'}\npostgresql:\n  connect_address: pg1.example.invalid:5432\n  "
        "parameters:\n";
    for (const auto &parameters : {secret, ordinary}) {
        for (const auto &[name, value] : parameters.asKeyValueRange())
            text += QString("    %1: '%2'\n").arg(name, value);
    }
    const Result<ImportedProject> imported = importTexts({{"patroni.yml", text.toUtf8()}});
    ASSERT_TRUE(imported) << imported.error().what.toStdString();
    EXPECT_EQ(imported->project.postgres.parameters, ordinary);
    const QString notes = imported->notes.join('\n');
    EXPECT_FALSE(notes.contains("FAKE")) << notes.toStdString();
    for (const QString &name : secret.keys())
        EXPECT_TRUE(notes.contains(name)) << name.toStdString();
    EXPECT_FALSE(looksSecret("ssl_key_file", "/etc/ssl/private/server.key"));
}

TEST(SecretParameters, ATypedOneIsOnlyAWarningThatDoesNotQuoteIt)
{
    Project project;
    project.postgres.parameters = {{"app.api_key", "FAKEd4"}, {"work_mem", "8MB"}};
    std::vector<Finding> findings = validate(project);
    std::erase_if(findings, [](const Finding &finding) { return !finding.field.startsWith("postgres.parameters"); });
    ASSERT_EQ(findings.size(), 1);
    EXPECT_EQ(findings.front().rule, "parameter-secret");
    EXPECT_EQ(findings.front().severity, Severity::Warning);
    EXPECT_FALSE(findings.front().text.contains("FAKE"));
}

} // namespace howdah::test::secret_parameters_test
