#include "ui/monitor/tables/table_health_view.h"

#include "core/cluster/tables/table_listing.h"
#include "tests/support/ui/scene_checks.h"
#include "tests/unit/ui/monitor/scripted_cluster.h"
#include "ui/monitor/trouble_line.h"
#include "ui/monitor/view_switch.h"
#include "ui/widgets/state_icon.h"

#include <gtest/gtest.h>

#include <QComboBox>
#include <QPushButton>
#include <QTreeWidget>

namespace howdah::test::table_health_view_test {
namespace {

constexpr auto overview = R"({"autovacuum": true, "freeze_max_age": 200000000, "multixact_freeze_max_age": 400000000,
    "databases": [{"name": "crm", "connectable": true}, {"name": "shop", "connectable": true, "xid_age": 91234567}],
    "holders": [{"kind": "session", "name": "4711", "user": "bi", "database": "shop", "seconds": 9000, "age": 2500000}]})";
constexpr auto statistics =
    R"({"now": 1800000000, "identity": "1-5", "counts": {"tables": 2, "behind": 1, "disabled": 1},
    "sizes": [[1, 51000000000], [2, 9000000]], "tables": [
    {"id": 1, "name": "public.orders", "bytes": 51000000000, "rows": 310000000, "dead": 12000, "threshold": 62000050,
     "vacuumed": 1799900000, "analyzed": 1799990000, "xid_age": 91234567},
    {"id": 2, "name": "public.\"<b>jobs</b>\"", "bytes": 9000000, "rows": 40, "dead": 250000, "threshold": 58, "xid_age": 2600000,
     "is_behind": true, "is_disabled": true}],
    "indexes": [{"name": "public.orders_note", "table": "public.orders", "state": "unused", "bytes": 800000000, "parts": [3]}]})";
constexpr auto indexUse = R"({"counts": true, "since": 1790000000})";

std::function<bool(const Command &)> queries(const char *name)
{
    return [name](const Command &command) { return command.input().contains(name); };
}

void expectReading(const ScriptedCluster &cluster, bool repeats = false)
{
    cluster.host("pg1").expect({.matches = queries("pg_prepared_xacts"), .out = overview, .repeats = repeats});
    cluster.host("pg1").expect({.matches = queries("pg_stat_file"), .out = statistics, .repeats = repeats});
    for (const char *member : {"pg1", "pg2", "pg3"})
        cluster.host(member).expect({.matches = queries("stats_reset"), .out = indexUse, .repeats = repeats});
}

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
