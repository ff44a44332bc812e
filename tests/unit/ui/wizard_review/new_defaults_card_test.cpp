#include "ui/wizard/review/new_defaults_card.h"

#include "tests/support/ui/samples.h"
#include "tests/unit/ui/monitor/maintenance/dialog_fixture.h"
#include "tests/unit/ui/wizard_review/compared.h"

#include <gtest/gtest.h>

#include <QPushButton>
#include <QSignalSpy>

namespace howdah::test::new_defaults_card_test {
namespace {

TEST(NewDefaultsCard, WritesTheFormerValuesIntoTheProject)
{
    const std::unique_ptr<ui::Workspace> workspace = workspaceFor(sampleProject());
    ui::NewDefaultsCard card(*workspace);
    const QSignalSpy requested(&card, &ui::NewDefaultsCard::compareRequested);
    const std::shared_ptr<ui::ComparedPlan> compared = ofEarlierRelease(*workspace);
    card.setComparison(compared);
    ASSERT_TRUE(card.isVisible());
    buttonOf(card, "Keep former values")->click();
    EXPECT_FALSE(workspace->document.project().patroni.selfFencing);
    EXPECT_TRUE(workspace->document.project().backup.test.schedule.isEmpty());
    EXPECT_EQ(requested.count(), 1);
    card.setComparison(comparedWith(*workspace, compared->facts));
    EXPECT_FALSE(card.isVisible());
}

} // namespace
} // namespace howdah::test::new_defaults_card_test
