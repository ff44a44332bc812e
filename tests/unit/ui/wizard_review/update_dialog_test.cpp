#include "ui/wizard/review/update_dialog.h"

#include "core/workflow/update/update_survey.h"
#include "tests/support/ui/samples.h"
#include "tests/unit/plan/scenarios.h"
#include "tests/unit/ui/wizard_review/compared.h"

#include <gmock/gmock.h>

#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QTreeWidget>

namespace howdah::test::update_dialog_test {
namespace {

using testing::HasSubstr;

class UpdateDialogTest : public testing::Test {
protected:
    UpdateDialogTest()
    {
        QObject::connect(&dialog, &ui::UpdateDialog::due, [this](const auto &update) { begun = update; });
        dialog.show();
    }
    [[nodiscard]] std::string words() const
    {
        QString all;
        for (const QLabel *label : dialog.findChildren<QLabel *>())
            all += label->text() + '\n';
        return all.toStdString();
    }
    [[nodiscard]] QPushButton *go() const
    {
        const auto buttons = dialog.findChildren<QPushButton *>();
        return *std::find_if(buttons.begin(), buttons.end(),
                             [](QPushButton *one) { return one->text().startsWith("&Update"); });
    }
    void type(const char *name, const char *text) const
    {
        for (QLineEdit *field : dialog.findChildren<QLineEdit *>()) {
            if (field->accessibleName() == name)
                field->setText(text);
        }
    }

    std::unique_ptr<ui::Workspace> workspace = workspaceFor(plainProject());
    ui::UpdateDialog dialog{*workspace};
    std::shared_ptr<const ui::ComparedPlan> begun;
};

TEST_F(UpdateDialogTest, NamesVersionsAndOrderBeforeAnythingMoves)
{
    dialog.setHosts(offeringPostgres("17.10-1"));
    EXPECT_THAT(words(), HasSubstr("One host after another: pg2, pg3, pg1"));
    EXPECT_EQ(dialog.findChild<QTreeWidget *>()->topLevelItem(0)->text(2), "17.10-1");
    type("No further host after", "dawn");
    EXPECT_FALSE(go()->isEnabled());
    type("No further host after", "04:00");
    EXPECT_FALSE(begun);
    go()->click();
    ASSERT_TRUE(begun);
    EXPECT_TRUE(begun->update.value().window.until.isValid());
    EXPECT_EQ(begun->plan.steps.front().id, "pg2/update");
}

TEST_F(UpdateDialogTest, HostsThatDoNotAnswerAreNotUpToDate)
{
    dialog.ask();
    ASSERT_TRUE(waitUntil([&] { return words().find("Asking the hosts") == std::string::npos; }));
    EXPECT_THAT(words(), Not(HasSubstr("newest packages")));
    EXPECT_FALSE(go()->isEnabled());
}

TEST_F(UpdateDialogTest, OneForLaterIsCalledOffByClosing)
{
    dialog.setHosts(offeringPostgres("17.10-1"));
    type("Begin at", "2099-01-01 02:00");
    go()->click();
    EXPECT_THAT(words(), HasSubstr("The update begins at 2099-01-01 02:00"));
    dialog.close();
    ASSERT_TRUE(waitUntil([&] { return words().find("nothing was changed") != std::string::npos; }));
    dialog.setHosts(offeringPostgres("17.10-1"));
    EXPECT_FALSE(begun);
}

TEST_F(UpdateDialogTest, OneForLaterBringsNoVersionThatNobodyHasSeen)
{
    const ui::ComparedPlan agreed = offeringPostgres("17.10-1");
    EXPECT_TRUE(confirmVersions(agreed.project, agreed.facts, agreed.facts));
    EXPECT_FALSE(confirmVersions(agreed.project, agreed.facts, offeringPostgres("17.11-1").facts));
}

} // namespace
} // namespace howdah::test::update_dialog_test
