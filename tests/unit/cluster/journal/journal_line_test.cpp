#include "core/cluster/journal/journal_line.h"

#include <gtest/gtest.h>

#include <QJsonDocument>
#include <QJsonObject>

namespace howdah::test::journal_line_test {
namespace {

TEST(JournalLine, has_its_time_and_no_host)
{
    EXPECT_EQ(parseJournalLine(R"({"__CURSOR": "s=1", "__REALTIME_TIMESTAMP": "1763867678250000", "_PID": "812",
                                   "SYSLOG_IDENTIFIER": "patroni", "MESSAGE": "INFO: no action"})"),
              (JournalLine{1763867678250, "patroni[812]: INFO: no action", "s=1"}));
    EXPECT_TRUE(
        parseJournalLine(R"({"__REALTIME_TIMESTAMP": "1000", "MESSAGE": [255, 111, 107]})").text.endsWith("ok"));
}

TEST(JournalLine, ShowsTheJsonOfEtcdAsText)
{
    const auto shown = [](const char *message) {
        const QJsonObject entry{
            {"__REALTIME_TIMESTAMP", "1000"}, {"SYSLOG_IDENTIFIER", "etcd"}, {"_PID", "7"}, {"MESSAGE", message}};
        return parseJournalLine(QJsonDocument(entry).toJson()).text;
    };
    EXPECT_EQ(
        shown(
            R"({"level":"warn","ts":"2026-05-01T10:00:00Z","caller":"a.go:1","msg":"slow","took":"2s","peers":[1,2]})"),
        "etcd[7]: WARNING: slow (peers=[1,2], took=2s)");
    EXPECT_EQ(shown(R"({"order":1})"), R"(etcd[7]: {"order":1})");
}

TEST(JournalLine, of_another_form_is_text)
{
    EXPECT_EQ(parseJournalLine("-- No entries --"), (JournalLine{0, "-- No entries --"}));
    EXPECT_EQ(parseJournalLine(""), (JournalLine{0, ""}));
    EXPECT_EQ(parseJournalLine("1763867678.25"), (JournalLine{0, "1763867678.25"}));
}

TEST(JournalLine, a_number_that_is_no_time_is_text)
{
    for (const char *time : {"17638535217638535226", "1e300", "nan", "-5000"})
        EXPECT_EQ(parseJournalLine(QStringLiteral(R"({"__REALTIME_TIMESTAMP": "%1"})").arg(time)).when, 0) << time;
}

TEST(JournalLine, units_by_role)
{
    Project project;
    project.cluster = "prod";
    Host host;
    host.roles = {Role::Postgres, Role::Etcd};
    EXPECT_EQ(clusterUnits(project, host),
              (QStringList{"patroni_prod.service", "etcd.service", "member_check_prod.service"}));
}

TEST(JournalLine, are_read_to_the_end_of_a_millisecond)
{
    EXPECT_EQ(journalUntil({"etcd.service"}, 50, QDateTime::fromMSecsSinceEpoch(1763867678025)).argv().last(),
              "--until=@1763867678.025999");
}

} // namespace
} // namespace howdah::test::journal_line_test
