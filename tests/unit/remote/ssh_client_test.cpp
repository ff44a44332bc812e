// The choice between libssh and OpenSSH. The oracle is ssh itself, with the same configuration.

#include "tests/support/source_path.h"
#include "tests/unit/remote/password_server.h"
#include "tests/unit/remote/ssh_client_fixture.h"

#include <csignal>
#include <random>

namespace howdah::test::ssh_client_test {

// Together, these lists have every keyword of ssh_config(5) in OpenSSH 9.2, except Host, Match, Include, HostName and Port.
const QStringList handled{"Ciphers aes256-ctr",
                          "Ciphers aes128-cbc",
                          "Compression yes",
                          "ConnectTimeout 30",
                          "ControlPath DIR/no-master",
                          "GSSAPIAuthentication yes",
                          "IdentityAgent DIR/no-agent",
                          "IdentityFile DIR/user_key",
                          "IdentityFile DIR/missing",
                          "KexAlgorithms ecdh-sha2-nistp256",
                          "KexAlgorithms sntrup761x25519-sha512@openssh.com",
                          "MACs hmac-sha2-512",
                          "MACs umac-64@openssh.com",
                          "StrictHostKeyChecking yes",
                          "StrictHostKeyChecking no",
                          "StrictHostKeyChecking accept-new",
                          "User no-such-user",
                          "UserKnownHostsFile DIR/replaced"};
const QStringList irrelevant =
    QStringLiteral(
        "AddKeysToAgent confirm;BatchMode yes;ClearAllForwardings yes;ControlMaster auto;ControlPersist 1;"
        "DynamicForward 127.0.0.1:1;EnableEscapeCommandline yes;EscapeChar none;ExitOnForwardFailure yes;"
        "FingerprintHash md5;ForkAfterAuthentication yes;ForwardAgent yes;ForwardX11 yes;ForwardX11Timeout 5;"
        "ForwardX11Trusted no;GatewayPorts yes;HashKnownHosts yes;IgnoreUnknown UseKeychain;LocalCommand false;"
        "LocalForward DIR/local DIR/remote;LogLevel QUIET;LogVerbose kex.c:*:1000;PermitLocalCommand yes;"
        "PermitRemoteOpen none;RemoteCommand false;RemoteForward DIR/remote DIR/local;RequestTTY force;SendEnv LANG;"
        "ServerAliveCountMax 9;ServerAliveInterval 9;SessionType none;StdinNull yes;StreamLocalBindMask 0077;"
        "StreamLocalBindUnlink yes;SyslogFacility AUTH;TCPKeepAlive no;Tunnel yes;TunnelDevice 1:1;UpdateHostKeys ask;"
        "VisualHostKey yes;XAuthLocation /bin/false")
        .split(';');
const QStringList selecting =
    QStringLiteral(
        "AddressFamily inet;AddressFamily inet6;BindAddress 127.0.0.2;BindInterface lo;CanonicalDomains example.test;"
        "CanonicalizeFallbackLocal no;CanonicalizeHostname yes;CanonicalizeMaxDots 0;"
        "CanonicalizePermittedCNAMEs *.example.test:*.example.test;CASignatureAlgorithms ssh-ed25519;"
        "CertificateFile DIR/missing;CheckHostIP yes;ConnectionAttempts 2;EnableSSHKeysign yes;"
        "GlobalKnownHostsFile DIR/global;GSSAPIDelegateCredentials yes;GSSAPIKeyExchange yes;"
        "GSSAPIRenewalForcesRekey yes;GSSAPITrustDns yes;GSSAPIKexAlgorithms gss-group14-sha256-;"
        "HostbasedAcceptedAlgorithms ssh-ed25519;HostbasedAuthentication yes;HostKeyAlgorithms ssh-ed25519;"
        "HostKeyAlgorithms rsa-sha2-512;IdentitiesOnly yes;IdentityFile DIR/in_agent.pub;IdentityFile DIR/%n_key;"
        "IPQoS none;KbdInteractiveAuthentication no;KbdInteractiveDevices pam;KnownHostsCommand /bin/cat DIR/global;"
        "NoHostAuthenticationForLocalhost yes;NumberOfPasswordPrompts 1;PasswordAuthentication no;"
        "PKCS11Provider DIR/missing;PreferredAuthentications publickey;PreferredAuthentications password;"
        "ProxyCommand false;ProxyUseFdpass yes;PubkeyAcceptedAlgorithms ssh-ed25519;"
        "PubkeyAcceptedAlgorithms rsa-sha2-512;PubkeyAuthentication no;RekeyLimit 1M;RequiredRSASize 2048;"
        "RevokedHostKeys DIR/other0.pub;RevokedHostKeys DIR/host_key.pub;SecurityKeyProvider DIR/missing;SetEnv A=b")
        .split(';');
// These would send traffic elsewhere, or depend on the known hosts, so they are not combined with the others. `ssh -G` does not print
// GSSAPIClientIdentity and GSSAPIServerIdentity, which matter only with a Kerberos ticket.
const QStringList selectingAlone{"HostKeyAlias prod", "ProxyJump gate", "VerifyHostKeyDNS yes"};

class SshChoiceTest : public SshClientTest {
protected:
    void SetUp() override
    {
        SshTest::SetUp();
        startAgent();
        write("global", "");
        ASSERT_TRUE(QFile::copy(sshd().keyFile(), sshd().path("db_key")));
    }

    /// The first choice, without a connection.
    bool choosesOpenSsh(SshOptions options)
    {
        std::stop_source stop;
        std::optional<bool> choice;
        options.onClient = [&](const QString &, const SshClient &client) {
            choice = choice.value_or(client.isOpenSsh);
            stop.request_stop();
        };
        write("known_hosts", "");
        const auto made = connect(db(), options, stop.get_token());
        EXPECT_TRUE(choice.has_value()) << text(made);
        return choice.value_or(false);
    }

    bool sshLogsIn(const SshOptions &options)
    {
        ssh::ChildProcess oracle;
        const QByteArrayList withoutExtras{"-oClearAllForwardings=yes", "-oRemoteCommand=none",
                                           "-oSessionType=default",     "-oForkAfterAuthentication=no",
                                           "-oControlPath=none",        "-oForwardX11=no"};
        (void)oracle.capture(ssh(options) + withoutExtras + QByteArrayList{"-T", "db", "true"},
                             ssh::Patience({}, std::chrono::seconds(60)));
        return oracle.status() == 0;
    }
};

TEST_F(SshChoiceTest, everyKeywordIsHandledIrrelevantOrSelectsOpenSsh)
{
    for (const QString &line : handled + irrelevant)
        EXPECT_FALSE(choosesOpenSsh(configured({line}))) << line.toStdString();
    for (const QString &line : selecting + selectingAlone)
        EXPECT_TRUE(choosesOpenSsh(configured({line}))) << line.toStdString();
}

TEST_F(SshChoiceTest, aKeywordOfALaterReleaseSelectsOpenSshOnlyIfItIsSet)
{
    for (const bool isSet : {false, true}) {
        sshd().fakeProgram("later", QByteArray("#!/bin/sh\nssh \"$@\"\ncase $* in *db) echo future ")
                                        + (isSet ? "yes" : "no") + ";; *) echo future no;; esac\n");
        SshOptions options = configured({});
        options.sshProgram = sshd().path("bin/later");
        EXPECT_EQ(choosesOpenSsh(options), isSet);
    }
}

// HOWDAH_SSH_SEEDS sets the number of configurations.
TEST_F(SshChoiceTest, generatedConfigurationsLogInExactlyIfSshDoes)
{
    const QByteArray entry = knownName() + ' ' + hostKey();
    const QList<QByteArray> knownHosts{entry,
                                       entry,
                                       entry,
                                       "",
                                       "127.0.0.1 " + hostKey(),
                                       "[127.0.0.?]:* " + hostKey(),
                                       "  " + QByteArray(entry).replace(' ', '\t'),
                                       "# comment\ngarbage\nother," + entry,
                                       '!' + knownName() + ',' + entry};
    int accepted = 0;
    const int seeds = std::max(qEnvironmentVariableIntValue("HOWDAH_SSH_SEEDS"), 30);
    for (int seed = 0; seed < seeds; ++seed) {
        std::mt19937 random(seed);
        const auto pick = [&](const auto &list) { return list.at(static_cast<qsizetype>(random() % list.size())); };
        QStringList lines{pick(handled), pick(handled), pick(irrelevant), pick(irrelevant)};
        for (auto count = random() % 3; count > 0; --count)
            lines.prepend(pick(selecting));
        if (random() % 3 == 0)
            lines.prepend("IdentityAgent DIR/agent\nIdentityFile DIR/in_agent.pub");
        const QByteArray known = pick(knownHosts);
        SCOPED_TRACE(QStringLiteral("seed %1\n%2\n%3").arg(seed).arg(lines.join('\n'), known).toStdString());
        const SshOptions options = configured(lines);
        write("known_hosts", known);
        const bool expected = sshLogsIn(options);
        write("known_hosts", known);
        const auto made = sshTransportFactory(std::make_shared<NoInteraction>(), options)(db(), {});
        EXPECT_EQ(made && (*made)->run(nothing(), {}), expected) << text(made);
        accepted += expected ? 1 : 0;
    }
    EXPECT_GT(accepted, seeds / 5);
    EXPECT_LT(accepted, seeds);
}

TEST_F(SshChoiceTest, noIrrelevantKeywordDisturbsEitherClient)
{
    for (const QStringList &lines : {irrelevant, irrelevant + QStringList{"IdentitiesOnly yes"}}) {
        const auto made = connect(db(), configured(lines));
        ASSERT_TRUE(made) << text(made);
        EXPECT_EQ((*made)->run(Command::program({"cat"}).as({}).withInput("a\n~.\n"), {}).value().out, "a\n~.\n");
    }
    EXPECT_EQ(choices, QList<bool>({false, true}));
}

TEST_F(SshChoiceTest, tooManyKeysAreNamedByBothClients)
{
    for (const char *program : {"ssh", "/no/such/ssh"}) {
        SshOptions options = configured({"IdentityAgent DIR/agent", "IdentityFile DIR/missing"});
        options.sshProgram = program;
        const QByteArray usersAgent = qgetenv("SSH_AUTH_SOCK");
        qputenv("SSH_AUTH_SOCK", sshd().path("agent").toUtf8());
        const auto made = connect(db(), options);
        qputenv("SSH_AUTH_SOCK", usersAgent);
        ASSERT_FALSE(made);
        EXPECT_EQ(made.error().code, "ssh-too-many-keys") << text(made);
    }
    EXPECT_EQ(choices, QList<bool>({true, false}));
}

TEST_F(SshChoiceTest, theProjectsKeyLogsInWhateverTheAgentHas)
{
    HostAddress address = db();
    address.keyFile = sshd().keyFile();
    for (const char *line : {"Compression no", "IPQoS none"}) {
        const auto made = connect(address, configured({"IdentityAgent DIR/agent", line}));
        EXPECT_TRUE(made) << text(made);
    }
}

TEST_F(SshChoiceTest, aKeyWithACipherThatLibsshLacksIsUnlocked)
{
    runProgram("ssh-keygen",
               {"-q", "-p", "-a1", "-Zchacha20-poly1305@openssh.com", "-Nsesame", "-f", sshd().keyFile()});
    interaction->answers = {"wrong", "sesame"};
    const auto made = connect(db(), configured({}));
    EXPECT_TRUE(made) << text(made);
    EXPECT_EQ(choices, QList<bool>({true}));
}

TEST_F(SshClientTest, aProxyAndItsHostShareAPassphrase)
{
    runProgram("ssh-keygen", {"-q", "-p", "-a1", "-Nsesame", "-f", sshd().keyFile()});
    interaction->answers = {"sesame"};
    const auto made =
        connect(db(), configured({"UserKnownHostsFile DIR/known_hosts",
                                  "Host db\nProxyCommand ssh -F DIR/client_config -W %h:%p gate\nHost *"}));
    EXPECT_TRUE(made) << text(made);
    EXPECT_EQ(interaction->secrets.size(), 1);
}

TEST_F(SshClientTest, aSilentConnectionOfTheUserCountsAsLost)
{
    SshOptions options = configured({"ControlPath DIR/master"});
    options.silenceLimit = std::chrono::seconds(4);
    startMaster(options);
    const auto made = connect(db(), options);
    ASSERT_TRUE(made) << text(made);
    const QString standIn = (*made)->run(Command::script("echo $HOWDAH_CONNECTION").as({}), {}).value().out.trimmed();
    const auto writes = [&] { return runProgram("sed", {"-n", "s/^syscw: //p", "/proc/" + standIn + "/io"}).toInt(); };
    const int atStart = writes();
    ASSERT_TRUE(eventually([&] { return writes() > atStart; }));
    kill(master_.pid(), SIGSTOP);
    const int before = writes();
    const auto lost = (*made)->run(nothing(), {});
    ASSERT_FALSE(lost);
    EXPECT_EQ(lost.error().kind, ErrorKind::Connect);
    EXPECT_LE(writes(), before + 1) << "traffic on the host would renew the lock's lease";
}

TEST_F(SshClientTest, aWrongPasswordIsNotSentThroughTheOtherClient)
{
    const PasswordServer server(PasswordServer::Method::Password, sshd().path("host_key"));
    HostAddress address = db();
    address.port = server.port();
    interaction->accepts = true;
    for (const char *line : {"IdentityFile DIR/missing", "IPQoS none"}) {
        interaction->answers = {"a", "b", "c", "hunter22"};
        const auto made = connect(address, configured({line}));
        ASSERT_FALSE(made);
        EXPECT_EQ(made.error().code, "ssh-login-refused") << text(made);
        EXPECT_EQ(interaction->answers.size(), 1);
    }
    EXPECT_EQ(choices, QList<bool>({false, true}));
}

TEST_F(SshClientTest, theUsersConnectionIsUsedAndItsLocksEndWithHowdah)
{
    const SshOptions options = configured({"ControlPath DIR/master"});
    startMaster(options);
    ASSERT_TRUE(QFile::remove(sshd().keyFile()));
    auto made = connect(db(), options);
    ASSERT_TRUE(made) << text(made);
    const QString script = contentOf(sourcePath("/core/tools/scripts/find_sshd.sh")) + "echo $connection $sshd";
    const QList<QByteArray> pids = (*made)->run(Command::script(script).as({}), {}).value().out.simplified().split(' ');
    ASSERT_EQ(pids.size(), 2);
    EXPECT_EQ(kill(pids[0].toInt(), 0), 0);
    made->reset();
    EXPECT_TRUE(eventually([&] { return kill(pids[0].toInt(), 0) != 0; }));
    EXPECT_EQ(kill(pids[1].toInt(), 0), 0);
    EXPECT_FALSE(master_.status());
    EXPECT_EQ(logins(), 1);
}

TEST_F(SshClientTest, aReconnectLogsInIfTheUsersConnectionHasEnded)
{
    const SshOptions options = configured({"ControlPath DIR/master"});
    startMaster(options);
    const auto made = connect(db(), options);
    ASSERT_TRUE(made) << text(made);
    master_.killAll();
    const auto lost = (*made)->run(nothing(), {});
    ASSERT_FALSE(lost);
    EXPECT_EQ(lost.error().kind, ErrorKind::Connect);
    ASSERT_TRUE((*made)->reconnect(std::chrono::seconds(20), {}));
    EXPECT_TRUE((*made)->run(nothing(), {}));
    EXPECT_EQ(choices, QList<bool>({true, false}));
}

class SshFallbackTest : public SshClientTest {
protected:
    SshFallbackTest() { sshdConfig = QStringList{"Ciphers aes128-ctr", "MACs umac-64@openssh.com"}; }
};

TEST_F(SshFallbackTest, aServerWithoutASharedAlgorithmGetsOpenSshFromThenOn)
{
    const TransportFactory factory = sshTransportFactory(interaction, configured({}));
    for (int login = 0; login < 2; ++login) {
        const auto made = factory(db(), {});
        EXPECT_TRUE(made) << text(made);
    }
    EXPECT_EQ(choices, QList<bool>({false, true, true}));
}

} // namespace howdah::test::ssh_client_test
