// Which line of Patroni's journal explains why PostgreSQL is down.

#include "tests/support/local_script.h"
#include "tests/support/source_path.h"

#include <gtest/gtest.h>

namespace howdah::test::startup_failure_test {
namespace {

constexpr auto ready = "[10] LOG:  database system is ready to accept read-only connections\n";
constexpr auto clientError = "[77] app@app FATAL:  connection to client lost\n";
constexpr auto redoFailure = "[11] FATAL:  directory \"/data1/ts\" does not exist\n"
                             "[78] app@app FATAL:  connection to client lost\n"
                             "[10] LOG:  startup process (PID 11) exited with exit code 1\n"
                             "[10] LOG:  database system is shut down\n"
                             "patroni.exceptions.PostgresConnectionException: connection problems\n";

std::string reported(const QByteArray &journal, bool patroniListens = true, const QByteArray &earlierBoot = {})
{
    const QString script = QStringLiteral(R"(. "$1"
earlier=$2
bounded() {
    lines=$(echo "$*" | sed -n 's/.* -n \([0-9]*\).*/\1/p')
    { case " $* " in *' -b '*) ;; *) printf %s "$earlier" ;; esac; cat; } | tail -n "${lines:-+1}" |
        case " $* " in *' -r '*) tac ;; *) cat ;; esac
}
last_words "$3" 'patroni*' etcd.service patroni_demo.service
)");
    const ScriptRun run = runHere(Command::script(script, {sourcePath(QStringLiteral("/core/facts/live/last_words.sh")),
                                                           QString::fromUtf8(earlierBoot),
                                                           patroniListens ? "postgres_failure" : "patroni_failure"}),
                                  journal);
    EXPECT_EQ(run.err, "");
    return run.out.split('\0').value(1).toStdString();
}

TEST(StartupFailure, TheErrorOfTheStartupProcessIsTheCause)
{
    const std::string cause = "[11] FATAL:  directory \"/data1/ts\" does not exist";
    EXPECT_EQ(reported(QByteArray(ready) + redoFailure), cause);
    EXPECT_EQ(reported(QByteArray(redoFailure) + "[20] LOG:  starting PostgreSQL 17.2\n"
                       + "[21] FATAL:  the database system is starting up\n"),
              cause);
    EXPECT_EQ(reported(QByteArray(redoFailure) + ready), "") << "it has started since";
    EXPECT_EQ(reported({}, true, redoFailure), "") << "before the last boot";
}

TEST(StartupFailure, AnErrorInReplayStandsUntilTheReplicaStaysUp)
{
    const QByteArray restarted = QByteArray(ready) + redoFailure + ready;
    const QByteArray healthy = "INFO: no action. I am (pg2), a secondary, and following a leader (pg1)\n";
    EXPECT_NE(reported(restarted), "");
    EXPECT_NE(reported(restarted + healthy), "");
    EXPECT_EQ(reported(restarted + healthy + healthy), "");
}

TEST(StartupFailure, TheCauseOutlastsTheErrorsOfHealthChecksAndClients)
{
    const QByteArray healthCheck = "INFO: establishing a new patroni heartbeat connection to postgres\n"
                                   "ERROR: get_postgresql_status\n"
                                   "Traceback (most recent call last):\n"
                                   "  File \"/usr/lib/python3/dist-packages/patroni/api.py\", line 1443, in query\n"
                                   "psycopg2.OperationalError: connection to server failed\n";
    const QByteArray client = "[21] app@app FATAL:  the database system is starting up\n";
    EXPECT_NE(reported(redoFailure + healthCheck.repeated(3000)), "");
    EXPECT_NE(reported(redoFailure + client.repeated(3000)), "");
}

TEST(StartupFailure, AReplicaThatIsStillStartingHasNotRecovered)
{
    const QByteArray noAction = "INFO: no action. I am (pg2), a secondary, and following a leader (pg1)\n";
    const QByteArray starting = "INFO: Still starting up as a standby.\nINFO: Lock owner: pg1; I am pg2\n" + noAction;
    EXPECT_NE(reported(redoFailure + starting.repeated(3)), "");
    EXPECT_EQ(reported(redoFailure + starting + noAction), "");
    EXPECT_NE(reported(noAction + redoFailure + ready), "") << "the first start is older than the lines that are read";
}

TEST(StartupFailure, ClientErrorsDoNotExplainACleanStop)
{
    EXPECT_EQ(reported(QByteArray(ready) + clientError + "ssl.SSLError: unexpected eof\n"
                           + "Stopping patroni_demo.service - Patroni...\n"
                           + "[10] LOG:  received fast shutdown request\n" + clientError
                           + "[10] LOG:  database system is shut down\n",
                       false),
              "");
}

TEST(StartupFailure, ThePostmasterOrPatroniMayFailItself)
{
    const QByteArray invalid = "[10] FATAL:  data directory \"/data1/d\" has invalid permissions";
    EXPECT_EQ(reported(invalid + "\nERROR: postmaster is not running\n"), invalid.toStdString());
    const QByteArray killed = "[10] LOG:  server process (PID 80) was terminated by signal 9: Killed";
    EXPECT_EQ(reported(QByteArray(ready) + clientError + killed + '\n'), killed.toStdString());
    const QByteArray denied = "PermissionError: [Errno 13] Permission denied: '/data1/d'";
    EXPECT_EQ(reported(denied + '\n'), denied.toStdString());
    const QByteArray python = "ssl.SSLError: unexpected eof";
    EXPECT_EQ(reported(python + '\n', false), python.toStdString());
    EXPECT_EQ(reported(python + '\n', true), "") << "Patroni has survived it";
}

} // namespace
} // namespace howdah::test::startup_failure_test
