#include "core/remote/polling.h"

#include "core/base/pause.h"
#include "core/remote/ssh/shell_protocol.h"
#include "tests/unit/remote/ssh_fixture.h"

#include <QFile>

namespace howdah::test::polling_test {

using namespace std::chrono_literals;

template <typename Condition> bool eventually(Condition holds)
{
    for (int tries = 0; tries < 3000 && !holds(); ++tries)
        (void)pauseFor(20ms, {});
    return holds();
}

namespace {

QByteArray contentOf(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll().trimmed() : QByteArray();
}

bool hasExited(const QByteArray &pid)
{
    const QByteArray stat = contentOf("/proc/" + QString::fromLatin1(pid) + "/stat");
    return stat.isEmpty() || stat.contains(") Z ");
}

} // namespace

class Polling : public SshTest {
protected:
    Result<CommandOutput> poll(const Command &command, const std::stop_token &stop = {})
    {
        useForPolling(transport());
        return transport().run(command.as(QString()), stop);
    }

    /// The process group of a command is the PID of the shell that runs it.
    QByteArray shellPid()
    {
        const Result<CommandOutput> output = poll(Command::script("cut -d ' ' -f 5 /proc/self/stat"));
        EXPECT_TRUE(output) << text(output);
        return output ? output->out.trimmed() : QByteArray();
    }

    /// Writes output and ignores SIGTERM until it is killed.
    Command hanging() { return Command::script("trap '' TERM; echo $$ >$1; yes stale & sleep 300", {pidFile()}); }
    QString pidFile() { return sshd().path("pid"); }

    void expectRecovery()
    {
        const Result<CommandOutput> next = poll(Command::program({"echo", "fresh"}));
        ASSERT_TRUE(next) << text(next);
        EXPECT_EQ(next->out, "fresh\n");
        EXPECT_TRUE(eventually([&] { return hasExited(contentOf(pidFile())); }));
    }
};

TEST_F(Polling, RunsCommandsInOneShellWithTheirOwnOutputAndStatus)
{
    const QByteArray shell = shellPid();
    const auto output = poll(Command::script("printf '%s' \"$1 $LC_ALL $PWD\"; printf err >&2; exit 3", {"it's $ü"}));
    ASSERT_TRUE(output) << text(output);
    EXPECT_EQ(output->out, "it's $ü C.UTF-8 /");
    EXPECT_EQ(output->err, "err");
    EXPECT_EQ(output->status, 3);
    EXPECT_EQ(poll(Command::program({"no-such-program"}))->status, 127);
    EXPECT_EQ(poll(Command::script("kill -KILL $$"))->status, 137);
    EXPECT_EQ(poll(Command::program({"cat"}))->out, "");
    EXPECT_EQ(shellPid(), shell);
}

TEST_F(Polling, PassesBinaryAndLargeData)
{
    QByteArray bytes;
    for (int i = 0; i < 300'000; ++i)
        bytes += static_cast<char>(i % 256);
    bytes += "\\c\\0001%s\n\n";
    const auto output = poll(Command::program({"cat"}).withSecretInput(Secret(bytes)));
    ASSERT_TRUE(output) << text(output);
    EXPECT_TRUE(output->out == bytes);
    EXPECT_EQ(poll(Command::program({"true"}).withInput(bytes))->status, 0);
    EXPECT_EQ(poll(Command::program({"head", "-c", "9000000", "/dev/zero"}))->out.size(), 9'000'000);
}

TEST_F(Polling, ARepeatedInputIsSentOnceAndNeverMixedUp)
{
    for (const char *input : {"a", "=", "a", "", "=", "b", "c", "d", "e", "f", "g", "h", "a", "=", "h", ""})
        EXPECT_EQ(poll(Command::program({"cat"}).withInput(input))->out, input);
    ssh::ShellRequests requests;
    const Command large = Command::program({"cat"}).withInput(QByteArray(10'000, 'x'));
    EXPECT_GT(requests.encode(large, "mark").size(), 10'000);
    EXPECT_LT(requests.encode(large, "mark").size(), 100);
}

TEST_F(Polling, OutputOfABackgroundProcessBelongsToItsOwnRequest)
{
    const auto output = poll(Command::script("(while kill -0 $$ 2>/dev/null; do :; done; echo late) &"));
    ASSERT_TRUE(output) << text(output);
    EXPECT_EQ(output->out, "late\n");
}

TEST_F(Polling, ATimeoutKillsTheCommand)
{
    (void)shellPid();
    const auto output = poll(hanging().within(2s));
    ASSERT_FALSE(output);
    EXPECT_EQ(output.error().kind, ErrorKind::Timeout);
    expectRecovery();
}

TEST_F(Polling, CancellationKillsTheCommand)
{
    std::stop_source stop;
    const std::jthread canceller([&, file = pidFile()] {
        EXPECT_TRUE(eventually([&] { return !contentOf(file).isEmpty(); }));
        stop.request_stop();
    });
    const auto output = poll(hanging(), stop.get_token());
    ASSERT_FALSE(output);
    EXPECT_EQ(output.error().kind, ErrorKind::Cancelled);
    expectRecovery();
}

TEST_F(Polling, AnIdleShellExitsAndIsReplaced)
{
    SshOptions options = sshd().options();
    options.shellIdleLimit = 2s;
    reconnectWith(options);
    const auto first = poll(Command::script("cut -d ' ' -f 5 /proc/self/stat").within(3s));
    ASSERT_TRUE(first) << text(first);
    EXPECT_TRUE(eventually([&] { return hasExited(first->out.trimmed()); }));
    const QByteArray second = shellPid();
    EXPECT_EQ(shellPid(), second);
}

TEST_F(Polling, ALostConnectionEndsTheShellAndReconnectingStartsAnother)
{
    const QByteArray first = shellPid();
    sshd().killSessions();
    const auto lost = poll(nothing());
    ASSERT_FALSE(lost);
    EXPECT_EQ(lost.error().kind, ErrorKind::Connect);
    EXPECT_TRUE(eventually([&] { return hasExited(first); }));
    ASSERT_TRUE(transport().reconnect(30s, {}));
    const QByteArray second = shellPid();
    EXPECT_EQ(shellPid(), second);
}

TEST_F(Polling, WithoutTheShellEachCommandGetsItsOwnChannel)
{
    sshd().fakeProgram("setsid", "#!/bin/sh\necho called >>\"$HOME/calls\"\nexit 127\n");
    for (int i = 0; i < 2; ++i) {
        const auto output = poll(Command::program({"cat"}).withInput("input"));
        ASSERT_TRUE(output) << text(output);
        EXPECT_EQ(output->out, "input");
    }
    EXPECT_EQ(contentOf(sshd().path("calls")), "called");
}

TEST_F(Polling, SudoGetsItsPasswordOnceForTheShell)
{
    sshd().fakeProgram("id", "#!/bin/sh\necho 1000\n");
    sshd().fakeProgram("sudo", R"sh(#!/bin/sh
case " $* " in *' -n '*) echo 'sudo: a password is required' >&2; exit 1 ;; esac
# Like sudo-rs, it consumes everything that has arrived.
[ "$(dd bs=65536 count=1 2>/dev/null | head -n 1)" = hunter22 ] || exit 1
echo accepted >>"$HOME/calls"
while [ "$1" != -- ]; do shift; done
shift
exec "$@"
)sh");
    interaction->answers = {"hunter22"};
    useForPolling(transport());
    for (int i = 0; i < 3; ++i) {
        const auto output = transport().run(Command::program({"cat"}).withInput("input").as("postgres"), {});
        ASSERT_TRUE(output) << text(output);
        EXPECT_EQ(output->out, "input");
    }
    EXPECT_EQ(contentOf(sshd().path("calls")), "accepted\naccepted"); // the probe and the shell
}

TEST(ShellReply, IgnoresOtherMarksAndKeepsToItsLimit)
{
    ssh::ShellReply reply("new", 10);
    for (const char byte : QByteArray("stale old 000\nnew\nold 001\nmore textnew 042\nafter"))
        reply.feed(QByteArray(1, byte));
    EXPECT_EQ(reply.status(), 42);
    EXPECT_EQ(reply.bytes(), "old 001\nmo");
    EXPECT_TRUE(reply.isTruncated());
}

} // namespace howdah::test::polling_test
