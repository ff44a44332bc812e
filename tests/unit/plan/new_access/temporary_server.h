#pragma once

#include "tests/support/local_script.h"

#include <gtest/gtest.h>

#include <QDir>
#include <QNetworkProxy>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <QtEndian>

#include <unistd.h>

namespace howdah::test {

/// A PostgreSQL server on a loopback port. Clients can connect to it from any address of 127.0.0.0/8.
class TemporaryServer {
public:
    TemporaryServer()
    {
        QTcpServer free;
        EXPECT_TRUE(free.listen(QHostAddress::LocalHost));
        port_ = free.serverPort();
        free.close();
        QFile::setPermissions(home_.path(), QFileDevice::Permissions(0x7777));
        run("initdb -U postgres -A trust --no-sync -E UTF8 --locale C data >/dev/null && pg_ctl -D data -l log -w -s "
            "start -o "
            "\"-p $PGPORT -k $PWD -c listen_addresses=127.0.0.1 -c fsync=off\"");
    }
    ~TemporaryServer() { run("pg_ctl -D data -m immediate -s stop; rm -r data log"); }
    Q_DISABLE_COPY_MOVE(TemporaryServer)

    QByteArray sql(const QString &statements) { return run("psql -XAtq -v ON_ERROR_STOP=1", statements); }

    /// Returns once the server uses them. The administrator's own rule comes first.
    void setRules(const QStringList &rules)
    {
        run("cat >data/pg_hba.conf; t() { psql -XAtc 'SELECT pg_conf_load_time()'; }; old=$(t); pg_ctl -D data -s "
            "reload; "
            "for _ in $(seq 1000); do [ \"$(t)\" = \"$old\" ] || exit 0; done; exit 1",
            "local all postgres trust\n" + rules.join('\n') + '\n');
        EXPECT_EQ(sql("SELECT error FROM pg_hba_file_rules WHERE error IS NOT NULL"), "");
    }

    /// Whether a session starts without a password. The database "" is physical replication.
    [[nodiscard]] bool accepts(const QString &login, const QString &database, const QString &source) const
    {
        QTcpSocket socket;
        socket.setProxy(QNetworkProxy::NoProxy); // the lookup takes longer than the session
        EXPECT_TRUE(socket.bind(QHostAddress(source)));
        socket.connectToHost(QHostAddress::LocalHost, port_);
        EXPECT_TRUE(socket.waitForConnected());
        const QStringList fields{
            "user", login, database.isEmpty() ? "replication" : "database", database.isEmpty() ? "true" : database,
            "",     ""};
        QByteArray packet = QByteArray::fromHex("0000000000030000") + fields.join(QChar()).toUtf8();
        qToBigEndian(static_cast<quint32>(packet.size()), packet.data());
        socket.write(packet + QByteArray::fromHex("5800000004")); // and Terminate
        QByteArray answer;
        while (socket.waitForReadyRead())
            answer += socket.readAll();
        return answer.endsWith(QByteArray::fromHex("5a0000000549")); // ReadyForQuery
    }

private:
    QByteArray run(const QString &script, const QString &input = {})
    {
        const QString version = QDir("/usr/lib/postgresql").entryList(QDir::Dirs | QDir::NoDotAndDotDot).value(0);
        const QStringList user =
            geteuid() == 0 ? QStringList{"env", "/usr/sbin/runuser", "-u", "postgres", "--"} : QStringList();
        const ScriptRun result =
            runHere(Command::program(user
                                     + QStringList{"env", "-C", home_.path(), "PGUSER=postgres",
                                                   "PGHOST=" + home_.path(), "PGPORT=" + QString::number(port_),
                                                   "PATH=/usr/lib/postgresql/" + version + "/bin:/usr/bin:/bin", "sh",
                                                   "-c", script}),
                    input.toUtf8());
        EXPECT_EQ(result.status, 0) << script.toStdString() << ": " << result.err.toStdString();
        return result.out;
    }

    QTemporaryDir home_;
    quint16 port_ = 0;
};

} // namespace howdah::test
