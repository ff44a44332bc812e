#include "core/plan/host_size.h"

#include <gtest/gtest.h>

namespace howdah::test::host_size_test {
namespace {

TEST(HostSizes, TheSizeOfADataDiskDoesNotDependOnItsName)
{
    Project project;
    project.disks.mode = DiskMode::FormatAndMount;
    project.disks.mountPoints = {"/data1"};
    project.postgres.dataParent = "/data1";
    Host host;
    host.devices.insert("/data1", "/dev/sdb");
    HostFacts facts;
    facts.devices.resize(2);
    facts.devices[0].path = "/dev/sdb";
    facts.devices[0].size = 4096;
    facts.devices[1].path = "/dev/sdc";
    facts.devices[1].size = 1024;
    EXPECT_EQ(sizeOf(project, host, facts).disk, 4096);

    std::swap(facts.devices[0].path, facts.devices[1].path);
    facts.mounts.push_back({"/dev/sdc", "/data1", "xfs", "rw", 4032});
    EXPECT_EQ(sizeOf(project, host, facts).disk, 4096);
    facts.devices.pop_back();
    EXPECT_EQ(sizeOf(project, host, facts).disk, 4096);

    host.devices.insert("/data1", "/dev/sdc");
    facts.mounts.front().source = "/dev/unlisted";
    EXPECT_EQ(sizeOf(project, host, facts).disk, 4096);
}

} // namespace
} // namespace howdah::test::host_size_test
