// Project files with a fault: whom it stops. What a deployment cannot do with is often nothing to whoever tends the cluster.

#include "core/project/file/project_file.h"

#include "tests/support/case_files.h"

namespace howdah::test::usable_files_test {
namespace {

QString stops(const Finding &finding)
{
    return isInTheWay(finding, Purpose::Tend)     ? QStringLiteral("stops everything")
           : isInTheWay(finding, Purpose::Deploy) ? QStringLiteral("stops a deployment")
                                                  : QStringLiteral("stops nothing");
}

class UsableFile : public testing::TestWithParam<std::string> {};

TEST_P(UsableFile, StopsOnlyWhatDependsOnIt)
{
    const QString name = QString::fromStdString(GetParam());
    const QString stem = caseFolder("project/usable/") + name;
    const Result<ProjectReading> reading = readProjectText(readAll(stem + ".howdah"), name + ".howdah");
    ASSERT_TRUE(reading) << describe(reading.error()).toStdString();
    QString told;
    const auto tell = [&](const Finding &finding, const QString &text) {
        told += QStringLiteral("%1: %2\n  %3\n").arg(stops(finding), text, finding.hint);
    };
    for (const ReadFault &fault : reading->faults)
        tell(fault.finding, fault.error.what);
    for (const Finding &finding : validate(reading->project)) {
        if (finding.severity == Severity::Problem)
            tell(finding, finding.field + ": " + finding.text);
    }
    if (reading->project.backup.type != RepositoryType::None)
        told += QStringLiteral("kept: %1 days\n").arg(reading->project.backup.retainDays);
    expectGolden(stem + ".txt", told);
}

INSTANTIATE_TEST_SUITE_P(Cases, UsableFile, testing::ValuesIn(caseNames("project/usable", ".howdah")), testName);

TEST(UsableFile, IsWrittenWithoutItsFormerKey)
{
    const QString name = caseFolder("project/usable/former-retain-full.howdah");
    const Result<Project> project = loadProject(name);
    ASSERT_TRUE(project) << describe(project.error()).toStdString();
    const Result<ProjectReading> again = readProjectText(formatProject(*project), "again.howdah");
    ASSERT_TRUE(again);
    EXPECT_TRUE(again->faults.empty());
    EXPECT_EQ(again->project, *project);
}

} // namespace
} // namespace howdah::test::usable_files_test
