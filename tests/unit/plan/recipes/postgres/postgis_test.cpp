#include "tests/unit/plan/scenarios.h"

#include <gtest/gtest.h>

namespace howdah::test::postgis_test {
namespace {

QString createdWith(const QStringList &excluded, const QStringList &listed = {"postgis"})
{
    Project project = plainProject();
    project.postgres.extensions = {"postgis"};
    project.postgres.databases = {{"app", "app", listed}};
    project.postgres.postgisExclude = excluded;
    Simulation cluster = converged(plainProject());
    cluster.project = project;
    const Plan plan = cluster.plan();
    const QString prefix = "Create database app with ";
    for (const Step &step : plan.steps) {
        for (const Change &change : step.changes) {
            if (change.summary.startsWith(prefix))
                return change.summary.mid(prefix.size());
        }
    }
    return {};
}

TEST(Postgis, ExcludedExtensionsAreNotCreated)
{
    EXPECT_EQ(createdWith({}), "postgis, postgis_topology, fuzzystrmatch, address_standardizer, "
                               "address_standardizer_data_us, postgis_tiger_geocoder");
    EXPECT_EQ(createdWith({"fuzzystrmatch", "address_standardizer", "address_standardizer_data_us"}),
              "postgis, postgis_topology");
}

TEST(Postgis, AnExtensionThatADatabaseListsIsCreatedAnyway)
{
    EXPECT_TRUE(createdWith({"postgis_topology"}, {"postgis", "postgis_topology"}).endsWith("postgis_topology"));
}

TEST(Postgis, ExcludingAnExistingExtensionChangesNothing)
{
    Simulation cluster = converged(fullProject());
    cluster.project.postgres.postgisExclude = {"postgis_tiger_geocoder"};
    EXPECT_TRUE(cluster.plan().isEmpty());
}

} // namespace
} // namespace howdah::test::postgis_test
