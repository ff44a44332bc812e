// One host key policy, on every path to a host.

#include "tests/unit/remote/ssh_client_fixture.h"

namespace howdah::test::ssh_host_key_test {

class SshHostKeyTest : public SshClientTest, public testing::WithParamInterface<std::string> {
protected:
    /// The lines are for the server's first connection, which a jump host or a proxy continues to the same server.
    Result<std::unique_ptr<Transport>> connectWith(QStringList lines)
    {
        const QString path = QString::fromStdString(GetParam());
        if (path == "openssh")
            lines << "IdentitiesOnly yes";
        if (path == "jump")
            lines << "Host db\nProxyJump gate\nHost *";
        if (path == "proxy")
            lines << "Host db\nProxyCommand ssh -F DIR/client_config -W %h:%p inner\nHost inner\nProxyJump gate\nHost *"
                  << "UserKnownHostsFile DIR/known_hosts";
        SshOptions options = configured(lines);
        if (path == "alone")
            options.sshProgram = "/no/such/ssh";
        return connect(db(), options);
    }

    void expectStop(const QStringList &lines)
    {
        interaction->accepts = true;
        const QByteArray before = contentOf(sshd().knownHostsFile());
        const auto made = connectWith(lines);
        ASSERT_FALSE(made) << lines.join(';').toStdString();
        EXPECT_EQ(made.error().kind, ErrorKind::KeyChanged) << text(made);
        EXPECT_EQ(logins(), 0);
        EXPECT_TRUE(interaction->hostKeys.empty());
        EXPECT_EQ(contentOf(sshd().knownHostsFile()), before);
    }
};

TEST_P(SshHostKeyTest, aChangedKeyStopsWhateverTheConfigurationSays)
{
    write("known_hosts", knownName() + ' ' + contentOf(sshd().keyFile() + ".pub"));
    for (const char *line :
         {"StrictHostKeyChecking no", "StrictHostKeyChecking accept-new", "StrictHostKeyChecking ask"})
        expectStop({line});
    expectStop({"NoHostAuthenticationForLocalhost yes"});
    if (GetParam() == "libssh" || GetParam() == "openssh")
        expectStop({"StrictHostKeyChecking no", "HostKeyAlias prod"});
}

TEST_P(SshHostKeyTest, aRevokedKeyStopsKnownOrNot)
{
    for (const QByteArray &known : {knownName() + ' ' + hostKey(), QByteArray()}) {
        write("known_hosts", known);
        expectStop({"StrictHostKeyChecking no", "RevokedHostKeys DIR/host_key.pub"});
        write("known_hosts", known + "@revoked * " + hostKey());
        expectStop({"StrictHostKeyChecking no"});
        write("known_hosts", known + "@revoked other.example " + hostKey());
        if (GetParam() != "proxy")
            expectStop({"StrictHostKeyChecking no"});
    }
}

TEST_P(SshHostKeyTest, anUnknownKeyIsAcceptedOnlyIfTheConfigurationSaysSo)
{
    write("known_hosts", "");
    const auto refused = connectWith({});
    ASSERT_FALSE(refused);
    EXPECT_EQ(refused.error().kind, ErrorKind::HostKey) << text(refused);
    EXPECT_EQ(logins(), 0);
    const auto made = connectWith({"StrictHostKeyChecking no"});
    EXPECT_TRUE(made) << text(made);
    EXPECT_EQ(interaction->hostKeys.size(), 1);
    EXPECT_TRUE(connectWith({})) << "the key was stored";
}

TEST_F(SshClientTest, aKnownHostsFileThatIsTooLargeToSearchForRevocationsStops)
{
    ASSERT_TRUE(QFile::resize(sshd().knownHostsFile(), qint64{65} * 1024 * 1024));
    EXPECT_FALSE(connect(db(), configured({})));
    EXPECT_EQ(logins(), 0);
}

TEST_F(SshClientTest, aDamagedEntryDoesNotHideAChangedKey)
{
    write("known_hosts", knownName() + " ssh-rsa AAAAB3NzaC1yc2EAAAADAQAB\n" + knownName() + ' '
                             + contentOf(sshd().keyFile() + ".pub"));
    for (const char *program : {"ssh", "/no/such/ssh"}) {
        SshOptions options = configured({"StrictHostKeyChecking no"});
        options.sshProgram = program;
        EXPECT_FALSE(connect(db(), options)) << program;
    }
    EXPECT_EQ(logins(), 0);
}

TEST_F(SshClientTest, theUsersConnectionToAHostWithAChangedKeyIsNotUsed)
{
    const SshOptions options = configured({"ControlPath DIR/master", "StrictHostKeyChecking no"});
    startMaster(options);
    write("known_hosts", knownName() + ' ' + contentOf(sshd().keyFile() + ".pub"));
    const auto made = connect(db(), options);
    ASSERT_FALSE(made);
    EXPECT_EQ(made.error().kind, ErrorKind::KeyChanged);
}

INSTANTIATE_TEST_SUITE_P(Paths, SshHostKeyTest, testing::Values("libssh", "openssh", "jump", "proxy", "alone"),
                         [](const auto &path) { return path.param; });

} // namespace howdah::test::ssh_host_key_test
