#include "core/workflow/restore/copies/kept_copy_workflow.h"

#include "tests/support/local_script.h"
#include "tests/support/promised_fields.h"
#include "tests/unit/workflow/fake_cluster.h"

#include <gmock/gmock.h>

#include <QDir>

namespace howdah::test::kept_copy_test {
namespace {

using Action = KeptCopyWorkflow::Action;
using testing::HasSubstr;

const QByteArray oldData = "/data1/data_demo.before-restore-20261123-101500";

TEST(KeptCopyNames, OnlyHowdahsOwnAreCopies)
{
    const KeptCopy old = keptCopyAt("pg1", oldData).value();
    EXPECT_EQ(old.data, "/data1/data_demo");
    EXPECT_EQ(old.created.toString(Qt::ISODate), "2026-11-23T10:15:00Z");
    EXPECT_EQ(keptCopyAt("pg1", "/d.restored-20261122T110000.000-on-2").value().suffix,
              ".restored-20261122T110000.000-on-2");
    EXPECT_EQ(keptCopyAt("pg1", "/d.before-give-back-20261123T101500Z").value().kind, KeptCopy::Kind::BeforeGiveBack);
    EXPECT_EQ(keptCopyAt("pg1", "/d.before-upgrade-20261123-101500").value().kind, KeptCopy::Kind::BeforeUpgrade);
    for (const char *path : {"/data1/data_demo", "/d.before-upgrade", "/d.before-restore-mine", "/d.restored-1/../d",
                             "d.restored-1", "/.restored-1", "/d.restored-1\n"})
        EXPECT_FALSE(keptCopyAt("pg1", path)) << path;
}

class Copies : public testing::Test, protected FakeCluster {
protected:
    Copies() { show({{.oldCopies = {oldData}}}); }

    [[nodiscard]] std::string refusal(Action action)
    {
        KeptCopyWorkflow workflow(action, copy_);
        const Prepared prepared = prepare(workflow);
        return prepared.plan.blocked.empty() ? "" : prepared.plan.blocked.front().what.toStdString();
    }

    KeptCopy copy_ = keptCopyAt("pg2", oldData).value();
};

TEST_F(Copies, AreListedWithTheMembersThatCouldNotBeRead)
{
    show({{.dead = {"pg3"}, .oldCopies = {oldData, "/data1/data_demo.before-upgrade", "/data1/data_demo.restored-x"}}});
    host("pg1").expect({.contains = "inspect", .out = "open 2048 5 1024\nincomplete 4 0\n"});
    host("pg2").expect({.contains = "inspect", .out = "closed 1 5\nin-use 4 1800000000\n"});
    const KeptCopies list = listKeptCopies(session(), {}).value();
    ASSERT_EQ(list.copies.size(), 4U);
    EXPECT_EQ(list.copies[0].bytes, 2 << 20);
    EXPECT_EQ(list.copies[0].sizeText(), "2 MiB (1 MiB not shared)");
    EXPECT_EQ(list.copies[3].state, KeptCopy::State::InUse);
    EXPECT_EQ(list.copies[3].created.toSecsSinceEpoch(), 1800000000);
    expectPromised("copies.txt", {toJson(project, list)});

    EXPECT_EQ(list.find("pg2:data_demo.restored-x/").value().location(), "pg2:/data1/data_demo.restored-x");
    EXPECT_THAT(list.find(oldData).error().what.toStdString(), HasSubstr("several hosts"));
    EXPECT_EQ(list.find("pg3:" + oldData).error().kind, ErrorKind::Connect);
    for (const char *name : {"pg1:/data1/data_demo", "pg1:/data1/data_demo.before-upgrade", ""})
        EXPECT_THAT(list.find(name).error().what.toStdString(), HasSubstr("is not a kept copy"));
}

TEST_F(Copies, RemovalRequiresTheClusterName)
{
    KeptCopyWorkflow workflow(Action::Remove, copy_);
    EXPECT_EQ(errorKindOf(run(workflow)), ErrorKind::Blocked);
    host("pg2").expect({.contains = "remove " + oldData});
    EXPECT_EQ(run(workflow, prepare(workflow), "demo").summary, "removed: pg2:" + oldData);
}

TEST_F(Copies, OpeningPrintsOneCommand)
{
    host("pg2").expect({.contains = "systemd-run"});
    KeptCopyWorkflow workflow(Action::Open, copy_);
    EXPECT_EQ(run(workflow).details.value(1), "sudo -u postgres psql -h /run/" + copy_.unit() + " -p 5432");
}

TEST_F(Copies, TheStateDecidesWhatIsRefused)
{
    copy_.state = KeptCopy::State::Open;
    EXPECT_THAT(refusal(Action::Remove), HasSubstr("is open"));
    EXPECT_EQ(refusal(Action::Close), "");
    copy_.state = KeptCopy::State::InUse;
    EXPECT_THAT(refusal(Action::Remove), HasSubstr("is in use"));
    copy_.state = KeptCopy::State::Incomplete;
    EXPECT_THAT(refusal(Action::Open), HasSubstr("is incomplete"));
    EXPECT_EQ(refusal(Action::Remove), "");
    copy_.suffix.clear();
    EXPECT_THAT(refusal(Action::Remove), HasSubstr("is not a kept copy"));
}

TEST_F(Copies, AreProtectedWhileARestoreMayBeInterrupted)
{
    show({{.leader = {}, .oldCopies = {oldData}}});
    EXPECT_EQ(refusal(Action::Remove), "") << "a full disk can be the reason that there is no leader";
    KeptCopyWorkflow workflow(Action::Remove, copy_);
    Prepared disabled = prepare(workflow);
    disabled.facts["pg1"].units[project.patroniUnit()].enabled = "disabled";
    EXPECT_FALSE(workflow.plan(disabled).blocked.empty());
    Prepared renamed = prepare(workflow);
    renamed.facts["pg3"].control.clear();
    EXPECT_THAT(workflow.plan(renamed).blocked.at(0).what.toStdString(), HasSubstr("interrupted restore"));

    show({{.oldCopies = {oldData}}});
    Prepared notRewound = prepare(workflow);
    notRewound.facts["pg2"].control.clear();
    notRewound.facts["pg2"].units[project.patroniUnit()].enabled = "disabled";
    EXPECT_TRUE(workflow.plan(notRewound).blocked.empty()) << "reinitializing the member may need the space";
}

TEST(KeptCopyRemoval, TakesTheCopysPartsButNeverTheLiveOnes)
{
    const QTemporaryDir folder;
    const QDir root(folder.path());
    for (const char *path : {"data", "wal", "data.restored-a", "wal.restored-a", "data.restored-b"})
        ASSERT_TRUE(root.mkdir(path));
    QFile::link(root.filePath("wal"), root.filePath("data/pg_wal"));
    QFile::link(root.filePath("wal.restored-a"), root.filePath("data.restored-a/pg_wal"));
    QFile::link(root.filePath("wal"), root.filePath("data.restored-b/pg_wal"));
    QFile::link(root.filePath("data"), root.filePath("data.restored-c"));
    EXPECT_EQ(runHere(removeKeptCopy(root.filePath("data"), ".restored-a"), {}).status, 0);
    for (const char *suffix : {".restored-b", ".restored-c"})
        EXPECT_THAT(runHere(removeKeptCopy(root.filePath("data"), suffix), {}).err.toStdString(),
                    HasSubstr("copy-linked"));
    EXPECT_EQ(root.entryList(QDir::Dirs | QDir::NoDotAndDotDot).join(' '), "data data.restored-b data.restored-c wal");
}

} // namespace
} // namespace howdah::test::kept_copy_test
