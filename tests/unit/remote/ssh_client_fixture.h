#pragma once

#include "tests/support/local_script.h"
#include "tests/unit/remote/ssh_fixture.h"

#include <QDeadlineTimer>
#include <QFile>

namespace howdah::test {

/// The host "db" of a configuration file, which Howdah and ssh both read. In its lines, DIR stands for the server's folder.
class SshClientTest : public SshTest {
protected:
    void TearDown() override
    {
        agent_.killAll();
        master_.killAll();
    }

    static bool eventually(const std::function<bool()> &condition)
    {
        for (const QDeadlineTimer limit(20'000); !condition() && !limit.hasExpired();)
            std::this_thread::sleep_for(std::chrono::milliseconds(5));
        return condition();
    }

    void write(const QString &name, const QByteArray &content)
    {
        QFile file(sshd().path(name));
        ASSERT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(content);
    }
    QByteArray hostKey() { return contentOf(sshd().path("host_key.pub")); }
    QByteArray knownName() { return "[127.0.0.1]:" + QByteArray::number(sshd().port()); }
    qsizetype logins() { return sshd().log().count("Accepted "); }

    SshOptions configured(QStringList lines)
    {
        lines << "HostName 127.0.0.1" << QStringLiteral("Port %1").arg(sshd().port());
        if (!lines.join(' ').contains("IdentityFile"))
            lines << "IdentityFile DIR/user_key";
        SshOptions options = sshd().options(lines.replaceInStrings("DIR/", sshd().path("") + '/'));
        options.onClient = [this](const QString &, const SshClient &client) { choices << client.isOpenSsh; };
        return options;
    }
    HostAddress db() { return {.name = "pg1", .address = "db", .knownHostsFile = sshd().knownHostsFile()}; }

    /// The user's ssh, up to its destination.
    QByteArrayList ssh(const SshOptions &options)
    {
        return {"ssh", "-F", options.configFile.toUtf8(), "-oBatchMode=yes",
                "-oUserKnownHostsFile=" + sshd().knownHostsFile().toUtf8()};
    }

    /// DIR/agent has the key DIR/in_agent, after seven that the server rejects. Only its public part stays in a file.
    void startAgent()
    {
        const QString socket = sshd().path("agent");
        ASSERT_EQ(agent_.start({"ssh-agent", "-D", "-a", socket.toUtf8()}, -1, -1), QString());
        ASSERT_TRUE(eventually([&] { return QFile::exists(socket); }));
        QStringList command{"SSH_AUTH_SOCK=" + socket, "ssh-add", "-q"};
        for (int number = 0; number < 7; ++number)
            command << sshd().addUserKey(QStringLiteral("other%1").arg(number), {}, false);
        runProgram("env", command << sshd().addUserKey("in_agent"));
        ASSERT_TRUE(QFile::remove(sshd().path("in_agent")));
    }

    /// The user's own connection, at DIR/master.
    void startMaster(const SshOptions &options)
    {
        ASSERT_EQ(master_.start(ssh(options) + QByteArrayList{"-MN", "db"}, -1, -1), QString());
        ASSERT_TRUE(eventually([&] { return QFile::exists(sshd().path("master")); })) << master_.said().toStdString();
    }

    QList<bool> choices; ///< true for OpenSSH
    ssh::ChildProcess agent_;
    ssh::ChildProcess master_;
};

} // namespace howdah::test
