#include "ui/monitor/backups/recovery_dialog.h"

#include "tests/support/ui/samples.h"
#include "tests/unit/ui/monitor/live_sample.h"
#include "tests/unit/ui/monitor/recovery_preview.h"
#include "ui/widgets/forms/fold.h"

#include <gtest/gtest.h>

#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QTest>

#include <algorithm>

namespace howdah::test {
namespace {

RecoveryPicture coldStart()
{
    RecoveryPicture picture;
    picture.verdict = RecoveryVerdict::Start;
    picture.summary = "Nothing runs; pg2 has the newest data.";
    picture.found = {"pg1: timeline 3, 0/5000148", "pg2: timeline 4, 0/6000028"};
    picture.newest = "pg2";
    picture.steps = {{RecoveryAct::StartPatroni, "pg2", "Start Patroni on pg2", "it has the newest data"},
                     {RecoveryAct::AwaitLeader, {}, "Wait for a leader", "the others follow it"}};
    picture.forecast.title = "Recover cluster prod";
    picture.forecast.danger = 1;
    return picture;
}

RecoveryPicture withoutPg3()
{
    RecoveryPicture picture = coldStart();
    picture.unknown = {"pg3"};
    picture.forecast.danger = 3;
    picture.forecast.peril = {"prod", {{"any commits that exist only on pg3, whose data could not be read", {}}}};
    return picture;
}

class RecoveryDialogs : public testing::Test {
protected:
    explicit RecoveryDialogs(bool readOnly = false) : dialog_(*workspace_)
    {
        workspace_->setReadOnly(readOnly);
        dialog_.findChild<ui::Fold *>()->setChecked(true);
        dialog_.setAttribute(Qt::WA_DeleteOnClose, false);
        workspace_->monitor.replay(sample_.project, sample_.samples());
        dialog_.open();
    }
    QPushButton *button(const QString &text)
    {
        for (QPushButton *found : dialog_.findChildren<QPushButton *>()) {
            if (found->text().remove('&') == text && found->isVisibleTo(&dialog_))
                return found;
        }
        return nullptr;
    }
    [[nodiscard]] bool says(const QString &text) const
    {
        const auto labels = dialog_.findChildren<QLabel *>();
        return std::any_of(labels.begin(), labels.end(), [&](const QLabel *label) {
            return label->isVisibleTo(&dialog_) && label->text().contains(text);
        });
    }

    LiveSample sample_{sampleProject()};
    std::unique_ptr<ui::Workspace> workspace_ = workspaceFor(sampleProject());
    ui::RecoveryDialog dialog_;
};

class ReadOnlyRecovery : public RecoveryDialogs {
protected:
    ReadOnlyRecovery() : RecoveryDialogs(true) {}
};

TEST_F(RecoveryDialogs, SaysWhatWasFoundAndWhatWouldBeDone)
{
    showPicture(dialog_, coldStart());
    EXPECT_TRUE(says("pg2 has the newest data"));
    EXPECT_TRUE(says("pg1"));
    EXPECT_TRUE(says("timeline 3, 0/5000148"));
    EXPECT_TRUE(says("Start Patroni on pg2: it has the newest data"));
    ASSERT_NE(button("Recover"), nullptr);
    EXPECT_TRUE(button("Recover")->isEnabled());
    EXPECT_FALSE(dialog_.findChild<QLineEdit *>("confirm")->isVisible());
}

TEST_F(RecoveryDialogs, WhatMayBeLostWantsTheClustersName)
{
    showPicture(dialog_, withoutPg3());
    EXPECT_TRUE(says("Any commits that exist only on pg3"));
    auto *confirm = dialog_.findChild<QLineEdit *>("confirm");
    ASSERT_TRUE(confirm->isVisible());
    ASSERT_NE(button("Recover"), nullptr);
    EXPECT_FALSE(button("Recover")->isEnabled());
    QTest::keyClicks(confirm, "prod");
    EXPECT_TRUE(button("Recover")->isEnabled());
}

TEST_F(RecoveryDialogs, WhatIsRefusedSaysWhy)
{
    RecoveryPicture picture = coldStart();
    picture.steps.clear();
    picture.verdict = RecoveryVerdict::Refused;
    picture.forecast.refused = Error{ErrorKind::Blocked, "two members have the newest data", "choose one", {}};
    showPicture(dialog_, picture);
    EXPECT_TRUE(says("Two members have the newest data"));
    EXPECT_TRUE(says("Choose one"));
    EXPECT_FALSE(button("Recover")->isEnabled());
}

TEST_F(RecoveryDialogs, WhereNoHostAnswersItSaysSo)
{
    dialog_.replan(); // this workspace reaches nobody
    EXPECT_TRUE(waitUntil([&] { return says("Could not inspect any host"); }));
    EXPECT_FALSE(button("Recover")->isEnabled());
    EXPECT_TRUE(button("Refresh")->isEnabled());
}

TEST_F(ReadOnlyRecovery, LooksAndRecoversNothing)
{
    showPicture(dialog_, coldStart());
    EXPECT_TRUE(says("Start Patroni on pg2"));
    EXPECT_FALSE(button("Recover")->isEnabled());
    showPicture(dialog_, withoutPg3());
    dialog_.findChild<QLineEdit *>("confirm")->setText("prod");
    EXPECT_FALSE(button("Recover")->isEnabled());
}

} // namespace
} // namespace howdah::test
