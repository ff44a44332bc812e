#include "core/history/support/support_masks.h"

#include <gtest/gtest.h>

namespace howdah::test::support_masks_test {
namespace {

TEST(SupportMasks, HideSecretsThatHowdahDoesNotKnow)
{
    for (const char *text : {
             "    password: FAKE1234\n",
             "    password: |\n      FAKE1234\n    username: x",
             "  auth: patroni:FAKE1234",
             "    app.jwt_secret: FAKE1234",
             "app.jwt_secret = 'FAKE1234'",
             R"(      "ssl_passphrase_command": "echo FAKE1234",)",
             "primary_conninfo = 'host=a password=FAKE1234'",
             "repo1-s3-key=FAKE1234\nrepo2-cipher-pass=FAKE1234\nrepo1-s3-token=FAKE1234",
             "    stats auth admin:FAKE1234",
             "    user admin insecure-password FAKE1234",
             "        auth_pass FAKE1234",
             "host all all 10.0.0.0/8 ldap ldapbindpasswd=\"FAKE1234\"",
             "host all all 10.0.0.0/8 radius radiussecrets=FAKE1234",
             "ETCD_INITIAL_CLUSTER_TOKEN=FAKE1234",
             "patroni[8]: LOG:  parameter \"app.jwt_secret\" changed to \"FAKE1234\"",
             "patroni[8]: INFO: Changed app.jwt_secret from 'FAKE1234' to 'FAKE5678'",
         })
        EXPECT_FALSE(withoutSecrets(text, {}).contains("FAKE")) << text;
}

TEST(SupportMasks, KeepOrdinarySettings)
{
    const QString text = "scope: prod\nrestapi:\n  authentication:\n    username: patroni\nwork_mem = '4MB'\n"
                         "ssl_key_file = '/etc/server.key'\nLOG:  parameter \"work_mem\" changed to \"8MB\"";
    EXPECT_EQ(withoutSecrets(text, {}), text);
}

QStringList logOf(const QStringList &messages)
{
    QStringList lines;
    for (const QString &message : messages)
        lines << "2030-05-01T09:59:00.000Z patroni[812]: " + message;
    return lines;
}

TEST(SupportMasks, CutTheTextOfClients)
{
    const QStringList kept = withoutStatements(logOf({
        "app@app ERROR:  duplicate key value violates unique constraint \"users_pkey\"",
        "app@app DETAIL:  Key (mail)=(PRIVATE) already exists.",
        "app@app STATEMENT:  insert into users",
        "\tvalues ('PRIVATE'), ('LOG:  PRIVATE')",
        "  PRIVATE, if the journal has stripped the tab",
        "app@app LOG:  duration: 1200.1 ms  statement: select 'PRIVATE'",
        "app@app LOG:  duration: 1200.1 ms  execute S_1: table PRIVATE",
        "app@app DETAIL:  parameters: $1 = 'PRIVATE'",
        "app@app LOG:  duration: 9.0 ms  plan:",
        "\tQuery Text: select 'PRIVATE'",
        "app@app ERROR:  syntax error at or near \"PRIVATE\" at character 1",
        "app@app ERROR:  invalid input syntax for type integer: \"PRIVATE\"",
        "app@app CONTEXT:  SQL statement \"select PRIVATE\"",
        "app@app ANWEISUNG:  table PRIVATE",
        "app@app LOG:  Anweisung: select 'PRIVATE'",
        "LOG:  server process (PID 7) was terminated by signal 9: Killed",
        "DETAIL:  Failed process was running: table PRIVATE",
    }));
    EXPECT_EQ(kept.filter("PRIVATE"), QStringList());
    EXPECT_EQ(kept.filter("users_pkey").size(), 1);
    EXPECT_EQ(kept.filter("signal 9: Killed").size(), 1);
}

TEST(SupportMasks, KeepTheEventsOfTheServer)
{
    const QStringList lines = logOf(
        {"INFO: promoted self to leader by acquiring session lock", "LOG:  replication terminated by primary server",
         "DETAIL:  End of WAL reached on timeline 1 at 0/5000000.",
         "FATAL:  could not connect to the primary server: Connection refused", "Traceback (most recent call last):"});
    EXPECT_EQ(withoutStatements(lines), lines);
}

} // namespace
} // namespace howdah::test::support_masks_test
