#include "core/cluster/config/config_drift.h"

#include "core/project/availability/effective_patroni.h"

#include <gtest/gtest.h>

namespace howdah::test::config_drift_test {
namespace {

QJsonObject asWanted()
{
    return {{"ttl", 30},
            {"loop_wait", 5},
            {"primary_start_timeout", 25},
            {"failsafe_mode", true},
            {"retry_timeout", 10},
            {"maximum_lag_on_failover", 1048576},
            {"postgresql", QJsonObject{{"use_pg_rewind", true},
                                       {"parameters", QJsonObject{{"work_mem", "64MB"}, {"max_connections", 200}}}}}};
}

Project asynchronousProject()
{
    Project project = newProject();
    project.patroni.synchronousMode = SynchronousMode::Off;
    return project;
}

TEST(ConfigDrift, AutomaticSettingsAreComparedByTheirEffectiveValues)
{
    QJsonObject config = asWanted();
    config["synchronous_mode"] = true;
    config["maximum_lag_on_failover"] = unlimitedLag;
    EXPECT_TRUE(configDrift(newProject(), config, {}, {3, 0, 2}).empty());
    config["synchronous_mode"] = "quorum";
    config["retry_timeout"] = 5;
    config["primary_start_timeout"] = 0;
    const std::vector<DriftItem> drift = configDrift(newProject(), config, {}, {4, 0, 7});
    ASSERT_EQ(drift.size(), 1U);
    EXPECT_EQ(drift.front().setting, "ttl");
    Project project = newProject();
    drift.front().adopt(project);
    EXPECT_TRUE(configDrift(project, config, {}, {4, 0, 7}).empty()) << "the other times keep their values";
}

TEST(ConfigDrift, WhatTheProjectDoesNotNameIsTheDbasOwn)
{
    Project project = asynchronousProject();
    EXPECT_TRUE(configDrift(project, asWanted()).empty());
    project.postgres.parameters = {{"max_connections", "200"}};
    EXPECT_TRUE(configDrift(project, asWanted()).empty()) << "200 and \"200\" are the same to PostgreSQL";
}

TEST(ConfigDrift, WhatTheNextDeploymentWouldSetIsCompared)
{
    const Project project = asynchronousProject();
    const QMap<QString, QString> deployed = {{"work_mem", "30MB"}, {"max_connections", "200"}, {"jit", "off"}};
    const std::vector<DriftItem> drift = configDrift(project, asWanted(), deployed);
    ASSERT_EQ(drift.size(), 2U);
    EXPECT_EQ(drift[1].setting, "postgresql.parameters.work_mem");
    EXPECT_EQ(drift[1].wanted, "30MB");
    EXPECT_EQ(drift[1].found, "64MB");
    Project taken = project;
    ASSERT_TRUE(drift[1].adopt);
    drift[1].adopt(taken);
    EXPECT_EQ(taken.postgres.parameters.value("work_mem"), "64MB");
}

TEST(ConfigDrift, AChangeIsTakenIntoTheProjectAsFarAsItCanHaveIt)
{
    Project project = asynchronousProject();
    project.postgres.parameters = {{"jit", "off"}};
    const QJsonObject parameters{{"work_mem", "48MB"}, {"jit", QJsonValue()}, {"ssl", "off"}};
    QJsonObject after = asWanted();
    after.insert("ttl", 45);
    takeIntoProject(project, {{"ttl", 45}, {"postgresql", QJsonObject{{"parameters", parameters}}}}, after);
    EXPECT_EQ(project.patroni.ttl, 45);
    EXPECT_EQ(project.postgres.parameters, (QMap<QString, QString>{{"work_mem", "48MB"}}));
}

TEST(ConfigDrift, ASecretIsNotCopiedAndNotReverted)
{
    Project project;
    project.postgres.parameters = {{"app.api_key", "FAKE-old"}};
    const QJsonObject changes{
        {"postgresql", QJsonObject{{"parameters", QJsonObject{{"app.api_key", "FAKE-new"}, {"app.salt", "FAKE-2"}}}}}};
    const std::vector<DriftItem> drift = configDrift(project, changes);
    const auto item = std::ranges::find(drift, QString("postgresql.parameters.app.api_key"), &DriftItem::setting);
    ASSERT_NE(item, drift.end());
    EXPECT_TRUE(item->isSecret && !item->adopt);
    EXPECT_EQ(secretParametersIn(changes), (QStringList{"app.api_key", "app.salt"}));
    takeIntoProject(project, changes, changes);
    EXPECT_TRUE(project.postgres.parameters.isEmpty());
    EXPECT_EQ(project.postgres.unmanagedParameters, QStringList{"app.api_key"});
}

TEST(ConfigDrift, EachItemHasBothWaysOut)
{
    Project project = asynchronousProject();
    project.patroni.ttl = 20;
    project.postgres.parameters = {{"work_mem", "128MB"}, {"jit", "off"}};
    const std::vector<DriftItem> drift = configDrift(project, asWanted());
    ASSERT_EQ(drift.size(), 3U);
    EXPECT_EQ(drift[0].setting, "ttl");
    EXPECT_EQ(drift[0].wanted, "20");
    EXPECT_EQ(drift[0].found, "30");
    EXPECT_EQ(drift[0].apply.changes, (QJsonObject{{"ttl", 20}}));
    EXPECT_EQ(drift[1].setting, "postgresql.parameters.jit");
    EXPECT_EQ(drift[1].found, "");
    for (const DriftItem &item : drift)
        item.adopt(project);
    EXPECT_EQ(project.patroni.ttl, 30);
    EXPECT_EQ(project.postgres.parameters, (QMap<QString, QString>{{"work_mem", "64MB"}}));
    EXPECT_TRUE(configDrift(project, asWanted()).empty());
}

TEST(ConfigDrift, ANumberThatAProjectCannotHaveCannotBeAdopted)
{
    for (const QJsonValue &ttl : {QJsonValue(29.5), QJsonValue(1e12), QJsonValue("30")}) {
        QJsonObject config = asWanted();
        config.insert("ttl", ttl);
        const std::vector<DriftItem> drift = configDrift(asynchronousProject(), config);
        ASSERT_EQ(drift.size(), 1U) << ttl.toVariant().toString().toStdString();
        EXPECT_FALSE(drift[0].adopt);
        EXPECT_EQ(drift[0].apply.changes, (QJsonObject{{"ttl", 30}}));
    }
}

TEST(ConfigDrift, QuorumCommitThatWasSetByHandCanBeCopied)
{
    QJsonObject config = asWanted();
    config.insert("synchronous_mode", "quorum");
    const std::vector<DriftItem> drift = configDrift(asynchronousProject(), config);
    ASSERT_EQ(drift.size(), 1U);
    EXPECT_EQ(drift[0].found, "quorum");
    Project project = asynchronousProject();
    project.patroni.hasAutomaticTiming = false;
    drift[0].adopt(project);
    config["maximum_lag_on_failover"] = unlimitedLag;
    EXPECT_TRUE(configDrift(project, config).empty());

    project.patroni.synchronousNodeCount = 2;
    config.remove("synchronous_mode");
    const std::vector<DriftItem> turnedOff = configDrift(project, config);
    ASSERT_EQ(turnedOff.size(), 1U);
    EXPECT_EQ(turnedOff[0].apply.changes["synchronous_mode"], "quorum");
    turnedOff[0].adopt(project);
    project.patroni.hasAutomaticTiming = true;
    EXPECT_EQ(project.patroni, asynchronousProject().patroni) << "the keys that require synchronous mode are cleared";

    config = asWanted();
    config.insert("synchronous_mode", true);
    config.insert("synchronous_mode_strict", true);
    EXPECT_EQ(configDrift(asynchronousProject(), config).front().found, "strict");
    config.insert("synchronous_mode", "off");
    EXPECT_TRUE(configDrift(asynchronousProject(), config).empty());
}

TEST(ConfigDrift, OnlyManagedFailoverKeysAreCompared)
{
    QJsonObject config = asWanted();
    config.insert("failsafe_mode", true);
    config.insert("primary_start_timeout", 10);
    Project project = asynchronousProject();
    project.patroni.failsafeMode = FailsafeMode::Unmanaged;
    project.patroni.primaryStartTimeout.reset();
    EXPECT_TRUE(configDrift(project, config).empty());

    project = asynchronousProject();
    config.remove("failsafe_mode");
    config.remove("primary_start_timeout");
    const std::vector<DriftItem> drift = configDrift(project, config);
    ASSERT_EQ(drift.size(), 2U) << "an absent key has Patroni's default";
    EXPECT_EQ(drift[0].found, "300");
    EXPECT_EQ(drift[1].apply.changes, (QJsonObject{{"failsafe_mode", true}}));
    config.insert("primary_start_timeout", 10);
    takeIntoProject(project, {{"primary_start_timeout", 10}}, config);
    EXPECT_EQ(project.patroni.primaryStartTimeout, 10);
}

TEST(ConfigDrift, SomethingThatIsNoNumberCannotBeAdoptedEither)
{
    QJsonObject config = asWanted();
    config.insert("ttl", "soon");
    const std::vector<DriftItem> drift = configDrift(asynchronousProject(), config);
    ASSERT_EQ(drift.size(), 1U);
    EXPECT_FALSE(drift[0].adopt);
}

TEST(ServerDrift, NamesTheMemberAndWhereTheValueComesFrom)
{
    using Why = UnmetSetting::Why;
    Project project = asynchronousProject();
    const SettingsSeen seen{{{"pg1", "work_mem", "64MB", "1GB", Why::Overridden, "/data/postgresql.auto.conf"},
                             {"pg1", "archive_command", "true", "false", Why::Overridden, "/data/postgresql.auto.conf"},
                             {"pg2", "jit", "off", "on", Why::AwaitsRestart},
                             {"pg2", "shared_bufers", "8GB", "", Why::Refused}},
                            {}};
    const std::vector<DriftItem> drift = serverDrift(project, seen);
    ASSERT_EQ(drift.size(), 4U);
    EXPECT_EQ(drift[0].setting, "pg1: work_mem");
    EXPECT_EQ(drift[0].wanted, "64MB");
    EXPECT_EQ(drift[0].found, "1GB");
    EXPECT_TRUE(drift[0].cause.contains("postgresql.auto.conf"));
    EXPECT_TRUE(drift[0].isResetByDeploy);
    EXPECT_FALSE(drift[1].adopt) << "it is controlled by the backup settings";
    EXPECT_FALSE(drift[2].adopt);
    EXPECT_FALSE(drift[2].isResetByDeploy);
    EXPECT_FALSE(drift[3].adopt);
    EXPECT_TRUE(drift[3].cause.contains("Patroni or PostgreSQL")) << "it is unknown which of them";
    drift[0].adopt(project);
    EXPECT_EQ(project.postgres.parameters.value("work_mem"), "1GB");
}

} // namespace
} // namespace howdah::test::config_drift_test
