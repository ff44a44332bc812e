#include "tests/support/ui/samples.h"
#include "tests/unit/ui/monitor/live_sample.h"
#include "ui/pages/parameters/parameter_model.h"
#include "ui/pages/parameters/parameters_page.h"
#include "ui/widgets/data_role.h"
#include "ui/widgets/forms/form.h"
#include "ui/widgets/state.h"

#include <gtest/gtest.h>

#include <QAbstractItemModelTester>
#include <QJsonArray>
#include <QLineEdit>
#include <QTableView>
#include <QTest>

namespace howdah::test {
namespace {

using ui::ParameterModel;

constexpr auto fatal = QAbstractItemModelTester::FailureReportingMode::Fatal;

int rowOf(const ParameterModel &model, const QString &name)
{
    for (int row = 0; row < model.rowCount(); ++row) {
        if (model.index(row, ParameterModel::Name).data().toString() == name)
            return row;
    }
    return -1;
}

TEST(ParameterModel, ValuesThatHangOnTheHostsAreUnknownBeforeACheck)
{
    const auto workspace = workspaceFor(sampleProject());
    ParameterModel model(*workspace);
    const QAbstractItemModelTester tester(&model, fatal);
    const QModelIndex buffers = model.index(rowOf(model, "shared_buffers"), ParameterModel::Value);
    const QModelIndex level = model.index(rowOf(model, "wal_level"), ParameterModel::Value);
    EXPECT_EQ(buffers.data().toString(), "computed on deploy");
    EXPECT_EQ(level.data().toString(), "replica");
    workspace->monitor.replay(sampleProject(), LiveSample(sampleProject()).samples());
    EXPECT_EQ(buffers.data().toString(), "automatic");
    answerAll(*workspace);
    EXPECT_EQ(model.index(rowOf(model, "shared_buffers"), ParameterModel::Value).data().toString(), "4096MB");
}

TEST(ParameterModel, AnOwnValueIsSetAndTakenBack)
{
    const auto workspace = workspaceFor(sampleProject());
    ParameterModel model(*workspace);
    const QAbstractItemModelTester tester(&model, fatal);
    const int row = rowOf(model, "work_mem");
    EXPECT_TRUE(model.setData(model.index(row, ParameterModel::Value), " 32MB ", Qt::EditRole));
    EXPECT_EQ(workspace->document.project().postgres.parameters.value("work_mem"), "32MB");
    EXPECT_TRUE(model.hasOwn(row));
    model.reset(row);
    EXPECT_TRUE(workspace->document.project().postgres.parameters.isEmpty());
}

TEST(ParameterModel, AnyParameterCanBeNamed)
{
    const auto workspace = workspaceFor(sampleProject());
    ParameterModel model(*workspace);
    const QAbstractItemModelTester tester(&model, fatal);
    EXPECT_EQ(model.rowFor("  "), -1);
    const int row = model.rowFor("statement_timeout");
    EXPECT_TRUE(model.setData(model.index(row, ParameterModel::Value), "1min", Qt::EditRole));
    EXPECT_EQ(workspace->document.project().postgres.parameters.value("statement_timeout"), "1min");
    EXPECT_EQ(model.rowFor("statement_timeout"), rowOf(model, "statement_timeout"));
}

TEST(ParameterModel, AnOwnedParameterIsAProblemInItsRow)
{
    const auto workspace = workspaceFor(sampleProject());
    ParameterModel model(*workspace);
    const int row = model.rowFor("archive_mode");
    EXPECT_TRUE(model.setData(model.index(row, ParameterModel::Value), "off", Qt::EditRole));
    EXPECT_EQ(model.index(row, ParameterModel::Value).data(ui::StateRole).value<ui::State>(), ui::State::Problem);
}

TEST(ParameterModel, ShowsTheLeadersValueTheUnitAndTheRestart)
{
    const auto workspace = workspaceFor(sampleProject());
    const ParameterModel model(*workspace);
    EXPECT_FALSE(model.hasRunningValues());
    HostFacts leader;
    leader.patroni = QJsonObject{{"state", "running"}, {"role", "primary"}};
    leader.patroniCluster =
        QJsonObject{{"members", QJsonArray{QJsonObject{{"name", "pg1"}, {"role", "leader"}, {"state", "running"}}}}};
    leader.settings.emplace().inForce.insert("shared_buffers",
                                             {"16384", {"integer", "8kB"}, {}, {}, "1GB", "Sets the buffers."});
    leader.settings->inForce.insert("statement_timeout", {"0", {"integer", "ms"}, {}, {}});
    workspace->document.edit("Set", {}, [](Project &project) {
        project.postgres.parameters = {{"statement_timeout", "5"}};
    });
    workspace->monitor.replay(sampleProject(),
                              {{"pg1", QDateTime::currentMSecsSinceEpoch(), leader, Look::Repository}});
    const auto cell = [&](const char *name, int column) { return model.index(rowOf(model, name), column); };
    EXPECT_EQ(cell("shared_buffers", ParameterModel::Running).data(), "128MB");
    for (const char *name : {"shared_buffers", "statement_timeout"})
        EXPECT_EQ(cell(name, ParameterModel::Status).data(ui::StateRole).value<ui::State>(), ui::State::Warning);
    EXPECT_FALSE(cell("lock_timeout", ParameterModel::Status).data(ui::StateRole).isValid());
    EXPECT_EQ(model.differing(), 2);
    EXPECT_EQ(cell("statement_timeout", ParameterModel::Value).data(), "5ms");
    const QString description = model.description(rowOf(model, "shared_buffers"));
    EXPECT_TRUE(description.startsWith("Sets the buffers.") && description.contains("8kB"));
    EXPECT_FALSE(model.isSet(rowOf(model, "lock_timeout")));

    workspace->setUndeployedKeys({"postgres.parameters.lock_timeout"}); // removed from the project
    EXPECT_EQ(model.differing(), 3);
    EXPECT_FALSE(model.isOverridden(rowOf(model, "statement_timeout")));
    leader.settings->inForce["statement_timeout"].file = "/data/postgresql.auto.conf";
    workspace->monitor.replay(sampleProject(),
                              {{"pg1", QDateTime::currentMSecsSinceEpoch(), leader, Look::Repository}});
    EXPECT_TRUE(model.isOverridden(rowOf(model, "statement_timeout")));
}

TEST(ParametersPage, OneClickEditsAValueAndAWrongOneIsReported)
{
    const auto workspace = workspaceFor(sampleProject());
    ui::ParametersPage page(*workspace);
    page.resize(1366, 640);
    page.show();
    auto *table = page.findChild<QTableView *>();
    EXPECT_GE(table->viewport()->height() / table->rowHeight(0), 15);
    page.find("maintenance_work_mem");
    QTest::mouseClick(table->viewport(), Qt::LeftButton, {},
                      table->visualRect(table->model()->index(0, ParameterModel::Value)).center());
    auto *editor = table->findChild<QLineEdit *>();
    ASSERT_NE(editor, nullptr);
    QTest::keyClicks(editor, "lots");
    QTest::keyClick(editor, Qt::Key_Return);
    ASSERT_TRUE(waitUntil([&] { return workspace->document.hasProblems(); }));
    EXPECT_TRUE(page.findChild<ui::Form *>()->needsAttention());
}

} // namespace
} // namespace howdah::test
