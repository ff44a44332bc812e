#include "ui/wizard/disks/device_class.h"

#include "tests/unit/ui/wizard_disks/disk_samples.h"

#include <gtest/gtest.h>

namespace howdah::test::device_class_test {
namespace {

using ui::DeviceClass;

TEST(DeviceClass, TellsWhatMayBeFormatted)
{
    const Project project = diskProject();
    const Host &host = project.hosts[0];
    const HostFacts facts = diskFacts(host, 1, true);
    const auto of = [&](const char *path) { return ui::classOf(*facts.device(path), project, host, facts); };
    EXPECT_EQ(of("/dev/nvme0n1"), DeviceClass::System);
    EXPECT_EQ(of("/dev/nvme0n1p2"), DeviceClass::System); // by the LVM volume on it
    EXPECT_EQ(of("/dev/nvme1n1"), DeviceClass::Blank);
    EXPECT_EQ(of("/dev/nvme2n1"), DeviceClass::HoldsData);
    EXPECT_EQ(of("/dev/sda"), DeviceClass::InUse);
}

TEST(DeviceClass, AnUnreadableDeviceIsNotBlank)
{
    const Project project = diskProject();
    HostFacts facts = diskFacts(project.hosts[0], 1, false);
    facts.devices[4].signature = "unreadable";
    EXPECT_EQ(ui::classOf(facts.devices[4], project, project.hosts[0], facts), DeviceClass::Unreadable);
}

TEST(DeviceClass, IsStoredByItsHardwaresName)
{
    const Project project = diskProject();
    HostFacts facts = diskFacts(project.hosts[0], 1, false);
    EXPECT_EQ(ui::storedName(facts.devices[4]), "/dev/disk/by-id/nvme-Samsung_PM9A3_S64GNE0T1");
    facts.devices[4].links.clear();
    EXPECT_EQ(ui::storedName(facts.devices[4]), "/dev/nvme1n1");
}

} // namespace
} // namespace howdah::test::device_class_test
