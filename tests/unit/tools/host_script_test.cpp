#include "core/tools/host_script.h"

#include "tests/support/local_script.h"

#include <gtest/gtest.h>

#include <QDir>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QTemporaryDir>

namespace howdah::test::host_script_test {
namespace {

TEST(HostScript, includes_a_file_once_and_before_its_first_use)
{
    const QString script = hostScript("apt_install_offline.sh");
    EXPECT_EQ(script.count("patiently() {"), 1);
    EXPECT_LT(script.indexOf("\nsources=\n"), script.indexOf("\nsources=\"-o")) << "a second include would reset it";
}

TEST(HostScript, has_only_the_tools_that_it_includes)
{
    const QString script = hostScript("list_repository.sh");
    EXPECT_TRUE(script.contains("run_pgbackrest() {"));
    EXPECT_FALSE(script.contains("psql"));
}

TEST(HostScript, every_shell_script_is_complete_and_parses)
{
    static const QRegularExpression leftover(R"((?m)^\s*#|\bcore/)");
    ASSERT_FALSE(hostScript("facts.sh").isEmpty());
    const QStringList names = QDir(":/scripts").entryList({"*.sh"});
    EXPECT_GT(names.size(), 100);
    for (const QString &name : names) {
        const QString script = hostScript(qPrintable(name));
        EXPECT_FALSE(script.contains(leftover)) << name.toStdString();
        EXPECT_EQ(runHere(Command::program({"sh", "-n"}), script.toUtf8()).err, "") << name.toStdString();
    }
}

// A function of a script would replace that of a library which it sources.
TEST(HostScript, no_function_is_defined_twice)
{
    static const QRegularExpression sourceOrDefinition(R"((?m)^(?:\. core/\S+/(\S+)|(\w+)\(\)))");
    ASSERT_FALSE(hostScript("facts.sh").isEmpty());
    for (const QString &name : QDir(":/scripts").entryList({"*.sh"})) {
        QStringList files{name};
        QStringList functions;
        for (qsizetype i = 0; i < files.size(); ++i) {
            QFile file(":/scripts/" + files[i]);
            ASSERT_TRUE(file.open(QIODevice::ReadOnly));
            for (const QRegularExpressionMatch &match :
                 sourceOrDefinition.globalMatch(QString::fromUtf8(file.readAll())))
                (match.hasCaptured(1) ? files : functions) << match.captured(match.lastCapturedIndex());
            files.removeDuplicates();
        }
        EXPECT_EQ(functions.removeDuplicates(), 0) << name.toStdString();
    }
}

/// Each tool prints its name and arguments, and the variable that SHOWN names.
class Tools : public testing::Test {
protected:
    Tools()
    {
        for (const char *tool : {"psql", "pgbackrest", "patronictl", "etcdctl", "openssl", "python3", "timeout"})
            writeProgram(bin_.path(), tool, R"(printf '%s|' "${0##*/}" "$@"; eval "echo \"\$${SHOWN:-NOTHING}\"")");
    }

    /// Nothing else is in PATH.
    [[nodiscard]] std::string run(const char *library, const QString &calls) const
    {
        const ScriptRun done = runHere(Command::script("PATH=$1\n" + hostScript(library) + calls, {bin_.path()}), {});
        EXPECT_EQ(done.status, 0) << done.err.toStdString();
        return done.out.toStdString();
    }

    QTemporaryDir bin_;
};

TEST_F(Tools, psql_never_prompts_and_has_a_safe_search_path)
{
    const std::string shown =
        run("psql.sh", "psql=psql; export SHOWN=PGOPTIONS; psql_session /run 5432 jit=off; run_psql -c 'SELECT 1'");
    EXPECT_TRUE(shown.starts_with("psql|-XAtqw|-v|ON_ERROR_STOP=1|-c|SELECT 1|-c role=none ")) << shown;
    EXPECT_TRUE(shown.ends_with(" -c search_path=pg_catalog -c jit=off\n")) << shown;
}

TEST_F(Tools, a_read_only_session_has_time_limits_and_ignores_a_service)
{
    const std::string shown =
        run("psql_read_only.sh", "PGSERVICE=other; psql_read_only_session /run 5433 7 jit=off\n"
                                 "echo \"$PGHOST $PGPORT $PGCONNECT_TIMEOUT ${PGSERVICE-unset} $PGOPTIONS\"");
    EXPECT_TRUE(shown.starts_with("/run 5433 7 unset ")) << shown;
    EXPECT_TRUE(shown.ends_with(
        " -c statement_timeout=7s -c default_transaction_read_only=on -c log_min_duration_statement=-1 -c jit=off\n"))
        << shown;
}

TEST_F(Tools, the_psql_of_a_vendor_is_preferred)
{
    EXPECT_EQ(run("find_psql.sh", "find_psql \"$1\"; echo \"$psql\""), bin_.filePath("psql").toStdString() + '\n');
}

TEST_F(Tools, pgbackrest_gets_a_stanza_only_if_there_is_one)
{
    EXPECT_EQ(run("pgbackrest.sh",
                  "run_pgbackrest prod check; pgbackrest_wrapper='timeout 9'; query_pgbackrest '' repo-ls 'a b'"),
              "pgbackrest|--stanza=prod|check|\n"
              "timeout|9|pgbackrest|--log-level-console=off|--log-level-stderr=error|repo-ls|a b|\n");
}

TEST_F(Tools, patronictl_has_a_time_limit)
{
    EXPECT_EQ(run("patronictl.sh", "run_patronictl 30 /etc/p.yml list"), "timeout|30|patronictl|-c|/etc/p.yml|list|\n");
}

TEST_F(Tools, python_is_the_one_that_patroni_uses)
{
    writeProgram(bin_.path(), "sed", "exec " + QStandardPaths::findExecutable("sed").toUtf8() + " \"$@\"\n");
    EXPECT_EQ(run("patroni_python.sh", "run_patroni_python -c pass"), "python3|-c|pass|\n");
    writeProgram(bin_.path(), "patroni", "");
    EXPECT_EQ(run("patroni_python.sh", "echo '#! python3 -s' >\"$1/patroni\"; run_patroni_python -c pass"),
              "python3|-s|-c|pass|\n");
}

TEST_F(Tools, etcdctl_keeps_its_certificate_for_another_endpoint)
{
    EXPECT_EQ(
        run("etcdctl.sh",
            "export SHOWN=ETCDCTL_KEY; etcdctl_session a ca cert key; etcdctl_session b; run_etcdctl 5 member list"),
        "etcdctl|--command-timeout=5s|member|list|key\n");
}

TEST_F(Tools, https_verifies_the_server)
{
    EXPECT_EQ(run("http.sh", "send_http ::1 2379 ca.pem etcd"),
              "openssl|s_client|-quiet|-verify_quiet|-verify_return_error|-CAfile|ca.pem|-cert|etcd.pem|-key|etcd.key|-"
              "connect|[::1]:2379|\n");
}

TEST_F(Tools, without_bash_python_gets_its_program_as_one_word)
{
    EXPECT_EQ(run("http.sh", "send_http 127.0.0.1 8008 ''"),
              "python3|-c|" + hostScript("send_tcp.py").section('\n', 1).toStdString() + "|127.0.0.1|8008|\n");
}

} // namespace
} // namespace howdah::test::host_script_test
