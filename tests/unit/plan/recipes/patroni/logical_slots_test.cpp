// Nobody's logical replication slots are dropped unasked, and those of the project go along to a new leader.

#include "tests/unit/plan/scenarios.h"

#include "core/project/availability/withheld_slots.h"

#include <gtest/gtest.h>

namespace howdah::test::logical_slots_test {
namespace {

QJsonObject configOf(const Simulation &simulation)
{
    return simulation.facts["pg1"].patroniConfig.value_or(QJsonObject());
}

TEST(LogicalSlots, GoAlongWhereTheProjectNamesThem)
{
    Project project = fullProject();
    project.postgres.logicalSlots = {{"cdc", "app"}};
    Simulation simulation(project);
    simulation.run();
    const QJsonObject config = configOf(simulation);
    EXPECT_EQ(config["slots"]["cdc"]["type"], "logical");
    EXPECT_EQ(config["slots"]["cdc"]["database"], "app");
    EXPECT_EQ(config["slots"]["cdc"]["plugin"], "pgoutput");
    EXPECT_EQ(config["postgresql"]["parameters"]["wal_level"], "logical");
    EXPECT_FALSE(config["postgresql"]["parameters"].toObject().contains("max_slot_wal_keep_size"));
    EXPECT_EQ(config["ignore_slots"][0]["type"], "logical");
    EXPECT_TRUE(simulation.plan().steps.empty());
}

TEST(LogicalSlots, AWithheldSlotIsNotDrift)
{
    Project project = fullProject();
    project.postgres.logicalSlots = {{"cdc", "app"}};
    Simulation simulation(project);
    simulation.run();
    for (HostFacts &host : simulation.facts) {
        if (host.patroniConfig)
            host.patroniConfig->insert(withheldSlotsKey, host.patroniConfig->take(declaredSlotsKey));
    }
    EXPECT_TRUE(simulation.plan().steps.empty());
    simulation.project.postgres.logicalSlots.push_back({"audit", "app"});
    simulation.run();
    EXPECT_EQ(slotNames(declaredSlotsIn(configOf(simulation))), QStringList{"audit"});
}

TEST(LogicalSlots, WhatADbaHasPatroniIgnoreStays)
{
    Simulation simulation(fullProject());
    simulation.run();
    const QJsonArray own{QJsonObject{{"name", "barman"}, {"type", "physical"}}};
    for (HostFacts &host : simulation.facts) {
        if (host.patroniConfig)
            host.patroniConfig->insert("ignore_slots", own);
    }
    simulation.run();
    EXPECT_EQ(configOf(simulation)["ignore_slots"].toArray(), own);
}

} // namespace
} // namespace howdah::test::logical_slots_test
