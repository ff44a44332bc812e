#include "core/tools/host_script.h"
#include "tests/support/local_script.h"
#include "tests/unit/plan/scenarios.h"

#include <gtest/gtest.h>

#include <QDir>
#include <QTemporaryDir>

namespace howdah::test::first_backup_test {
namespace {

QStringList plannedBackup(const Simulation &simulation)
{
    const Plan plan = simulation.plan();
    for (const Step &step : plan.steps) {
        if (step.id == "pg1/first-backup")
            return step.changes.at(0).commands.at(0).argv();
    }
    return {};
}

TEST(FirstBackup, AResumedDeploymentPlansTheCommandThatIsStillRunning)
{
    Simulation simulation(fullProject());
    const QStringList first = plannedBackup(simulation);
    ASSERT_FALSE(first.isEmpty());
    simulation.run([](const Step &step) { return step.id != "pg1/first-backup"; });
    EXPECT_EQ(plannedBackup(simulation), first);
}

TEST(FirstBackup, OnlyASmallClusterIsBackedUpWithoutRetries)
{
    const QTemporaryDir data;
    for (const char *name : {"base", "pg_tblspc", "tablespace"})
        ASSERT_TRUE(QDir(data.path()).mkdir(name));
    ASSERT_TRUE(QFile::link(data.filePath("tablespace"), data.filePath("pg_tblspc/16384")));
    const Command backup = Command::script(hostScript("limit_backup_retries.sh"), {data.path(), "echo", "backup"});
    EXPECT_EQ(runHere(backup, {}).out, "backup --io-timeout=15 --job-retry=0\n");

    QFile table(data.filePath("tablespace/16385"));
    ASSERT_TRUE(table.open(QIODevice::WriteOnly) && table.resize(qint64{1} << 30));
    EXPECT_EQ(runHere(backup, {}).out, "backup\n");

    ASSERT_TRUE(QDir(data.path()).removeRecursively()); // an unknown size is not small
    EXPECT_EQ(runHere(backup, {}).out, "backup\n");
}

} // namespace
} // namespace howdah::test::first_backup_test
