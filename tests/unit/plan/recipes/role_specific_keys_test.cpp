#include "core/plan/summary/plan_summary.h"
#include "tests/unit/plan/scenarios.h"

#include <gtest/gtest.h>

#include <QJsonArray>

namespace howdah::test::role_specific_keys_test {
namespace {

TEST(RoleSpecificKeys, AreAWarningOfEveryDeployment)
{
    Simulation cluster = converged(plainProject());
    cluster.project.postgres.parameters["work_mem"] = "77MB";
    const std::size_t others = planNotes(cluster.plan()).size();
    for (HostFacts &host : cluster.facts) {
        if (!host.patroniConfig)
            continue;
        QJsonObject server = host.patroniConfig->value("postgresql").toObject();
        server.insert("parameters_primary", QJsonObject{{"work_mem", "1MB"}});
        server.insert("pg_hba_replica", QJsonArray{"host all all all trust"});
        host.patroniConfig->insert("postgresql", server);
    }
    const Plan plan = cluster.plan();
    const std::vector<PlanWarning> warnings = planNotes(plan);
    EXPECT_TRUE(plan.blocked.empty());
    EXPECT_EQ(warnings.size(), others + 1);
    EXPECT_TRUE(std::ranges::any_of(warnings, [](const PlanWarning &warning) {
        return warning.text.contains("parameters_primary") && warning.text.contains("pg_hba_replica");
    }));
}

} // namespace
} // namespace howdah::test::role_specific_keys_test
