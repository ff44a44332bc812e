#include "core/cluster/config/config_effect.h"

#include "core/workflow/operation/operation_handler.h"

#include <gtest/gtest.h>

namespace howdah::test::config_effect_test {
namespace {

TEST(ConfigEffects, AreToldApart)
{
    const QJsonObject changes{
        {"ttl", 45},
        {"postgresql",
         QJsonObject{
             {"parameters", QJsonObject{{"max_connections", 300}, {"work_mem", "64MB"}, {"MaX_Wal_Senders", 12}}},
             {"pg_hba", QJsonArray{"host all all 10.0.0.0/8 scram-sha-256"}},
             {"use_pg_rewind", true}}}};
    const ConfigEffect effect = configEffect(changes);
    EXPECT_EQ(effect.restart, (QStringList{"MaX_Wal_Senders", "max_connections"}));
    EXPECT_EQ(effect.reload, QStringList{"work_mem"});
    EXPECT_EQ(effect.patroni, (QStringList{"use_pg_rewind", "ttl"}));
    EXPECT_TRUE(effect.hostRules);
    EXPECT_FALSE(configEffect({{"ttl", 20}}).hostRules);
}

TEST(ConfigEffects, OfAKeyForOneRoleAreThoseOfItsBaseKey)
{
    const QJsonObject server{{"parameters_primary", QJsonObject{{"shared_buffers", "2GB"}}},
                             {"parameters_standby_leader", QJsonObject{{"work_mem", "64MB"}}},
                             {"pg_hba_replica", QJsonArray{"host all all all reject"}}};
    const ConfigEffect effect = configEffect({{"postgresql", server}});
    EXPECT_EQ(effect.restart, QStringList{"shared_buffers"});
    EXPECT_EQ(effect.reload, QStringList{"work_mem"});
    EXPECT_EQ(effect.patroni, QStringList());
    EXPECT_TRUE(effect.hostRules);
}

TEST(ConfigEffects, StandInTheForecast)
{
    const OperationForecast seen =
        forecast(PatchConfig{{{"postgresql", QJsonObject{{"parameters", QJsonObject{{"shared_buffers", "2GB"}}}}}}},
                 newProject(), {});
    EXPECT_EQ(seen.effects.last(), "Takes effect after a rolling restart: shared_buffers.");
}

} // namespace
} // namespace howdah::test::config_effect_test
