#include "core/plan/recipes/packages/covered_versions.h"

#include "tests/unit/plan/scenarios.h"

#include <gmock/gmock.h>

namespace howdah::test::covered_versions_test {
namespace {

using testing::HasSubstr;

/// The check of a major upgrade installs the new version's packages, possibly weeks before the upgrade.
void expectBothVersionsIn(Release release, const QString &file, const std::string &marker)
{
    Project project = plainProject();
    project.packages.source = PackageSource::Pgdg;
    project.postgres.version = 17;
    Simulation simulation(project, release);
    simulation.facts["pg1"].files["/usr/bin/unattended-upgrade"].kind =
        release == Release::Debian13 ? FileKind::File : FileKind::Absent;
    const auto installing = [](const Step &step) { return step.id == "pg1/packages"; };
    simulation.run(installing);
    simulation.project.postgres.version = 18;
    simulation.run(installing);
    const std::string both = contentIn(simulation.facts["pg1"], file).toStdString();
    EXPECT_THAT(both, testing::AllOf(HasSubstr(marker + "17"), HasSubstr(marker + "18")));
    simulation.project.postgres.version = 17;
    EXPECT_EQ(simulation.plan().find("pg1/packages"), nullptr);

    simulation.facts["pg1"].installed.removeIf([](const auto &package) { return package.key().contains("18"); });
    simulation.run(installing);
    EXPECT_THAT(contentIn(simulation.facts["pg1"], file).toStdString(), testing::Not(HasSubstr(marker + "18")));
}

TEST(CoveredVersions, UnattendedUpgradesLeaveBothVersionsAlone)
{
    expectBothVersionsIn(Release::Debian13, "/etc/apt/apt.conf.d/95howdah-unattended", "\"postgresql-");
}

TEST(CoveredVersions, BothVersionsKeepTheirRepository)
{
    expectBothVersionsIn(Release::Rocky9, "/etc/yum.repos.d/howdah-pgdg.repo", "[howdah-pgdg");
}

} // namespace
} // namespace howdah::test::covered_versions_test
