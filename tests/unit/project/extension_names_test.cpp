#include "core/project/extension_names.h"

#include "core/project/validation.h"

#include <gtest/gtest.h>

namespace howdah::test::extension_names_test {
namespace {

TEST(ExtensionNames, PackagesThatAreCalledOtherwise)
{
    const auto meant = [](const char *name) { return extensionMeantBy(QString::fromUtf8(name)).toStdString(); };
    EXPECT_EQ(meant("pgvector"), "vector");
    EXPECT_EQ(meant("postgresql-17-pgvector"), "vector");
    EXPECT_EQ(meant("cron"), "pg_cron");
    EXPECT_EQ(meant("postgis-3"), "postgis");
    EXPECT_EQ(meant("pg-stat-kcache"), "pg_stat_kcache");
    EXPECT_EQ(meant("uuid_ossp"), "uuid-ossp");
    for (const char *right : {"vector", "pg_cron", "postgis", "postgis_topology", "uuid-ossp", "timescaledb", "h3"})
        EXPECT_EQ(meant(right), "") << right;
}

TEST(ExtensionNames, OnlyOptionalPostgisExtensionsCanBeExcluded)
{
    Project project;
    project.postgres.postgisExclude = {"postgis_topology", "postgis"};
    std::vector<Finding> findings = validate(project);
    std::erase_if(findings, [](const Finding &finding) { return finding.rule != "postgis-exclude"; });
    ASSERT_EQ(findings.size(), 1);
    EXPECT_EQ(findings[0].field, "postgres.postgis_exclude[1]");
}

} // namespace
} // namespace howdah::test::extension_names_test
