#include "core/history/log_watch.h"

#include "tests/support/fake_transport.h"
#include "tests/support/journal_entry.h"
#include "tests/unit/cluster/live_cluster.h"

#include <gtest/gtest.h>

namespace howdah::test::log_watch_test {
namespace {

std::string wordsOf(const std::vector<HostLine> &lines)
{
    QStringList words;
    for (const HostLine &line : lines)
        words << line.text.section(": ", -1);
    return words.join(' ').toStdString();
}

TEST(MergedLog, SortsInWhatComesLateAndMovesNothingForAMoment)
{
    MergedLog log;
    log.add({{20'000, 0, "c"}, {10'000, 0, "a"}});
    EXPECT_EQ(log.add({{15'000, 1, "b"}}), 0U);
    EXPECT_EQ(log.add({{19'900, 1, "d"}}), 3U);
    EXPECT_EQ(wordsOf(log.lines()), "a b c d");
    EXPECT_EQ(log.wholeSince(), std::nullopt);
}

TEST(MergedLog, KnowsSinceWhenItHasEveryLine)
{
    MergedLog log(4);
    log.add({{2, 0, "b", true}, {1, 1, "a", true}, {3, 1, "c"}});
    EXPECT_EQ(log.wholeSince(), 2);
    EXPECT_EQ(log.add({{4, 0, "d"}, {5, 0, "e"}}), 0U);
    EXPECT_EQ(wordsOf(log.lines()), "d e");
    EXPECT_EQ(log.wholeSince(), 4);
}

TEST(LogWatch, GoesOnWhereAHostWasLostButNotAfterARefusal)
{
    const auto host = std::make_shared<FakeHost>("pg2");
    host->expect({.contains = "--reverse", .out = logged(2, "b") + logged(1, "a")});
    host->expect({.contains = "--after-cursor=at2", .out = logged(3, "c") + "{\"half", .status = followedLongEnough});
    host->expect({.contains = "--after-cursor=at3", .error = Error{ErrorKind::Connect, "lost", {}, {}}});
    host->expect({.contains = "--after-cursor=at3", .out = logged(4, "d"), .status = followedLongEnough});
    host->expect({.contains = "--after-cursor=at4", .error = Error{ErrorKind::Auth, "refused", {}, {}}});
    LogWatch watch(LiveCluster().project, {.host = "pg2", .retry = {}}, {});
    watch.run(fakeTransportFactory({host}), {}, {});
    const LogWatch::News news = watch.take();
    EXPECT_EQ(wordsOf(news.lines), "a b c d");
    EXPECT_EQ(news.troubles.value("pg2").what, "refused");
    EXPECT_EQ(host->connects(), 2);
}

TEST(LogWatch, AsksWhoHasTheUnitAndShowsNoSecret)
{
    const auto host = std::make_shared<FakeHost>("lb1");
    host->expect({.contains = "--until=@9.", .out = logged(1, "tried hunter2\n\x1b[31magain")});
    Redactor redactor;
    redactor.add(Secret(QByteArray("hunter2")));
    LogWatch watch(LiveCluster().project, {{}, "haproxy.service", QDateTime::fromSecsSinceEpoch(9), 1}, redactor);
    EXPECT_EQ(watch.take().awaited, QStringList{"lb1"});
    watch.run(fakeTransportFactory({host}), {}, {});
    EXPECT_EQ(watch.take().lines, (std::vector<HostLine>{{1000, 3, "patroni[812]: tried ••••• again", true}}));
}

} // namespace
} // namespace howdah::test::log_watch_test
