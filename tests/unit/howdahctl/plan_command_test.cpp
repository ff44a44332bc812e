// `howdahctl plan` itself, from the project file over SSH to what it prints. Under AddressSanitizer this is also the proof that a whole
// plan leaks nothing: a program that does ends with another code than the one that is asked for here.

#include "core/secrets/file_secret_store.h"
#include "core/secrets/sealed_secret_store.h"
#include "tests/support/loopback_sshd.h"
#include "tests/support/source_path.h"

#include <gtest/gtest.h>

#include <QCoreApplication>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>

namespace howdah::test::plan_command_test {
namespace {

constexpr int planned = 0;
constexpr int unreachable = 3;
constexpr int refused = 4;
constexpr int somethingToDo = 6;
constexpr int interrupted = 130;

void writeFile(const QString &path, const QByteArray &text, QIODevice::OpenMode mode = QIODevice::WriteOnly)
{
    QFile file(path);
    ASSERT_TRUE(file.open(mode)) << path.toStdString();
    file.write(text);
    file.setPermissions(QFile::ReadOwner | QFile::WriteOwner);
}

struct Ended {
    int code = -1;
    QByteArray out;
    std::string said;
};

/// Four hosts at four addresses of one sshd. Each answers the question for its facts with what a host of the lab once answered.
class PlanCommand : public testing::Test {
protected:
    static constexpr int hostCount = 4;

    void SetUp() override
    {
        ASSERT_EQ(sshd.problem(), QString());
        // As root and as anybody else: who plans becomes root by sudo, and that finds the other fake.
        sshd.fakeProgram("sudo",
                         "#!/bin/bash\nwhile [ $# -gt 0 ] && [ \"$1\" != -- ]; do shift; done\nshift\nexec \"$@\"\n");
        sshd.fakeProgram("sh", "#!/bin/bash\nread -r _ _ address _ <<<\"$SSH_CONNECTION\"\ncat >/dev/null\nexec cat "
                               "\"$HOME/facts-$address\"\n");
        for (int host = 1; host <= hostCount; ++host)
            answers(host, recorded());
        QFile key(sshd.path("host_key.pub"));
        ASSERT_TRUE(key.open(QIODevice::ReadOnly));
        const QByteArray known = key.readAll();
        for (int host = 1; host <= hostCount; ++host)
            writeFile(sshd.knownHostsFile(),
                      '[' + addressOf(host) + "]:" + QByteArray::number(sshd.port()) + ' ' + known, QIODevice::Append);
        writeFile(sshd.path("secrets"), R"({"backup/s3-key": "AKIAEXAMPLE", "backup/s3-key-secret": "of-nobody"})");
        writeFile(projectFile(), project());
    }

    static QByteArray addressOf(int host) { return "127.0.0." + QByteArray::number(host); }
    QString projectFile() const { return sshd.path("shop.howdah"); }

    void answers(int host, const QByteArray &facts) const
    {
        writeFile(sshd.path("facts-" + QString::fromLatin1(addressOf(host))), facts);
    }

    static QByteArray recorded()
    {
        QFile file(sourcePath(QStringLiteral("/tests/cases/facts/hosts/debian12-fresh.out")));
        EXPECT_TRUE(file.open(QIODevice::ReadOnly));
        return file.readAll();
    }

    /// Something of every recipe that needs no disk.
    QByteArray project() const
    {
        QByteArray text = "howdah: 1\n"
                          "id: 0b9f2a4e-6f0c-4e51-9d53-6a1b0c7d2e3f\n"
                          "cluster: shop\n"
                          "ssh: {user: \""
                          + sshd.user().toUtf8() + "\", port: " + QByteArray::number(sshd.port()) + ", key: \""
                          + sshd.keyFile().toUtf8() + "\"}\nhosts:\n";
        for (int host = 1; host <= hostCount; ++host)
            text +=
                (host < hostCount ? "  - {name: pg" + QByteArray::number(host) + ", roles: [postgres, etcd], address: "
                                  : QByteArray("  - {name: lb1, roles: [haproxy], address: "))
                + addressOf(host) + ", cluster_address: 10.1.0." + QByteArray::number(10 + host) + "}\n";
        return text
               + "postgres:\n"
                 "  extensions: [postgis]\n"
                 "  databases: [{name: app, owner: app, extensions: [postgis]}]\n"
                 "  client_networks: [10.2.0.0/16]\n"
                 "haproxy: {stats_bind: \"*\", stats_user: dba}\n"
                 "backup:\n"
                 "  type: s3\n"
                 "  encrypt: true\n"
                 "  s3: {bucket: shop, endpoint: s3.example.org, region: eu-central-1}\n";
    }

    QByteArrayList command(const QByteArrayList &options) const
    {
        const QString program = QCoreApplication::applicationDirPath() + "/../app/howdahctl/howdahctl";
        // Neither agent nor settings of whoever runs the test.
        return QByteArrayList{"env",
                              "-u",
                              "SSH_AUTH_SOCK",
                              "HOME=" + sshd.path({}).toUtf8(),
                              program.toUtf8(),
                              "plan",
                              projectFile().toUtf8(),
                              "--secrets",
                              sshd.path("secrets").toUtf8(),
                              "--known-hosts",
                              sshd.knownHostsFile().toUtf8()}
               + options;
    }

    Ended plan(const QByteArrayList &options) const
    {
        ssh::ChildProcess process;
        const std::optional<QByteArray> out =
            process.capture(command(options + QByteArrayList{"--no-input"}),
                            ssh::Patience(std::stop_token(), std::chrono::seconds(600)));
        return {process.status().value_or(-1), out.value_or(QByteArray()), process.said().toStdString()};
    }

    /// At a terminal, where a person answers each question for the passphrase with the next keys. `then` is a command that runs there after it.
    Ended planAtTerminal(QByteArrayList typed, const QByteArray &then = ":") const
    {
        QProcess terminal;
        terminal.setProcessChannelMode(QProcess::MergedChannels);
        terminal.start(
            QStringLiteral("script"),
            {"-qec", QString::fromUtf8(command({}).join(' ') + "; code=$?; " + then + "; exit $code"), "/dev/null"});
        QByteArray shown;
        qsizetype answered = 0;
        while (terminal.state() != QProcess::NotRunning && terminal.waitForReadyRead(60'000)) {
            shown += terminal.readAll();
            const qsizetype asked = shown.count("Passphrase for ");
            // Its line is complete: the echo is off by then.
            if (asked > answered && shown.endsWith(": ") && !typed.isEmpty()) {
                answered = asked;
                terminal.write(typed.takeFirst());
            }
        }
        terminal.waitForFinished();
        return {terminal.exitCode(), shown + terminal.readAll(), {}};
    }

    void sealSecrets() const
    {
        const QString path = sshd.path("secrets");
        const Result<Secrets> plain = FileSecretStore(path).load({});
        ASSERT_TRUE(plain);
        ASSERT_TRUE(QFile::remove(path));
        SealedSecretStore sealed(path, SealCost::leastForTests());
        sealed.setPassphrase(Secret(QByteArray("right horse")));
        ASSERT_TRUE(sealed.store({}, *plain));
    }

    LoopbackSshd sshd{{"ListenAddress 127.0.0.2", "ListenAddress 127.0.0.3", "ListenAddress 127.0.0.4"}};
};

TEST_F(PlanCommand, prints_every_step_with_its_differences)
{
    const Ended ended = plan({"--diff"});
    EXPECT_EQ(ended.code, planned) << ended.said;
    EXPECT_TRUE(ended.out.contains("pg1/patroni")) << ended.out.toStdString();
    EXPECT_TRUE(ended.out.contains("lb1/haproxy"));
    EXPECT_TRUE(ended.out.contains("+scope: shop")) << "the difference of a file";
    EXPECT_TRUE(ended.out.contains("$ apt-get")) << "the command of a step";
}

TEST_F(PlanCommand, starts_with_the_summary)
{
    const QByteArray text = plan({}).out;
    EXPECT_TRUE(text.startsWith("Create cluster shop\n")) << text.toStdString();
    EXPECT_TRUE(text.left(text.indexOf("pg1/")).contains("Read/write: 10.1.0.14:5000")) << text.toStdString();
}

TEST_F(PlanCommand, prints_the_same_steps_as_json)
{
    const Ended ended = plan({"-o", "json", "--check"});
    EXPECT_EQ(ended.code, somethingToDo) << ended.said;
    const QJsonArray steps = QJsonDocument::fromJson(ended.out).object().value(QLatin1String("steps")).toArray();
    EXPECT_GT(steps.size(), 15) << ended.out.toStdString();
}

TEST_F(PlanCommand, names_scripts_and_prints_each_once_on_request)
{
    const QByteArray brief = plan({"--diff"}).out;
    const QByteArray full = plan({"--full"}).out;
    EXPECT_TRUE(brief.contains("# apt_install.sh")) << brief.toStdString();
    EXPECT_FALSE(brief.contains("run_psql()"));
    EXPECT_FALSE(brief.contains("#### howdah/"));
    EXPECT_EQ(full.count("\nrun_pgbackrest() {"), 1);
    EXPECT_EQ(full.count("\n======== apt_install.sh\n"), 1);
}

TEST_F(PlanCommand, prints_full_scripts_with_secrets_masked)
{
    const QByteArray text = plan({"--full"}).out;
    const QByteArray json = plan({"-o", "json"}).out;
    int labelled = 0;
    for (const QJsonValue step : QJsonDocument::fromJson(json)["steps"].toArray()) {
        for (const QJsonValue change : step["changes"].toArray()) {
            const QJsonArray scripts = change["scripts"].toArray();
            EXPECT_EQ(scripts.size(), change["commands"].toArray().size());
            for (const QJsonValue script : scripts) {
                const bool hasLabel = !change["commands"].toArray().contains(script);
                labelled += static_cast<int>(hasLabel && script.toString().count('\n') > 5);
                const QByteArray lastLine = script.toString().trimmed().section('\n', -1).toUtf8();
                EXPECT_TRUE(text.contains(lastLine)) << lastLine.toStdString();
            }
        }
    }
    EXPECT_GT(labelled, 10);
    EXPECT_TRUE(text.contains("<<< •••••"));
    const Secrets secrets = FileSecretStore(sshd.path("secrets")).load({}).value();
    for (const char *name : {"postgres/superuser", "patroni/rest", "backup/s3-key-secret", "backup/cipher-pass"})
        EXPECT_FALSE((text + json).contains(secrets.value(name).reveal())) << name;
}

TEST_F(PlanCommand, asks_for_the_passphrase_of_sealed_secrets)
{
    sealSecrets();
    const Ended ended = planAtTerminal({"wrong horse\n", "right horse\n"});
    EXPECT_EQ(ended.code, planned) << ended.out.toStdString();
    EXPECT_TRUE(ended.out.contains("Incorrect passphrase for the encrypted secrets file.")) << ended.out.toStdString();
    EXPECT_TRUE(ended.out.contains("pg1/patroni"));
    EXPECT_FALSE(ended.out.contains("horse")) << "what is typed is not shown";
}

TEST_F(PlanCommand, ends_at_ctrl_c_and_leaves_the_terminal_its_echo)
{
    sealSecrets();
    const Ended ended = planAtTerminal({"half a hor\x03"}, "stty -a");
    EXPECT_EQ(ended.code, interrupted) << ended.out.toStdString();
    EXPECT_TRUE(ended.out.contains(" echo ")) << ended.out.toStdString();
    EXPECT_FALSE(ended.out.contains("half a"));
}

TEST_F(PlanCommand, says_that_sealed_secrets_need_a_terminal)
{
    sealSecrets();
    const Ended ended = plan({});
    EXPECT_NE(ended.code, planned);
    EXPECT_TRUE(QString::fromStdString(ended.said).contains("is encrypted and requires a passphrase")) << ended.said;
}

TEST_F(PlanCommand, refuses_a_system_that_it_does_not_know)
{
    QByteArray facts = recorded();
    answers(2, facts.replace("\nID=debian\n", "\nID=plan9\n"));
    const Ended ended = plan({"--diff"});
    EXPECT_EQ(ended.code, refused) << ended.said << ended.out.toStdString();
    EXPECT_TRUE(ended.out.contains("BLOCKED  pg2")) << ended.out.toStdString();
}

TEST_F(PlanCommand, ends_with_the_host_that_does_not_answer)
{
    sshd.stop();
    const Ended ended = plan({});
    EXPECT_EQ(ended.code, unreachable) << ended.said;
    EXPECT_TRUE(QString::fromStdString(ended.said).contains("could not read the state of")) << ended.said;
}

} // namespace
} // namespace howdah::test::plan_command_test
