#include "ui/wizard/review/stale_files_card.h"

#include "tests/support/ui/samples.h"
#include "tests/unit/ui/monitor/maintenance/dialog_fixture.h"
#include "tests/unit/ui/wizard_review/compared.h"
#include "ui/wizard/review/review_page.h"

#include <gmock/gmock.h>

#include <QPushButton>
#include <QSignalSpy>

namespace howdah::test::stale_files_card_test {
namespace {

TEST(StaleFilesCard, ShowsWhoChangedWhatAndKeepsDeployClosed)
{
    const std::unique_ptr<ui::Workspace> workspace = workspaceFor(sampleProject());
    ui::ReviewPage page(*workspace);
    page.show();
    const auto *card = page.findChild<ui::StaleFilesCard *>();
    EXPECT_FALSE(card->isVisible());
    workspace->comparison.show(changedByAColleague(*workspace));
    EXPECT_THAT(wordsOf(*card), testing::HasSubstr("alice@laptop"));
    EXPECT_THAT(wordsOf(*card), testing::HasSubstr("backup.retain_days: 35"));
    EXPECT_NE(buttonOf(*card, "Merge changes"), nullptr);
    EXPECT_FALSE(page.canDeploy());
}

TEST(StaleFilesCard, OverwritingComparesAgainAndKeepsTheChangesInSight)
{
    const std::unique_ptr<ui::Workspace> workspace = workspaceFor(sampleProject());
    ui::StaleFilesCard card(*workspace);
    const QSignalSpy requested(&card, &ui::StaleFilesCard::compareRequested);
    const std::shared_ptr<ui::ComparedPlan> compared = changedByAColleague(*workspace);
    card.setComparison(compared);
    buttonOf(card, "Overwrite changes")->click();
    EXPECT_EQ(requested.count(), 1);

    compared->inputs = markedInputs(compared->project);
    compared->inputs.origin.overwriteUpTo = 2;
    compared->plan = plan(compared->project, compared->facts, compared->inputs);
    card.setComparison(compared);
    EXPECT_THAT(wordsOf(card), testing::HasSubstr("This deployment overwrites"));
    EXPECT_THAT(wordsOf(card), testing::HasSubstr("backup.retain_days: 35"));
}

TEST(SecretVaultRewrite, ReplacesTheStoreAndTheMemory)
{
    const std::unique_ptr<ui::Workspace> workspace = workspaceFor(sampleProject());
    ui::SecretVault &vault = workspace->vault;
    const Secrets revised{{"postgres/superuser", Secret(QByteArray("from the hosts"))}};
    vault.set("tls/ca-key", Secret(QByteArray("outdated")));
    vault.rewrite([revised](const Secrets &) { return Result<Secrets>(revised); });
    ASSERT_TRUE(waitUntil([&] { return vault.status() == ui::SecretVault::Status::Open; }));
    EXPECT_TRUE(vault.secrets() == revised);
    EXPECT_TRUE(vault.store()->load(workspace->document.project().id) == revised);
}

} // namespace
} // namespace howdah::test::stale_files_card_test
