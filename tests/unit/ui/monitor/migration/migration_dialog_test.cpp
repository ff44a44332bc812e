#include "ui/monitor/migration/migration_dialog.h"

#include "core/workflow/migrate/migration_workflow.h"
#include "tests/unit/ui/monitor/monitor_fixture.h"

#include <QListWidget>

namespace howdah::test {
namespace {

TEST_F(Monitor, AMigrationContinuesAfterACopyThatNoPollHasSeen)
{
    show();
    EXPECT_EQ(ui::MigrationDialog(*workspace_).order().action, MigrationOrder::Action::Trial);
    const auto plan = std::make_shared<ui::ComparedPlan>();
    plan->workflow = std::make_shared<MigrationWorkflow>(MigrationOrder{MigrationOrder::Action::Start});
    auto copy = std::make_unique<ui::Run>();
    copy->replay(plan, {}, ui::RunEnd());
    workspace_->operations.add(std::move(copy));
    EXPECT_EQ(ui::MigrationDialog(*workspace_).order().action, MigrationOrder::Action::Cutover);
}

TEST_F(Monitor, ASelectedDifferenceIsAccepted)
{
    show();
    ui::MigrationDialog dialog(*workspace_);
    const QJsonArray differences{QJsonObject{{"id", "1a"}}, QJsonObject{{"kind", "narrower"}},
                                 QJsonObject{{"id", "2b"}}};
    ui::ComparedPlan plan;
    plan.workflow =
        std::make_shared<MigrationWorkflow>(dialog.order(), MigrationInspection{{}, {{"differences", differences}}});
    dialog.setPlan(plan);
    EXPECT_TRUE(dialog.order().accepted.isEmpty());
    dialog.findChild<QListWidget *>()->item(1)->setCheckState(Qt::Checked);
    EXPECT_EQ(dialog.order().accepted, QStringList{"2b"});
}

} // namespace
} // namespace howdah::test
