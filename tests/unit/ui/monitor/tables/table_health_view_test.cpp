#include "ui/monitor/tables/table_health_view.h"

#include "core/cluster/tables/table_listing.h"
#include "tests/support/ui/scene_checks.h"
#include "tests/unit/ui/monitor/tables/table_sample.h"
#include "ui/monitor/tables/vacuum_dialog.h"
#include "ui/monitor/trouble_line.h"
#include "ui/monitor/view_switch.h"
#include "ui/widgets/state_icon.h"
#include "ui/widgets/summary_head.h"

#include <gtest/gtest.h>

#include <QComboBox>
#include <QPushButton>
#include <QTreeWidget>

namespace howdah::test::table_health_view_test {
namespace {

using table_sample::expectReading;
using table_sample::overview;
using table_sample::queries;

int rowsOf(const QWidget &view)
{
    return view.findChild<QTreeWidget *>()->topLevelItemCount();
}

TEST(TableHealthView, ReadsWhenFirstShownAndForAnotherDatabase)
{
    const ScriptedCluster cluster;
    ui::TableHealthView view(*cluster.workspace);
    settle();
    EXPECT_EQ(cluster.host("pg1").connects(), 0);
    expectReading(cluster);
    view.show();
    ASSERT_TRUE(waitUntil([&] { return rowsOf(view) == 2; }));
    EXPECT_EQ(view.findChild<ui::StateIcon *>()->state(), ui::State::Warning);
    view.findChild<ui::ViewSwitch *>()->setCurrent(static_cast<int>(TableView::Indexes));
    view.hide();
    view.show();
    EXPECT_EQ(rowsOf(view), 1);

    cluster.host("pg1").expect({.matches = queries("pg_prepared_xacts"), .out = overview});
    cluster.host("pg1").expect({.matches = queries("pg_stat_file"), .err = "ERROR:  out of memory", .status = 3});
    view.findChild<QComboBox *>()->setCurrentText("shop");
    EXPECT_EQ(rowsOf(view), 0) << "they belong to the other database";
    ASSERT_TRUE(waitUntil([&] { return view.findChild<ui::TroubleLine *>()->text().contains("out of memory"); }));
    EXPECT_TRUE(cluster.host("pg1").ran().back().argv().contains("shop"));
    EXPECT_EQ(view.findChild<QComboBox *>()->currentText(), "shop");
}

TEST(TableHealthView, VacuumsTheSelectedTableOnTheLeader)
{
    const ScriptedCluster cluster;
    ui::TableHealthView view(*cluster.workspace);
    expectReading(cluster, true);
    view.show();
    ASSERT_TRUE(waitUntil([&] { return rowsOf(view) == 2; }));
    view.findChild<QTreeWidget *>()->topLevelItem(1)->setSelected(true);
    view.findChild<ui::SummaryHead *>()->findChildren<QPushButton *>().back()->click();
    cluster.host("pg1").expect({.matches = queries(R"('public."<b>jobs</b>"']::regclass[])")});
    view.findChild<ui::VacuumDialog *>()->actionButton()->click();
    const ui::Run &run = *cluster.workspace->operations.runs().back();
    ASSERT_TRUE(waitUntil([&] { return run.end().has_value(); }));
    EXPECT_TRUE(run.end().value_or(ui::RunEnd()).hasSucceeded());
}

TEST(TableHealthView, NothingIsClipped)
{
    const Scene scene{"table-health", [](std::shared_ptr<void> &keep) -> QWidget * {
                          const auto cluster = std::make_shared<ScriptedCluster>();
                          keep = cluster;
                          expectReading(*cluster, true);
                          auto *view = new ui::TableHealthView(*cluster->workspace);
                          view->show();
                          EXPECT_TRUE(waitUntil([&] { return rowsOf(*view) == 2; }));
                          return view;
                      }};
    constexpr QSize sizes[] = {{1340, 560}, {968, 480}};
    EXPECT_EQ(checkScenes({scene}, sizes, Around::Menus).join('\n').toStdString(), "");
}

} // namespace
} // namespace howdah::test::table_health_view_test
