#include "core/project/file/customized_keys.h"

#include <gtest/gtest.h>

namespace howdah::test::customized_keys_test {
namespace {

TEST(CustomizedKeys, AreThoseThatDifferFromTheDefault)
{
    Project project;
    project.backup.type = RepositoryType::S3;
    EXPECT_EQ(customizedKeys(project), QStringList());
    project.postgres.parameters.insert("work_mem", "64MB");
    project.postgres.dataChecksums = false;
    project.packages.extra = {"htop"};
    project.backup.fullSchedule.clear();
    QStringList keys = customizedKeys(project);
    keys.sort();
    EXPECT_EQ(keys.join(' '),
              "backup.full_schedule packages.extra postgres.data_checksums postgres.parameters.work_mem");
}

} // namespace
} // namespace howdah::test::customized_keys_test
