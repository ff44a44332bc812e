#include "core/facts/postgres/unmet_settings.h"

#include "core/facts/live/live_parser.h"

#include <gtest/gtest.h>

#include <ostream>

namespace howdah::test::unmet_settings_test {
namespace {

using Why = UnmetSetting::Why;

/// As PostgreSQL 15 has answered, with its own data directory.
HostFacts member()
{
    HostFacts facts;
    facts.host = "pg1";
    facts.settings = parseSettings(R"({"faults": null, "settings": {
"jit": {"type": "bool", "value": "on", "source": "default"},
"work_mem": {"file": "/data/postgresql.auto.conf", "type": "integer", "unit": "kB", "value": "1048576", "source": "configuration file"},
"shared_buffers": {"file": "/data/postgresql.auto.conf", "type": "integer", "unit": "8kB", "value": "16384", "source": "configuration file", "restart": "1GB"},
"huge_pages": {"file": "/data/postgresql.conf", "type": "enum", "value": "try", "source": "configuration file", "restart": "off"},
"random_page_cost": {"type": "real", "value": "4", "source": "default"},
"wal_buffers": {"type": "integer", "unit": "8kB", "value": "512", "source": "override", "file": "/data/postgresql.conf"},
"statement_timeout": {"file": "/data/postgresql.conf", "type": "integer", "unit": "ms", "value": "7min"},
"max_connections": {"file": "/data/postgresql.conf", "type": "integer", "value": "77", "source": "command line", "restart": "100"}}})");
    return facts;
}

struct Case {
    const char *name;
    const char *wanted;
    std::optional<Why> why;
    const char *inForce = "";
    const char *next = "";
};

TEST(UnmetSettings, RestOnWhatTheServerGoesBy)
{
    for (const Case &one : std::vector<Case>{
             {"jit", "true", std::nullopt},
             {"work_mem", "1GB", std::nullopt},
             {"work_mem", "64MB", Why::Overridden, "1GB"},
             {"shared_buffers", "128MB", Why::Overridden, "128MB", "1GB"},
             {"shared_buffers", "1024MB", Why::AwaitsRestart, "128MB"},
             {"huge_pages", "off", Why::AwaitsRestart, "try"},
             {"random_page_cost", "1,1", Why::Refused, "4"},
             {"wal_buffers", "-1", std::nullopt},
             {"statement_timeout", "420s", std::nullopt},
             {"max_connections", "77", std::nullopt},
             {"max_connections", "100", Why::AwaitsRestart, "77"},
             {"max_connections", "20", Why::Refused, "77"},
             {"shared_bufers", "8GB", Why::Refused, ""},
             {"cron.database_name", "app", std::nullopt},
         }) {
        SCOPED_TRACE(testing::Message() << one.name << ": " << one.wanted);
        const std::vector<UnmetSetting> found = unmetSettings({{one.name, one.wanted}}, member());
        ASSERT_EQ(found.size(), one.why ? 1U : 0U);
        if (!one.why)
            continue;
        EXPECT_EQ(found[0].why, *one.why);
        EXPECT_EQ(found[0].member, "pg1");
        EXPECT_EQ(found[0].inForce, one.inForce);
        EXPECT_EQ(found[0].next, one.next);
        EXPECT_EQ(found[0].file, *one.why == Why::Overridden ? "/data/postgresql.auto.conf" : "");
    }
}

TEST(UnmetSettings, WhatAlterSystemHasSetOnOneMemberLeavesWithTheLeadership)
{
    const auto other = [](const char *name, const char *workMemory, const char *readOnly) {
        HostFacts facts = member();
        facts.host = name;
        facts.settings->inForce = {
            {"work_mem", {workMemory, {"integer", "kB"}, "configuration file", "/data/postgresql.auto.conf"}},
            {"restore_command", {name, {"string", ""}, "configuration file", "/data/postgresql.auto.conf"}},
            {"default_transaction_read_only",
             {readOnly, {"bool", ""}, "configuration file", "/data/postgresql.auto.conf"}}};
        return facts;
    };
    const ClusterFacts alike{{"pg1", other("pg1", "4096", "off")}, {"pg2", other("pg2", "4096", "off")}};
    EXPECT_TRUE(ownSettings({}, alike).empty());
    const ClusterFacts facts{{"pg1", other("pg1", "65536", "on")}, {"pg2", other("pg2", "4096", "on")}};
    const std::vector<UnmetSetting> found = ownSettings({}, facts);
    ASSERT_EQ(found.size(), 4U) << "with the second one nobody writes anywhere";
    EXPECT_EQ(found[0].name, "default_transaction_read_only");
    EXPECT_TRUE(stopsWrites(found[0]));
    EXPECT_EQ(found[1].inForce, "64MB");
    EXPECT_EQ(found[1].why, Why::Alone);
    EXPECT_FALSE(stopsWrites(found[1]));
    EXPECT_EQ(ownSettings({{"work_mem", "64MB"}}, facts).size(), 2U) << "the cluster has a value, which is compared";
}

TEST(UnmetSettings, NothingIsSaidOfAServerThatWasNotSeen)
{
    HostFacts facts = member();
    facts.settings.reset();
    EXPECT_TRUE(unmetSettings({{"work_mem", "64MB"}}, facts).empty());
    EXPECT_FALSE(parseSettings("psql: error: connection refused"));
    EXPECT_FALSE(parseSettings("{\"settings\": null}"));
}

TEST(UnmetSettings, AreWantedByTheDynamicConfiguration)
{
    const QJsonObject config{
        {"postgresql", QJsonObject{{"parameters", QJsonObject{{"Jit", true}, {"max_connections", 77}, {"gone", {}}}}}}};
    EXPECT_EQ(parametersIn(config), (QMap<QString, QString>{{"jit", "true"}, {"max_connections", "77"}}));
}

TEST(SettingsSeen, OfAServerThatDoesNotTellIsNothingFine)
{
    HostFacts leader = member();
    leader.patroni = QJsonObject{{"role", "primary"}};
    leader.patroniConfig = QJsonObject{{"postgresql", QJsonObject{{"parameters", QJsonObject{{"work_mem", "64MB"}}}}}};
    HostFacts replica = leader;
    replica.host = "pg2";
    replica.patroni->insert("role", "replica");
    replica.patroniConfig = QJsonObject(); // as it read it last
    HostFacts silent = replica;
    silent.host = "pg3";
    silent.settings.reset();
    const SettingsSeen seen = settingsSeen({{"pg1", leader}, {"pg2", replica}, {"pg3", silent}, {"lb1", {}}});
    ASSERT_EQ(seen.unmet.size(), 2U);
    EXPECT_EQ(seen.unmet[1].member, "pg2");
    EXPECT_TRUE(seen.mayStillArrive());
    EXPECT_EQ(seen.silent, QStringList{"pg3"});
}

} // namespace
} // namespace howdah::test::unmet_settings_test
