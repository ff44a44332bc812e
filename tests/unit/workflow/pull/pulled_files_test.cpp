#include "core/workflow/pull/pulled_files.h"

#include "core/record/local_origin.h"
#include "tests/support/local_script.h"
#include "tests/unit/plan/plan_fixture.h"
#include "tests/unit/workflow/fake_cluster.h"

#include <gtest/gtest.h>

namespace howdah::test::pulled_files_test {
namespace {

TEST(PulledFiles, AreStoredUnderNamesOfHowdahsChoice)
{
    const FakeCluster temporaryHome;
    Project project = fullProject();
    project.backup.s3.caFile = "/home/alice/ca.pem";
    project.packages.folder = "/home/alice/packages";
    project = sharedProject(project);
    HostFacts member;
    member.files["/etc/pgbackrest-ca.pem"].content = Secret(QByteArray("certificate"));

    const Result<QStringList> notes = pullFiles(project, missingFiles(project), {{"pg1", member}});
    ASSERT_TRUE(notes);
    EXPECT_EQ(contentOf(project.backup.s3.caFile), "certificate");
    EXPECT_TRUE(project.backup.s3.caFile.startsWith(pulledFilesFolder(project.id)));
    EXPECT_EQ(missingFiles(project), QStringList{"packages.folder"});
    ASSERT_EQ(notes->size(), 1);
    EXPECT_TRUE(notes->first().startsWith("packages.folder names " + pulledFilesFolder(project.id)));
}

} // namespace
} // namespace howdah::test::pulled_files_test
