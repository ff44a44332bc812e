// The last look before mkfs: the script of MountedFilesystem is run for real, on programs that play the device.

#include "core/resource/mounted_filesystem.h"
#include "tests/support/local_script.h"

#include <gtest/gtest.h>

#include <QFile>
#include <QTemporaryDir>

namespace howdah::test::format_guard_test {
namespace {

using test::runHere;
using test::ScriptRun;

/// What the tools of the host would say of the device when the script runs, whatever the facts said before.
struct Device {
    QByteArray mounted = "\n";  ///< lsblk -o MOUNTPOINT: a line for the device, one for each thing on it
    QByteArray signatures = ""; ///< wipefs -O TYPE
    QByteArray identity = "";   ///< wipefs -O UUID
    QByteArray table = "";      ///< lsblk -o PTUUID
    QByteArray serial = "";     ///< lsblk -o SERIAL
    int lsblkStatus = 0;
    int wipefsStatus = 0;
    bool readable = true;
    int wipeStatus = 0;
    int mkfsStatus = 0;
};

class FormatGuard : public testing::Test {
protected:
    FormatGuard()
    {
        for (const char *tool : {"tr", "sed", "head", "cat", "sh", "od", "readlink"})
            QFile::link(QStringLiteral("/usr/bin/%1").arg(tool), bin_.filePath(tool));
        QFile disk(device());
        EXPECT_TRUE(disk.open(QIODevice::WriteOnly));
        disk.write(QByteArray(4096, '\0'));
    }

    [[nodiscard]] QString device() const { return bin_.filePath("disk"); }
    [[nodiscard]] QString log() const { return bin_.filePath("log"); }

    /// What the plan made of facts that said this.
    [[nodiscard]] Command formatCommand(const QString &signature, const QString &type = "xfs") const
    {
        HostFacts facts;
        facts.host = "pg1";
        BlockDevice disk;
        disk.path = device();
        disk.stableId = "serial:1";
        disk.serial = serial_;
        disk.signature = signature;
        if (signature == "ext4" || signature == "gpt")
            disk.uuid = "99999999-2222-5333-8444-555555555555";
        facts.devices.push_back(disk);
        MountedFilesystem wanted{device(), "/data1", type, "11111111-2222-5333-8444-555555555555"};
        wanted.mayWipe = !signature.isEmpty();
        const Check check = wanted.check(facts);
        const auto *change = std::get_if<Change>(&check);
        EXPECT_NE(change, nullptr);
        return change == nullptr ? Command::program({"false"}) : change->commands.front();
    }

    [[nodiscard]] ScriptRun format(const QString &planned, const Device &now, const QString &type = "xfs")
    {
        const QByteArray note = "printf '%s\\n' \"${0##*/} $*\" >>" + log().toUtf8() + "\n";
        const auto exits = [](int status) { return "exit " + QByteArray::number(status) + "\n"; };
        test::writeProgram(bin_.path(), "lsblk",
                           "case \" $* \" in *\" SERIAL \"*) echo '" + now.serial + "' ;; *\" PTUUID \"*) printf '"
                               + now.table + "\\n' ;; *) printf '" + now.mounted + "' ;; esac\n"
                               + exits(now.lsblkStatus));
        test::writeProgram(bin_.path(), "wipefs",
                           "case \" $* \" in *\" -a \"*) " + note + exits(now.wipeStatus) + ";; *\" UUID \"*) printf '"
                               + now.identity + "'\n;; *) printf '" + now.signatures + "'\n;; esac\n"
                               + exits(now.wipefsStatus));
        for (const char *tool : {"mkfs.xfs", "mkfs.ext4"})
            test::writeProgram(bin_.path(), tool, note + exits(now.mkfsStatus));
        test::writeProgram(bin_.path(), "udevadm", "exit 1\n");
        if (!now.readable) {
            QFile::remove(bin_.filePath("head"));
            test::writeProgram(bin_.path(), "head", "echo 'head: Input/output error' >&2\nexit 1\n");
        }
        QFile::remove(log());
        return runHere(formatCommand(planned, type), {}, bin_.path(), true);
    }

    /// What was done to the device.
    [[nodiscard]] QString done() const
    {
        return QFile::exists(log()) ? QString::fromUtf8(test::contentOf(log())) : QString();
    }

    QTemporaryDir bin_;
    QString serial_;
};

TEST_F(FormatGuard, a_blank_device_is_formatted)
{
    const ScriptRun run = format("", {});
    EXPECT_EQ(run.status, 0) << run.err.toStdString();
    EXPECT_EQ(done(), "mkfs.xfs -q -m uuid=11111111-2222-5333-8444-555555555555 -- " + device() + '\n');
    EXPECT_EQ(format("", {}, "ext4").status, 0);
    EXPECT_EQ(done(), "mkfs.ext4 -q -F -U 11111111-2222-5333-8444-555555555555 -- " + device() + '\n');
}

TEST_F(FormatGuard, a_device_that_was_blank_and_carries_something_now_is_left_alone)
{
    for (const QByteArray found : {"xfs\\n", "dos\\n", "gpt\\ngpt\\nPMBR\\n", "LVM2_member\\n", "swap\\n",
                                   "linux_raid_member\\n", "\\nxfs\\n"}) {
        const ScriptRun run = format("", {.signatures = found});
        EXPECT_NE(run.status, 0) << found.toStdString();
        EXPECT_EQ(done(), QString()) << found.toStdString();
        EXPECT_TRUE(run.err.contains("unexpected signature: ") && run.err.contains("nothing was changed"))
            << run.err.toStdString();
    }
}

TEST_F(FormatGuard, a_mkfs_that_was_cut_is_begun_anew)
{
    QFile disk(device());
    ASSERT_TRUE(disk.open(QIODevice::ReadWrite) && disk.seek(126));
    disk.write("\x01");
    disk.close();
    const QByteArray ours = "11111111-2222-5333-8444-555555555555\\n";
    EXPECT_EQ(format("", {.signatures = "xfs\\n", .identity = ours}).status, 0);
    EXPECT_EQ(done(), "mkfs.xfs -q -f -m uuid=11111111-2222-5333-8444-555555555555 -- " + device() + '\n');
    EXPECT_NE(format("", {.signatures = "xfs\\n", .identity = "22222222-2222-5333-8444-555555555555\\n"}).status, 0);
    EXPECT_EQ(done(), QString()) << "somebody else's";
}

TEST_F(FormatGuard, what_this_command_made_before_it_was_cut_is_not_made_again)
{
    for (const QString type : {"xfs", "ext4"}) {
        const QByteArray signatures = type.toUtf8() + "\\n";
        EXPECT_EQ(
            format("", {.signatures = signatures, .identity = "11111111-2222-5333-8444-555555555555\\n"}, type).status,
            0);
        EXPECT_EQ(done(), QString());
        EXPECT_NE(
            format("", {.signatures = signatures, .identity = "22222222-2222-5333-8444-555555555555\\n"}, type).status,
            0);
        EXPECT_EQ(done(), QString());
    }
    EXPECT_NE(format("", {.signatures = "ext4\\n", .identity = "11111111-2222-5333-8444-555555555555\\n"}).status, 0)
        << "the right UUID on another filesystem";
    EXPECT_EQ(done(), QString());
}

TEST_F(FormatGuard, what_is_mounted_is_left_alone_whatever_the_project_permits)
{
    for (const QByteArray mounted : {"/data1\\n", "\\n/boot\\n", "[SWAP]\\n", "\\n\\n  /srv\\n"}) {
        for (const QString planned : {"", "xfs"}) {
            const ScriptRun run = format(planned, {.mounted = mounted, .signatures = planned.toUtf8()});
            EXPECT_NE(run.status, 0) << mounted.toStdString();
            EXPECT_EQ(done(), QString()) << mounted.toStdString();
            EXPECT_TRUE(run.err.contains("is mounted; nothing was changed")) << run.err.toStdString();
        }
    }
}

TEST_F(FormatGuard, a_tool_that_fails_does_not_pass_for_one_that_finds_nothing)
{
    for (const QString planned : {"", "xfs"}) {
        EXPECT_NE(format(planned, {.lsblkStatus = 32}).status, 0);
        EXPECT_EQ(done(), QString());
        EXPECT_NE(format(planned, {.mounted = "", .lsblkStatus = 1}).status, 0);
        EXPECT_EQ(done(), QString());
        EXPECT_NE(format(planned, {.wipefsStatus = 1}).status, 0);
        EXPECT_EQ(done(), QString());
        EXPECT_NE(format(planned, {.signatures = "xfs\\n", .wipefsStatus = 1}).status, 0);
        EXPECT_EQ(done(), QString());
    }
}

TEST_F(FormatGuard, a_device_that_cannot_be_read_is_left_alone)
{
    const ScriptRun run = format("", {.readable = false}); // wipefs takes a read error for "nothing found"
    EXPECT_NE(run.status, 0);
    EXPECT_EQ(done(), QString());
    EXPECT_TRUE(run.err.contains("Input/output error"));
}

TEST_F(FormatGuard, a_missing_tool_is_no_permission)
{
    for (const char *tool : {"lsblk", "wipefs", "head"}) {
        ASSERT_EQ(format("", {}).status, 0);
        const Command command = formatCommand("");
        QFile::remove(log());
        QFile::rename(bin_.filePath(tool), bin_.filePath("hidden"));
        EXPECT_NE(runHere(command, {}, bin_.path(), true).status, 0) << tool;
        EXPECT_EQ(done(), QString()) << tool;
        QFile::rename(bin_.filePath("hidden"), bin_.filePath(tool));
    }
}

TEST_F(FormatGuard, a_device_that_is_gone_is_no_blank_one)
{
    QFile::remove(device());
    EXPECT_NE(format("", {}).status, 0);
    EXPECT_EQ(done(), QString());
}

TEST_F(FormatGuard, what_the_project_permits_to_wipe_is_wiped_first)
{
    const ScriptRun run =
        format("ext4", {.signatures = "ext4\\n", .identity = "99999999-2222-5333-8444-555555555555\\n"});
    EXPECT_EQ(run.status, 0) << run.err.toStdString();
    EXPECT_EQ(done(), "wipefs -a -q -- " + device() + "\nmkfs.xfs -q -m uuid=11111111-2222-5333-8444-555555555555 -- "
                          + device() + '\n');
}

TEST_F(FormatGuard, another_device_of_the_same_type_is_left_alone)
{
    for (const QByteArray identity : {"11111111-1111-1111-1111-111111111111\\n", "\\n", ""}) {
        const ScriptRun run = format("ext4", {.signatures = "ext4\\n", .identity = identity});
        EXPECT_NE(run.status, 0);
        EXPECT_TRUE(run.err.contains("is not the planned device: its UUID")) << run.err.toStdString();
        EXPECT_EQ(done(), QString()) << "after a reboot, /dev/sdb may be what was /dev/sdc";
    }
}

TEST_F(FormatGuard, another_partition_table_is_left_alone)
{
    ScriptRun run = format("gpt", {.signatures = "gpt\\nPMBR\\n", .table = "11111111-1111-1111-1111-111111111111"});
    EXPECT_NE(run.status, 0);
    EXPECT_TRUE(run.err.contains("is not the planned device: its UUID")) << run.err.toStdString();
    EXPECT_EQ(done(), QString());
    run = format("gpt", {.signatures = "gpt\\nPMBR\\n", .table = "99999999-2222-5333-8444-555555555555"});
    EXPECT_EQ(run.status, 0) << run.err.toStdString();
    EXPECT_TRUE(done().contains("mkfs.xfs"));
}

TEST_F(FormatGuard, mkfs_is_not_reached_when_wiping_fails)
{
    EXPECT_NE(format("LVM2_member", {.signatures = "LVM2_member\\n", .wipeStatus = 1}).status,
              0); // in use by the kernel
    EXPECT_EQ(done(), "wipefs -a -q -- " + device() + '\n');
}

TEST_F(FormatGuard, a_permission_holds_for_what_was_reviewed_alone)
{
    const ScriptRun run = format("ext4", {.signatures = "crypto_LUKS\\n"});
    EXPECT_NE(run.status, 0);
    EXPECT_EQ(done(), QString());
    EXPECT_TRUE(run.err.contains("crypto_LUKS")) << run.err.toStdString();
    // Cut after wiping, or between wiping and the end of mkfs: the next run finishes.
    EXPECT_EQ(format("ext4", {.signatures = ""}).status, 0);
    EXPECT_TRUE(done().contains("mkfs.xfs"));
}

TEST_F(FormatGuard, a_blank_disk_that_got_the_planned_name_at_a_reboot_is_left_alone)
{
    serial_ = "vol-1";
    const ScriptRun run = format("", {.serial = "AWS-instance-store"});
    EXPECT_NE(run.status, 0);
    EXPECT_EQ(done(), QString());
    EXPECT_EQ(format("", {.serial = "vol-1  "}).status, 0);
    EXPECT_TRUE(done().contains("mkfs.xfs"));
}

TEST(RenumberedDevice, is_formatted_by_its_stable_name_and_found_again_by_its_uuid)
{
    HostFacts facts;
    facts.devices.resize(2);
    facts.devices[0].path = "/dev/nvme1n1";
    facts.devices[0].stableId = "nvme-vol1";
    facts.devices[0].links = {"/dev/disk/by-id/nvme-vol1"};
    facts.devices[1].path = "/dev/nvme2n1";
    const MountedFilesystem wanted{"/dev/nvme1n1", "/data1", "xfs", "11111111-2222-5333-8444-555555555555"};
    const auto change = [&] {
        const Check check = wanted.check(facts);
        return std::holds_alternative<Change>(check) ? std::get<Change>(check) : Change();
    };
    ASSERT_FALSE(change().commands.empty());
    EXPECT_TRUE(change().commands.front().argv().contains("/dev/disk/by-id/nvme-vol1"));

    facts.devices[1].signature = wanted.type;
    facts.devices[1].uuid = wanted.uuid;
    EXPECT_EQ(change().summary.toStdString(), "Mount /dev/nvme2n1 at /data1");
    facts.mounts.push_back({"/dev/nvme2n1", "/data1", "xfs", "rw"});
    EXPECT_FALSE(std::holds_alternative<Blocked>(wanted.check(facts)));
}

TEST_F(FormatGuard, a_failing_mkfs_fails_the_step)
{
    EXPECT_NE(format("", {.mkfsStatus = 1}).status, 0);
}

} // namespace
} // namespace howdah::test::format_guard_test
