#include "ui/monitor/migration/migration_dialog.h"

#include "core/workflow/migrate/migration_workflow.h"
#include "tests/unit/ui/monitor/monitor_fixture.h"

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

} // namespace
} // namespace howdah::test
