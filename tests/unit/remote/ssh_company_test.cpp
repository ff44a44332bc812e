// Logins as companies arrange them: prompts of a jump host, SSH certificates, and a connection that the user already has.

#include "core/remote/polling.h"
#include "tests/support/local_script.h"
#include "tests/unit/remote/password_server.h"
#include "tests/unit/remote/ssh_fixture.h"

#include <QDeadlineTimer>
#include <QFile>

namespace howdah::test::ssh_company_test {

namespace {

void append(const QString &path, const QByteArray &text)
{
    QFile file(path);
    ASSERT_TRUE(file.open(QIODevice::Append));
    file.write(text);
}

template <typename T> std::string codeOf(const Result<T> &result)
{
    return result ? "none" : result.error().code.toStdString();
}

} // namespace

class SshPromptTest : public SshTest {
protected:
    HostAddress behind(const PasswordServer &hop)
    {
        interaction->accepts = true;
        HostAddress address = sshd().address();
        address.jumpHost = QStringLiteral("admin@127.0.0.1:%1").arg(hop.port());
        return address;
    }
};

TEST_F(SshPromptTest, aWrongCodeIsNamedAndOnlyAPersonTriesAgain)
{
    const PasswordServer hop(PasswordServer::Method::Questions, sshd().path("host_key"));
    const TransportFactory factory = sshTransportFactory(interaction, sshd().options());
    HostAddress address = behind(hop);
    interaction->answers = {"hunter22", "000000", "hunter22", "123456"};
    EXPECT_EQ(codeOf(factory(address, {})), "ssh-login-refused");
    ASSERT_EQ(interaction->secrets.size(), 2U);
    EXPECT_EQ(interaction->secrets.back().what, "Code");

    address.isAutomatic = true;
    EXPECT_EQ(codeOf(factory(address, {})), "ssh-login-refused");
    address.address = "127.0.0.2";
    EXPECT_EQ(codeOf(factory(address, {})), "ssh-login-refused") << "another host behind the same jump host";
    EXPECT_EQ(interaction->secrets.size(), 2U);

    // This server opens no tunnels, so only the login to it succeeds.
    for (int host = 0; host < 2; ++host)
        EXPECT_NE(codeOf(factory(behind(hop), {})), "ssh-login-refused");
    EXPECT_EQ(interaction->secrets.size(), 4U);
    EXPECT_EQ(hop.logins(), 1);
}

TEST_F(SshPromptTest, aDeclinedPromptEndsTheLogin)
{
    const PasswordServer hop(PasswordServer::Method::Password, sshd().path("host_key"));
    EXPECT_EQ(codeOf(connect(behind(hop))), "ssh-login-refused");
    EXPECT_EQ(interaction->secrets.size(), 1U);
}

TEST_F(SshPromptTest, aPollDoesNotAskForAHostsPasswordAgain)
{
    const PasswordServer server(PasswordServer::Method::Password, sshd().path("host_key"));
    const TransportFactory factory = sshTransportFactory(interaction, sshd().options());
    HostAddress address = sshd().address();
    address.port = server.port();
    address.isAutomatic = interaction->accepts = true;
    for (int poll = 0; poll < 3; ++poll)
        EXPECT_EQ(codeOf(factory(address, {})), "ssh-login-refused");
    EXPECT_EQ(interaction->secrets.size(), 1U);
}

TEST_F(SshPromptTest, theUsersOwnConnectionToTheJumpHostIsUsed)
{
    const QString socket = sshd().path("master");
    const QString hop = QStringLiteral("%1@127.0.0.1").arg(sshd().user());
    ssh::ChildProcess master;
    ASSERT_EQ(master.start({"ssh", "-F", "/dev/null", "-MN", "-S", socket.toUtf8(), "-i", sshd().keyFile().toUtf8(),
                            "-oUserKnownHostsFile=" + sshd().knownHostsFile().toUtf8(), "-oBatchMode=yes",
                            "-p" + QByteArray::number(sshd().port()), hop.toUtf8()},
                           -1, -1),
              QString());
    for (const QDeadlineTimer limit(20'000); !QFile::exists(socket) && !limit.hasExpired();)
        std::this_thread::sleep_for(std::chrono::milliseconds(10));
    HostAddress address = sshd().address();
    address.jumpHost = QStringLiteral("%1:%2").arg(hop).arg(sshd().port());
    {
        const auto made = connect(address, sshd().options({"ControlPath " + socket}));
        ASSERT_TRUE(made) << text(made);
        EXPECT_TRUE((*made)->run(nothing(), {}));
    }
    EXPECT_EQ(sshd().log().count("Accepted publickey"), 2) << "the user's login, and Howdah's to the host";
    EXPECT_FALSE(master.status()) << "the user's connection stays";
    master.killAll();
}

class SshAuthorityTest : public SshTest {
protected:
    void SetUp() override
    {
        ASSERT_TRUE(makeKey(authority_));
        sshdConfig = {"TrustedUserCAKeys " + authority_ + ".pub",
                      "HostCertificate " + folder_.filePath("host-cert.pub")};
        SshTest::SetUp();
    }

    /// Returns the certificate's file.
    QString sign(const QString &key, const QStringList &options)
    {
        runProgram("ssh-keygen",
                   QStringList{"-q", "-s", authority_, "-I", "dba"} + options + QStringList{key + ".pub"});
        return key + "-cert.pub";
    }

    /// A key that the host does not know.
    HostAddress certifiedUser(const QString &validity)
    {
        HostAddress address = sshd().address();
        address.keyFile = sshd().addUserKey("key" + validity, {}, false);
        sign(address.keyFile, {"-n", sshd().user(), "-V", validity});
        return address;
    }

    void certifyHost(const QString &principal, const QString &validity)
    {
        ASSERT_TRUE(QFile::rename(sign(sshd().path("host_key"), {"-h", "-n", principal, "-V", validity}),
                                  folder_.filePath("host-cert.pub")));
        sshd().stop();
        sshd().start();
        QFile::remove(sshd().knownHostsFile());
        append(sshd().knownHostsFile(), "@cert-authority [127.0.0.1]:* " + contentOf(authority_ + ".pub"));
    }

    QTemporaryDir folder_;
    const QString authority_ = folder_.filePath("ca");
};

TEST_F(SshAuthorityTest, aUserCertificateBesideTheKeyOrInTheConfigurationLogsIn)
{
    const HostAddress address = certifiedUser("+1h");
    const auto beside = connect(address);
    EXPECT_TRUE(beside) << text(beside);
    ASSERT_TRUE(QFile::rename(address.keyFile + "-cert.pub", folder_.filePath("issued")));
    EXPECT_FALSE(connect(address));
    const auto named = connect(address, sshd().options({"CertificateFile " + folder_.filePath("issued")}));
    EXPECT_TRUE(named) << text(named);
}

TEST_F(SshAuthorityTest, anExpiredUserCertificateIsNamed)
{
    const HostAddress address = certifiedUser("-2d:-1d");
    EXPECT_EQ(codeOf(connect(address)), "ssh-certificate");
    EXPECT_EQ(codeOf(connect(address, sshd().options({"CertificateFile " + address.keyFile + "-cert.pub"}))),
              "ssh-certificate");
}

TEST_F(SshAuthorityTest, aCertifiedHostRunsCommandsWithoutAQuestion)
{
    certifyHost("127.0.0.1", "+1h");
    const QByteArray input(qsizetype{600} * 1000, 'x');
    const auto output = run(Command::script("wc -c; echo error >&2; exit 255", {}).withInput(input));
    ASSERT_TRUE(output) << text(output);
    EXPECT_EQ(output->out.trimmed(), "600000");
    EXPECT_EQ(output->err, "error\n");
    EXPECT_EQ(output->status, 255) << "not mistaken for a failure of ssh";
    EXPECT_TRUE(interaction->hostKeys.empty());

    sshd().killSessions();
    const auto lost = run(nothing());
    ASSERT_FALSE(lost);
    EXPECT_EQ(lost.error().kind, ErrorKind::Connect);
    ASSERT_TRUE(transport().reconnect(std::chrono::seconds(20), {}));
    useForPolling(transport());
    EXPECT_TRUE(run(nothing()));
}

TEST_F(SshAuthorityTest, anExpiredHostCertificateIsNeverOfferedForAcceptance)
{
    interaction->accepts = true;
    certifyHost("127.0.0.1", "-2d:-1d");
    EXPECT_EQ(codeOf(connect(sshd().address())), "ssh-certificate");
    EXPECT_EQ(codeOf(connect(sshd().address(), sshd().options({"StrictHostKeyChecking no"}))), "ssh-certificate");
    EXPECT_TRUE(interaction->hostKeys.empty());
}

TEST_F(SshAuthorityTest, theCertificateOfAnotherHostIsRefused)
{
    interaction->accepts = true;
    certifyHost("other.example.com", "+1h");
    EXPECT_EQ(codeOf(connect(sshd().address())), "ssh-certificate");
}

} // namespace howdah::test::ssh_company_test
