#include "ui/wizard/disks/disks_page.h"

#include "core/base/moment.h"
#include "tests/support/ui/samples.h"
#include "tests/unit/ui/wizard_disks/disk_samples.h"
#include "ui/widgets/data_role.h"
#include "ui/wizard/disks/choose_alike.h"
#include "ui/wizard/disks/device_class.h"
#include "ui/wizard/disks/device_inspector.h"
#include "ui/wizard/disks/device_model.h"
#include "ui/wizard/disks/mount_model.h"
#include "ui/wizard/disks/mount_table.h"
#include "ui/wizard/disks/purpose_row.h"

#include <gtest/gtest.h>

#include <QAbstractItemModelTester>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QTableView>
#include <QTest>

namespace howdah::test {
namespace {

using ui::DisksPage;
using ui::MountModel;

constexpr auto fatal = QAbstractItemModelTester::FailureReportingMode::Fatal;
const WipePermission secondDisk{"pg2", "nvme-Intel_P5800X_PHAL03440042"};

struct Shown {
    std::unique_ptr<ui::Workspace> workspace;
    std::unique_ptr<DisksPage> page;

    explicit Shown(const Project &project = diskProject(), const ui::Access &access = noAccess())
        : workspace(std::make_unique<ui::Workspace>(access))
    {
        furnish(*workspace, project);
        int number = 1;
        for (const Host *host : project.withRole(Role::Postgres)) {
            workspace->knowledge.setAnswer(host->name, diskFacts(*host, number, number == 2));
            ++number;
        }
        page = std::make_unique<DisksPage>(*workspace);
        page->resize(1200, 780);
        page->show();
        static_cast<void>(QTest::qWaitForWindowExposed(page.get()));
    }
    [[nodiscard]] const Project &project() const { return workspace->document.project(); }
    [[nodiscard]] QPushButton *button(const QString &text) const
    {
        for (QPushButton *one : page->findChildren<QPushButton *>()) {
            if (one->text().remove('&') == text && one->isVisible())
                return one;
        }
        return nullptr;
    }
    [[nodiscard]] QLineEdit *guard() const
    {
        for (QLineEdit *one : page->findChild<ui::DeviceInspector *>()->findChildren<QLineEdit *>()) {
            if (one->isVisible())
                return one;
        }
        return nullptr;
    }
    [[nodiscard]] bool says(const QString &text) const
    {
        for (const QLabel *label : page->findChildren<QLabel *>()) {
            if (label->isVisibleTo(page.get()) && label->text().contains(text))
                return true;
        }
        return false;
    }
};

TEST(InsideSection, SaysWhatADiskHoldsAndWhenItLooked)
{
    const Shown shown(diskProject(), oldDataAccess());
    shown.page->select("pg2", "/dev/nvme2n1");
    ASSERT_NE(shown.button("Inspect"), nullptr);
    shown.button("Inspect")->click();
    ASSERT_TRUE(waitUntil([&] { return shown.says("Inspected at"); }));
    EXPECT_TRUE(shown.says("a PostgreSQL 15 data directory"));
    EXPECT_TRUE(shown.says("orders"));
    const QDateTime lastUsed(QDate(2026, 11, 23), QTime(5, 35, 48), Qt::UTC);
    EXPECT_TRUE(shown.says(clockText(lastUsed, QDateTime::currentDateTime())));
    EXPECT_TRUE(shown.says("7711236437745392034"));
    shown.page->select("pg2", "/dev/nvme1n1");
    EXPECT_FALSE(shown.says("a PostgreSQL 15 data directory"));
    shown.page->select("pg2", "/dev/nvme2n1");
    EXPECT_TRUE(shown.says("a PostgreSQL 15 data directory")) << "what was seen stays";
}

TEST(InsideSection, IsOfferedForFilesystemsThatNobodyHasMounted)
{
    const Shown shown;
    for (const char *path : {"/dev/nvme1n1", "/dev/sda", "/dev/nvme0n1"}) {
        shown.page->select("pg2", path);
        EXPECT_EQ(shown.button("Inspect"), nullptr) << path;
    }
}

TEST(InsideSection, AHostThatIsNotReachedIsSaid)
{
    const Shown shown;
    shown.page->select("pg2", "/dev/nvme2n1");
    shown.button("Inspect")->click();
    ASSERT_TRUE(waitUntil([&] { return shown.button("Inspect again") != nullptr; }));
    EXPECT_FALSE(shown.says("Inspected at"));
}

TEST(MountModel, HoldsThroughEditsAndUndo)
{
    const Shown shown;
    MountModel model(*shown.workspace);
    const QAbstractItemModelTester tester(&model, fatal);
    const int row = model.add();
    EXPECT_TRUE(model.setData(model.index(row, MountModel::pointColumn), "/index", Qt::EditRole));
    EXPECT_TRUE(model.setData(model.index(row, 1), "/dev/sdx", Qt::EditRole));
    EXPECT_EQ(shown.project().hosts[0].devices.value("/index"), "/dev/sdx");
    model.remove(row);
    EXPECT_FALSE(shown.project().hosts[0].devices.contains("/index"));
    while (shown.workspace->document.undoStack()->canUndo())
        shown.workspace->document.undoStack()->undo();
    EXPECT_EQ(shown.project(), diskProject());
}

TEST(MountModel, RenamingAMountPointTakesItsDevicesAndTheDataAlong)
{
    const Shown shown;
    MountModel model(*shown.workspace);
    EXPECT_TRUE(model.setData(model.index(0, MountModel::pointColumn), "/srv/pg", Qt::EditRole));
    EXPECT_EQ(shown.project().postgres.dataParent, "/srv/pg");
    EXPECT_TRUE(shown.project().hosts[0].devices.contains("/srv/pg"));
    EXPECT_FALSE(shown.project().hosts[0].devices.contains("/data1"));
}

TEST(MountModel, CellsTellHowTheChoiceStands)
{
    const Shown shown;
    const MountModel model(*shown.workspace);
    const auto state = [&](int row, int column) {
        return model.index(row, column).data(ui::StateRole).value<ui::State>();
    };
    EXPECT_EQ(state(1, 1), ui::State::Ok);
    EXPECT_EQ(state(1, 2), ui::State::Problem); // pg2's holds data
    shown.workspace->document.edit("Another", {}, [](Project &project) {
        project.hosts[2].devices.remove("/wal1");
        project.hosts[0].devices["/wal1"] = "/dev/sdz";
    });
    EXPECT_EQ(state(1, 3), ui::State::Warning);
    EXPECT_EQ(state(1, 1), ui::State::Problem); // not there
}

TEST(DeviceModel, HoldsThroughChanges)
{
    const Shown shown;
    ui::DeviceModel model(*shown.workspace);
    const QAbstractItemModelTester tester(&model, fatal);
    EXPECT_EQ(model.rowCount(), 3);
    EXPECT_EQ(model.devices(), 12);
    EXPECT_TRUE(model.indexOf("pg2", "/dev/mapper/vg-root").isValid());
    const QModelIndex wal = model.indexOf("pg2", "/dev/nvme2n1");
    EXPECT_EQ(wal.siblingAtColumn(ui::DeviceModel::Becomes).data().toString(), "undecided");
    failOne(*shown.workspace, "pg3", {ErrorKind::Connect, "No response", {}, {}});
    EXPECT_TRUE(model.indexOf("pg3", "/dev/sda").isValid()); // what it said before is still known
}

TEST(DeviceModel, ARingOfDevicesEnds)
{
    const Shown shown;
    HostFacts facts = *shown.workspace->knowledge.facts("pg1");
    facts.devices[4].children = QStringList{"/dev/nvme2n1"};
    facts.devices[5].children = QStringList{"/dev/sda"};
    facts.devices[6].mountPoints.clear();
    shown.workspace->knowledge.setAnswer("pg1", facts);
    EXPECT_TRUE(ui::DeviceModel(*shown.workspace).indexOf("pg1", "/dev/sda").isValid());
}

TEST(DiskGuard, ADiskWithDataIsErasedOnlyWhenItsSerialWasTyped)
{
    const Shown shown;
    shown.page->select("pg2", "/dev/nvme2n1");
    EXPECT_TRUE(shown.says("This disk has data"));
    QLineEdit *guard = shown.guard();
    ASSERT_NE(guard, nullptr);
    QTest::keyClicks(guard, "PHAL0344004");
    EXPECT_FALSE(shown.button("Allow erasing")->isEnabled());
    QTest::keyClick(guard, Qt::Key_Return);
    EXPECT_TRUE(shown.project().disks.allowWipe.empty());
    QTest::keyClicks(guard, "2");
    QTest::keyClick(guard, Qt::Key_Return); // moves to the button, presses nothing
    EXPECT_TRUE(shown.project().disks.allowWipe.empty());
    QTest::mouseClick(shown.button("Allow erasing"), Qt::LeftButton);
    EXPECT_EQ(shown.project().disks.allowWipe, std::vector{secondDisk});
}

TEST(DiskGuard, TheSerialIsNotAskedForBelowTheWayOut)
{
    const Shown shown;
    shown.page->select("pg2", "/dev/nvme2n1");
    QCoreApplication::processEvents();
    EXPECT_TRUE(shown.says("Type the serial number to allow erasing:"));
    EXPECT_LT(shown.guard()->mapToGlobal(QPoint()).y(), shown.button("Leave unused")->mapToGlobal(QPoint()).y());
}

TEST(MountTables, AnEditorIsReportedToItsOwnTableAlone)
{
    const Shown shown;
    static QStringList warnings;
    warnings.clear();
    const QtMessageHandler before =
        qInstallMessageHandler([](QtMsgType, const QMessageLogContext &, const QString &text) { warnings << text; });
    int edited = 0;
    for (QTableView *table : shown.page->findChild<ui::MountTable *>()->findChildren<QTableView *>()) {
        const int column = table->isColumnHidden(MountModel::pointColumn) ? 1 : MountModel::pointColumn;
        table->edit(table->model()->index(0, column));
        if (auto *devices = table->findChild<QComboBox *>()) {
            Q_EMIT devices->activated(devices->currentIndex());
            ++edited;
        } else if (auto *point = table->findChild<QLineEdit *>()) {
            QTest::keyClick(point, Qt::Key_Tab);
            ++edited;
        }
    }
    qInstallMessageHandler(before);
    EXPECT_EQ(edited, 2);
    EXPECT_EQ(warnings.filter("does not belong").join('\n').toStdString(), "");
}

TEST(DiskGuard, WithdrawingIsOneClick)
{
    Project project = diskProject();
    project.disks.allowWipe = {secondDisk};
    const Shown shown(project);
    shown.page->select("pg2", "/dev/nvme2n1");
    EXPECT_TRUE(shown.says("Deployment will erase this disk."));
    QTest::mouseClick(shown.button("Disallow erasing"), Qt::LeftButton);
    EXPECT_TRUE(shown.project().disks.allowWipe.empty());
}

TEST(DiskGuard, WhatWasTypedDoesNotServeForAnotherDisk)
{
    const Shown shown;
    shown.page->select("pg2", "/dev/nvme2n1");
    QTest::keyClicks(shown.guard(), "PHAL03440042");
    shown.page->select("pg1", "/dev/nvme1n1");
    EXPECT_EQ(shown.guard(), nullptr);
    shown.page->select("pg2", "/dev/nvme2n1");
    EXPECT_EQ(shown.guard()->text(), "");
}

TEST(DiskGuard, ADiskWithoutASerialIsGuardedByItsName)
{
    const Shown shown;
    HostFacts facts = *shown.workspace->knowledge.facts("pg2");
    facts.devices[5].serial.clear();
    shown.workspace->knowledge.setAnswer("pg2", facts);
    shown.page->select("pg2", "/dev/nvme2n1");
    QTest::keyClicks(shown.guard(), secondDisk.deviceId);
    EXPECT_TRUE(shown.button("Allow erasing")->isEnabled());
}

TEST(DiskGuard, LeavingADiskAloneTakesThePermissionBack)
{
    Project project = diskProject();
    project.disks.allowWipe = {secondDisk};
    const Shown shown(project);
    MountModel model(*shown.workspace);
    EXPECT_TRUE(model.setData(model.index(1, 2), QString(), Qt::EditRole));
    EXPECT_TRUE(shown.project().disks.allowWipe.empty());
    shown.workspace->document.undoStack()->undo();
    EXPECT_EQ(shown.project().disks.allowWipe, std::vector{secondDisk});
}

TEST(DiskGuard, TheSystemDiskOffersNothing)
{
    const Shown shown;
    shown.page->select("pg1", "/dev/nvme0n1");
    EXPECT_TRUE(shown.says("This is the system disk"));
    EXPECT_EQ(shown.guard(), nullptr);
    EXPECT_EQ(shown.button("Leave unused"), nullptr);
}

TEST(ChooseAlike, FillsByModelAndSizeAndTakesBlankOnesAlone)
{
    Project project = diskProject();
    ClusterFacts facts;
    int number = 1;
    for (Host &host : project.hosts) {
        if (!host.has(Role::Postgres))
            continue;
        facts.insert(host.name, diskFacts(host, number, number == 2));
        if (number > 1)
            host.devices.clear();
        ++number;
    }
    const std::vector<Host> chosen = ui::chooseAlike(project, facts);
    EXPECT_EQ(chosen[0].devices, diskProject().hosts[0].devices);
    EXPECT_EQ(chosen[1].devices.value("/data1"), diskProject().hosts[1].devices.value("/data1"));
    EXPECT_FALSE(chosen[1].devices.contains("/wal1")); // the like one holds data
    EXPECT_EQ(chosen[2].devices, diskProject().hosts[2].devices);
}

TEST(ChooseAlike, BeginsWithTheGreatestBlankOne)
{
    Project project = diskProject();
    for (Host &host : project.hosts)
        host.devices.clear();
    ClusterFacts facts;
    facts.insert("pg1", diskFacts(project.hosts[0], 1, false));
    const std::vector<Host> chosen = ui::chooseAlike(project, facts);
    EXPECT_TRUE(chosen[0].devices.value("/data1").contains("Samsung"));
    EXPECT_TRUE(chosen[0].devices.value("/wal1").contains("Intel"));
    EXPECT_TRUE(chosen[1].devices.isEmpty());
}

TEST(DisksPage, AWrongMountPointIsToldBeforeWhatFollowsFromIt)
{
    Project project = diskProject();
    project.disks.mountPoints = {"data1"};
    EXPECT_TRUE(Shown(project).says("is not a valid absolute path"));
}

TEST(DisksPage, SelectionOutlivesAnotherReading)
{
    const Shown shown;
    shown.page->select("pg2", "/dev/nvme2n1");
    shown.workspace->knowledge.setAnswer("pg1", *shown.workspace->knowledge.facts("pg1"));
    EXPECT_TRUE(shown.says("/dev/nvme2n1 on pg2"));
}

TEST(DisksPage, ReadingAgainAsksTheHosts)
{
    const Shown shown;
    QTest::mouseClick(shown.button("Read devices again"), Qt::LeftButton);
    EXPECT_TRUE(waitUntil([&] { return !shown.workspace->check.isRunning(); }));
    EXPECT_TRUE(shown.workspace->knowledge.answer("pg1").error);
}

TEST(UseForData, IsOneClickAndOneUndoStepForAllHosts)
{
    const Shown shown(projectWithoutDisks());
    ASSERT_NE(shown.button("Use for data"), nullptr) << "offered without selecting a disk";
    EXPECT_TRUE(shown.says("pg1: nvme1n1, pg2: nvme1n1, pg3: nvme1n1"));
    shown.button("Use for data")->click();
    EXPECT_EQ(shown.project().disks.mode, DiskMode::FormatAndMount);
    EXPECT_EQ(shown.project().disks.mountPoints, QStringList{"/data1"});
    EXPECT_EQ(shown.project().postgres.dataParent, "/data1");
    for (const Host *host : shown.project().withRole(Role::Postgres))
        EXPECT_TRUE(host->devices.value("/data1").contains("Samsung")) << host->name.toStdString();
    EXPECT_FALSE(shown.workspace->document.hasProblems());
    EXPECT_EQ(shown.button("Use for data"), nullptr);
    shown.workspace->document.undoStack()->undo();
    EXPECT_EQ(shown.project(), projectWithoutDisks());
}

TEST(UseForData, NeverPreselectsInstanceStorage)
{
    Shown shown(projectWithoutDisks());
    ClusterFacts facts;
    for (const Host *host : shown.project().withRole(Role::Postgres)) {
        HostFacts &own = facts[host->name] = *shown.workspace->knowledge.facts(host->name);
        for (BlockDevice &device : own.devices)
            device.model = device.model.contains("Samsung") ? "Amazon EC2 NVMe Instance Storage" : device.model;
        shown.workspace->knowledge.setAnswer(host->name, own);
    }
    EXPECT_TRUE(shown.says("instance storage")) << "the disk that is already selected";
    shown.page = std::make_unique<DisksPage>(*shown.workspace);
    shown.page->show();
    EXPECT_TRUE(shown.says("nvme2n1"));
    EXPECT_FALSE(shown.says("instance storage"));
    Project project = diskProject();
    for (Host &host : project.hosts)
        host.devices.clear();
    EXPECT_TRUE(ui::chooseAlike(project, facts)[0].devices.value("/data1").contains("Intel"));
}

TEST(UseForData, NeverTakesADiskWithData)
{
    const Shown shown(projectWithoutDisks());
    shown.page->select("pg2", "/dev/nvme2n1");
    EXPECT_EQ(shown.button("Use for data"), nullptr);
    shown.page->select("pg1", "/dev/nvme2n1");
    EXPECT_TRUE(shown.says("No matching blank disk was found on pg2."));
    ASSERT_NE(shown.button("Use for data"), nullptr);
    shown.button("Use for data")->click();
    EXPECT_TRUE(shown.project().findHost("pg2")->devices.isEmpty());
    EXPECT_EQ(shown.project().findHost("pg3")->devices.size(), 1);
}

TEST(UseForData, KeepsADataDirectoryThatWasSet)
{
    Project project = projectWithoutDisks();
    project.postgres.dataParent = "/srv/pg";
    const Shown shown(project);
    ASSERT_NE(shown.button("Use for data"), nullptr);
    shown.button("Use for data")->click();
    EXPECT_EQ(shown.project().postgres.dataParent, "/srv/pg");
    EXPECT_EQ(shown.project().disks.mountPoints, QStringList{"/srv/pg"});
}

TEST(UseForData, DoesNotMoveTheDataOfADeployedCluster)
{
    const Shown shown(projectWithoutDisks());
    shown.workspace->setServed(true);
    shown.page->select("pg3", "/dev/nvme1n1");
    EXPECT_EQ(shown.button("Use for data"), nullptr);
    shown.page->findChild<ui::MountTable *>()->model()->add();
    EXPECT_EQ(shown.project().postgres.dataParent, "");
}

TEST(DiskPurpose, ABlankDiskBecomesTheWalDiskOfAllHosts)
{
    const Shown shown(projectWithoutDisks());
    shown.button("Use for data")->click();
    shown.page->select("pg1", "/dev/nvme2n1");
    ASSERT_NE(shown.button("Use for another purpose"), nullptr);
    shown.button("Use for another purpose")->menu()->actions().first()->trigger();
    EXPECT_EQ(shown.project().postgres.walParent, "/data3") << "a host has /data2 mounted";
    EXPECT_EQ(shown.project().postgres.dataParent, "/data1");
    EXPECT_TRUE(shown.project().findHost("pg3")->devices.contains("/data3"));
    EXPECT_FALSE(shown.project().findHost("pg2")->devices.contains("/data3")) << "its disk has data";
}

TEST(DiskPurpose, FollowsItsMountPointFromChoiceToRemoval)
{
    const Shown shown;
    auto *table = shown.page->findChild<ui::MountTable *>();
    const int row = table->model()->add();
    const QModelIndex point = table->model()->index(row, MountModel::pointColumn);
    table->points()->setCurrentIndex(point);
    auto *editor = shown.page->findChild<ui::PurposeRow *>();
    auto *purpose = editor->findChild<QComboBox *>();
    QTest::keyClick(purpose, Qt::Key_Up);
    EXPECT_EQ(shown.project().etcd.dataParent, table->model()->pointAt(row));
    QTest::keyClick(purpose, Qt::Key_Up);
    QTest::keyClick(purpose, Qt::Key_Up);
    EXPECT_EQ(shown.project().etcd.dataParent + shown.project().postgres.tempParent, "");
    auto *name = editor->findChild<QLineEdit *>();
    name->selectAll();
    QTest::keyClicks(name, "pg_x");
    EXPECT_TRUE(shown.says("is not a valid tablespace name"));
    name->selectAll();
    QTest::keyClicks(name, "fast");
    table->model()->setData(point, "/nvme", Qt::EditRole);
    EXPECT_TRUE(shown.project().postgres.tablespaces == (std::vector<Tablespace>{{"fast", "/nvme"}}));
    EXPECT_EQ(point.data(ui::SubTextRole).toString(), "tablespace fast");
    table->model()->remove(row);
    EXPECT_TRUE(shown.project() == diskProject());
}

TEST(DiskPurpose, TheDataOfADeployedClusterKeepsItsDisk)
{
    const Shown shown;
    shown.workspace->setServed(true);
    auto *editor = shown.page->findChild<ui::PurposeRow *>();
    editor->setMountPoint(0);
    EXPECT_FALSE(editor->findChild<QComboBox *>()->isEnabled());
}

TEST(DeviceList, OpensWithOneClick)
{
    const Shown shown;
    QTableView *table = shown.page->findChild<ui::MountTable *>()->hosts();
    const QModelIndex cell = table->model()->index(0, 2);
    QTest::mouseClick(table->viewport(), Qt::LeftButton, {}, table->visualRect(cell).center());
    EXPECT_NE(qobject_cast<QComboBox *>(table->indexWidget(cell)), nullptr);
}

TEST(DeviceList, IsReadWhenThePageOpensAfterACheck)
{
    const Shown shown;
    const auto reopen = [&] {
        shown.page->hide();
        shown.page->show();
        return shown.workspace->check.isRunning();
    };
    shown.workspace->knowledge.forget({"pg3"});
    EXPECT_FALSE(reopen()) << "the hosts were never checked";
    shown.workspace->knowledge.setChecked(shown.project(), {});
    EXPECT_TRUE(reopen());
    ASSERT_TRUE(waitUntil([&] { return !shown.workspace->check.isRunning(); }));
    EXPECT_FALSE(reopen()) << "a failed login is not repeated";
}

} // namespace
} // namespace howdah::test
