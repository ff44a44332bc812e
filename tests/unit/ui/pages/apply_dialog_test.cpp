#include "ui/pages/apply_dialog.h"

#include "tests/support/ui/samples.h"
#include "tests/unit/ui/pages/scenes.h"
#include "tests/unit/ui/wizard_review/compared.h"
#include "ui/wizard/review/deploy_gate.h"

#include <gtest/gtest.h>

#include <QCheckBox>
#include <QPushButton>

namespace howdah::test {
namespace {

class ApplyDialogs : public testing::Test {
protected:
    void change(const std::function<void(Project &)> &edit)
    {
        compareAfter(*workspace_, edit);
        dialog_ = std::make_unique<ui::ApplyDialog>(*workspace_);
        dialog_->setAttribute(Qt::WA_DeleteOnClose, false);
        QObject::connect(dialog_.get(), &ui::ApplyDialog::agreed, dialog_.get(),
                         [this](const auto &plan, const Consent &, bool restart) {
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
