#include "ui/pages/apply_dialog.h"

#include "tests/support/ui/samples.h"
#include "tests/unit/plan/scenarios.h"
#include "tests/unit/ui/pages/scenes.h"
#include "tests/unit/ui/wizard_review/compared.h"
#include "ui/wizard/review/deploy_gate.h"

#include <gtest/gtest.h>

#include <QCheckBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

namespace howdah::test {
namespace {

class ApplyDialogs : public testing::Test {
protected:
    void change(const std::function<void(Project &)> &edit)
    {
        compareAfter(*workspace_, edit);
        open(false);
    }
    void review(const ClusterFacts &facts)
    {
        for (const Finding &finding : workspace_->document.openFindings())
            workspace_->document.acceptWarning(finding.rule, true);
        workspace_->comparison.show(comparedWith(*workspace_, facts));
        open(true);
    }
    [[nodiscard]] bool says(const char *text) const
    {
        return std::ranges::any_of(dialog_->findChildren<QLabel *>(), [&](const QLabel *label) {
            return label->isVisible() && label->text().contains(text);
        });
    }
    void open(bool isReviewed)
    {
        dialog_ = std::make_unique<ui::ApplyDialog>(*workspace_, nullptr, isReviewed);
        dialog_->setAttribute(Qt::WA_DeleteOnClose, false);
        QObject::connect(dialog_.get(), &ui::ApplyDialog::agreed, dialog_.get(),
                         [this](const auto &plan, const Consent &consent, bool restart) {
                             EXPECT_TRUE(consent.covers(plan->plan.losses()));
                             EXPECT_EQ(plan, workspace_->comparison.latest());
                             restart_ = restart;
                         });
        dialog_->show();
    }
    void setParameter(const QString &name, const QString &value)
    {
        change([&](Project &project) { project.postgres.parameters.insert(name, value); });
    }
    [[nodiscard]] QCheckBox &restartBox() const { return *dialog_->findChild<QCheckBox *>("restart"); }

    std::unique_ptr<ui::Workspace> workspace_ = workspaceFor(sampleProject());
    std::unique_ptr<ui::ApplyDialog> dialog_;
    std::optional<bool> restart_; ///< absent: nothing was started
};

TEST_F(ApplyDialogs, AReviewedDeploymentNamesItsDisks)
{
    review(bareFacts(sampleProject()));
    EXPECT_TRUE(says("pg1, pg2, pg3: /dev/vdb"));
    dialog_->actionButton()->click();
    EXPECT_EQ(restart_, false);
}

TEST_F(ApplyDialogs, AnEditAfterTheReviewWithdrawsTheConfirmation)
{
    review(bareFacts(sampleProject()));
    workspace_->document.edit("Port", {}, [](Project &project) { project.haproxy.primaryPort = 5010; });
    EXPECT_FALSE(dialog_->actionButton()->isEnabled());
}

TEST_F(ApplyDialogs, ErasingIsNeverTheDefault)
{
    workspace_->document.edit("Erase", {}, [](Project &project) {
        project.disks.allowWipe = {{"pg2", "virtio-pg2-data"}};
    });
    ClusterFacts facts = bareFacts(workspace_->document.project());
    facts["pg2"].devices[1].signature = "ext4";
    review(facts);
    QPushButton *erase = dialog_->actionButton();
    EXPECT_FALSE(erase->text().contains('&') || erase->isDefault() || erase->isEnabled());
    EXPECT_TRUE(says("virtio-pg2-data"));
    auto *field = dialog_->findChild<QLineEdit *>("confirm");
    field->setText("pg2");
    EXPECT_FALSE(erase->isEnabled());
    field->setText(sampleProject().cluster);
    erase->click();
    EXPECT_EQ(restart_, false);
}

TEST_F(ApplyDialogs, ReductionsAreNamed)
{
    workspace_->comparison.show(changedCluster(*workspace_));
    open(true);
    EXPECT_TRUE(says("10.99.0.0/16"));
    EXPECT_FALSE(dialog_->actionButton()->isDefault());
}

TEST_F(ApplyDialogs, AParameterThatIsReloadedHasNoRestart)
{
    setParameter("log_min_duration_statement", "500ms");
    EXPECT_FALSE(restartBox().isVisible());
    dialog_->actionButton()->click();
    EXPECT_EQ(restart_, false);
}

TEST_F(ApplyDialogs, AParameterThatRequiresARestartIncludesIt)
{
    setParameter("max_connections", "250");
    EXPECT_TRUE(restartBox().isVisible());
    EXPECT_FALSE(dialog_->actionButton()->isDefault());
    dialog_->actionButton()->click();
    EXPECT_EQ(restart_, true);
}

TEST_F(ApplyDialogs, TheRestartCanBeLeftForLater)
{
    setParameter("max_connections", "250");
    restartBox().setChecked(false);
    dialog_->actionButton()->click();
    EXPECT_EQ(restart_, false);
}

TEST_F(ApplyDialogs, AProblemOfTheProjectBlocksIt)
{
    setParameter("archive_mode", "off");
    EXPECT_FALSE(dialog_->actionButton()->isEnabled());
}

TEST_F(ApplyDialogs, APlanForAnEarlierProjectIsNotApplied)
{
    setParameter("work_mem", "8MB");
    ASSERT_TRUE(dialog_->actionButton()->isEnabled());
    workspace_->document.undoStack()->undo();
    EXPECT_FALSE(dialog_->actionButton()->isEnabled());
}

TEST_F(ApplyDialogs, DisksAreFormattedOnlyFromReview)
{
    workspace_->comparison.show(withNewReplica(*workspace_));
    ASSERT_TRUE(ui::deployGate(*workspace_, QDateTime::currentDateTimeUtc()).open);
    EXPECT_FALSE(ui::ApplyDialog(*workspace_).actionButton()->isEnabled());
}

TEST_F(ApplyDialogs, AChangeThatNeedsNoStepIsRecorded)
{
    change([](Project &project) { project.acceptedWarnings << "no-heartbeat"; });
    ASSERT_TRUE(workspace_->comparison.latest()->plan.isEmpty());
    dialog_->actionButton()->click();
    EXPECT_EQ(restart_, false);
}

TEST_F(ApplyDialogs, ItComparesOnceTheSecretStoreIsFree)
{
    workspace_->vault.set("user/bi_alt", Secret(QByteArray("new")));
    ui::ApplyDialog dialog(*workspace_);
    dialog.replan();
    EXPECT_TRUE(waitUntil([&] { return workspace_->comparison.latest() != nullptr; }));
}

TEST_F(ApplyDialogs, AWarningMustBeAcceptedFirst)
{
    setParameter("full_page_writes", "off");
    ASSERT_FALSE(workspace_->document.openFindings().empty());
    EXPECT_FALSE(dialog_->actionButton()->isEnabled());
    dialog_->findChild<QPushButton *>("acceptWarnings")->click();
    EXPECT_TRUE(dialog_->actionButton()->isEnabled());
}

} // namespace
} // namespace howdah::test
