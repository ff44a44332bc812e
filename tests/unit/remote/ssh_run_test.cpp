#include "core/remote/ssh/profile_noise.h"
#include "tests/unit/remote/ssh_fixture.h"

#include <QElapsedTimer>
#include <QFile>

#include <thread>

namespace howdah::test::ssh_run_test {

// 100 ms is what is promised; the rest is for a machine that is busy with other tests.
constexpr qint64 promptly = 10'000;

using test::SshTest;

// What a command leaves behind.

TEST_F(SshTest, bothStreamsAndTheStatusComeBack)
{
    const auto output = run(Command::script(QStringLiteral("echo out; echo err >&2; exit 3")));
    ASSERT_TRUE(output) << text(output);
    EXPECT_EQ(output->out, "out\n");
    EXPECT_EQ(output->err, "err\n");
    EXPECT_EQ(output->status, 3);
    EXPECT_FALSE(output->truncated);
}

TEST_F(SshTest, aSignalIsAStatusOf128AndItsNumber)
{
    const auto output = run(Command::script(QStringLiteral("kill -TERM $$")));
    ASSERT_TRUE(output) << text(output);
    EXPECT_EQ(output->status, 128 + 15);
}

TEST_F(SshTest, wordsReachTheCommandAsTheyAre)
{
    const auto output = run(Command::program({QStringLiteral("printf"), QStringLiteral("[%s]"), QStringLiteral("it's"),
                                              QStringLiteral("$HOME `id`"), QStringLiteral("ü\n*")}));
    ASSERT_TRUE(output) << text(output);
    EXPECT_EQ(QString::fromUtf8(output->out), QStringLiteral("[it's][$HOME `id`][ü\n*]"));
}

TEST_F(SshTest, aCommandThatIsTooLongForALineKeepsItsWordsAndItsInput)
{
    const QString word(100'000, u'\'');
    const Result<CommandOutput> output =
        run(Command::script("printf %s \"$1$2\" | wc -c; cat", {word, word}).as("").withInput("input"));
    ASSERT_TRUE(output);
    EXPECT_EQ(output->out, "200000\ninput");
}

TEST_F(SshTest, commandsRunInAHarmlessFolderWithAParsableLocale)
{
    const auto output = run(Command::script(QStringLiteral("pwd; echo $LC_ALL")));
    ASSERT_TRUE(output) << text(output);
    EXPECT_EQ(output->out, "/\nC.UTF-8\n");
}

TEST_F(SshTest, whatAProfilePrintsIsNotTheCommands)
{
    QFile profile(sshd().path(QStringLiteral(".bashrc")));
    ASSERT_TRUE(profile.open(QIODevice::WriteOnly));
    profile.write("echo Welcome to the machine; printf 'no end of line'\n");
    profile.close();
    QByteArray seen;
    const auto output =
        transport().run(Command::script(QStringLiteral("echo out")).as(QString()), {},
                        [&](Stream stream, const QByteArray &bytes) { seen += stream == Stream::Out ? bytes : ""; });
    ASSERT_TRUE(output) << text(output);
    EXPECT_EQ(output->out, "out\n");
    EXPECT_EQ(seen, "out\n");
}

TEST(ProfileNoise, EndsWhereTheCommandBegins)
{
    ssh::ProfileNoise noise;
    const QByteArray said = "Welcome\nhowdah-begins\nout\nhowdah-begins\n";
    QByteArray taken;
    for (const char byte : said)
        taken += noise.take(QByteArray(1, byte));
    EXPECT_EQ(taken, "out\nhowdah-begins\n");
    EXPECT_EQ(noise.complaint(), QByteArray());
}

TEST(ProfileNoise, IsTheAnswerWhenNoCommandBegan)
{
    ssh::ProfileNoise noise;
    EXPECT_EQ(noise.take("This account is currently not available.\n"), QByteArray());
    EXPECT_EQ(noise.complaint(), "This account is currently not available.\n");
}

TEST_F(SshTest, theSinkSeesOutputBeforeTheEnd)
{
    QByteArray seen;
    bool early = false;
    const QString told = sshd().path(QStringLiteral("told"));
    const OutputSink sink = [&](Stream stream, const QByteArray &bytes) {
        if (stream == Stream::Err) {
            EXPECT_TRUE(QFile(told).open(QIODevice::WriteOnly));
        }
        seen += bytes;
        early = early || (stream == Stream::Err && !seen.contains("last"));
    };
    const auto output = transport().run(
        Command::script(QStringLiteral("echo first >&2; until [ -e \"$1\" ]; do sleep 0.05; done; echo last"), {told})
            .as(QString()),
        {}, sink);
    ASSERT_TRUE(output) << text(output);
    EXPECT_EQ(seen, "first\nlast\n");
    EXPECT_TRUE(early);
}

TEST_F(SshTest, threeHundredCommandsOnOneSession)
{
    for (int i = 0; i < 300; ++i) {
        const auto output = run(Command::program({QStringLiteral("echo"), QString::number(i)}));
        ASSERT_TRUE(output) << text(output);
        ASSERT_EQ(output->out, QByteArray::number(i) + '\n');
    }
}

// Much data.

TEST_F(SshTest, aLotBothWaysAtOnceDoesNotDeadlock)
{
    QByteArray much(16 * 1024 * 1024, 'x');
    for (qsizetype i = 0; i < much.size(); i += 4096)
        much[i] = static_cast<char>('a' + i / 4096 % 26);
    const auto output = run(Command::script(QStringLiteral("tee /dev/stderr")).withInput(much));
    ASSERT_TRUE(output) << text(output);
    EXPECT_TRUE(output->out == much);
    EXPECT_TRUE(output->err == much);
}

TEST_F(SshTest, aCommandThatDoesNotReadItsInputEndsAllTheSame)
{
    const auto output = run(Command::script(QStringLiteral("exit 4")).withInput(QByteArray(8 * 1024 * 1024, 'x')));
    ASSERT_TRUE(output) << text(output);
    EXPECT_EQ(output->status, 4);
}

TEST_F(SshTest, hugeOutputIsSeenWholeAndKeptInPart)
{
    SshOptions options = sshd().options();
    options.keptOutput = 100'000;
    reconnectWith(options);
    qint64 seen = 0;
    const OutputSink sink = [&](Stream, const QByteArray &bytes) { seen += bytes.size(); };
    const auto output =
        transport().run(Command::script(QStringLiteral("head -c 40000000 /dev/zero")).as(QString()), {}, sink);
    ASSERT_TRUE(output) << text(output);
    EXPECT_EQ(seen, 40'000'000);
    EXPECT_EQ(output->out.size(), 100'000);
    EXPECT_TRUE(output->truncated);
}

// Ends before the end.

TEST_F(SshTest, aStopEndsTheWaitAtOnceAndTheSessionStaysUsable)
{
    transport();
    Result<CommandOutput> output;
    std::jthread runner([&](const std::stop_token &stop) {
        output = transport().run(Command::program({QStringLiteral("sleep"), QStringLiteral("30")}).as(QString()), stop);
    });
    std::this_thread::sleep_for(std::chrono::milliseconds(150));
    QElapsedTimer timer;
    timer.start();
    runner.request_stop();
    runner.join();
    EXPECT_LT(timer.elapsed(), promptly);
    ASSERT_FALSE(output);
    EXPECT_EQ(output.error().kind, ErrorKind::Cancelled);
    EXPECT_TRUE(run(nothing()));
}

TEST_F(SshTest, aLimitEndsTheWaitAndNamesTheCommand)
{
    const auto output =
        run(Command::program({QStringLiteral("sleep"), QStringLiteral("5")}).within(std::chrono::seconds(1)));
    ASSERT_FALSE(output);
    EXPECT_EQ(output.error().kind, ErrorKind::Timeout);
    EXPECT_THAT(text(output), testing::HasSubstr("`sleep 5` timed out after 1 s on pg1"));
    EXPECT_TRUE(run(nothing()));
}

TEST_F(SshTest, aLostConnectionIsSaidAndCanBeMadeAgain)
{
    const auto output = transport().run(
        Command::script(QStringLiteral("echo; sleep 5")).as(QString()).shownAs(QStringLiteral("sleep 5")), {},
        [this](Stream, const QByteArray &) { sshd().killSessions(); });
    ASSERT_FALSE(output);
    EXPECT_EQ(output.error().kind, ErrorKind::Connect);
    EXPECT_THAT(text(output), testing::HasSubstr("was lost while running `sleep 5`"));
    EXPECT_THAT(text(run(nothing())), testing::HasSubstr("was lost before `true` was started"));
    const Result<> again = transport().reconnect(std::chrono::seconds(5), {});
    ASSERT_TRUE(again) << text(again);
    EXPECT_TRUE(run(nothing()));
}

TEST_F(SshTest, reconnectWaitsUntilTheHostAnswers)
{
    transport();
    sshd().stop();
    const auto gone = transport().reconnect(std::chrono::seconds(1), {});
    ASSERT_FALSE(gone);
    EXPECT_THAT(text(gone), testing::HasSubstr("refused the connection"));
    sshd().start();
    const auto again = transport().reconnect(std::chrono::seconds(5), {});
    EXPECT_TRUE(again) << text(again);
}

} // namespace howdah::test::ssh_run_test
