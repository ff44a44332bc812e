// What holds for the dialogs of all operations.

#include "ui/monitor/operations/operation_frame.h"

#include "tests/unit/ui/monitor/scenes.h"
#include "ui/monitor/operations/impact_box.h"

#include <gtest/gtest.h>

#include <QComboBox>
#include <QPushButton>

namespace howdah::test::operation_frame_test {
namespace {

void forEachFrame(const std::function<void(const QString &, ui::OperationFrame &)> &check)
{
    int frames = 0;
    for (const std::vector<Scene> &scenes : {monitorDialogScenes(), maintenanceScenes(), scalingScenes()}) {
        for (const Scene &scene : scenes) {
            SCOPED_TRACE(scene.name.toStdString());
            std::shared_ptr<void> keep;
            const std::unique_ptr<QWidget> widget(scene.make(keep));
            if (auto *frame = qobject_cast<ui::OperationFrame *>(widget.get())) {
                frame->setAttribute(Qt::WA_DeleteOnClose, false);
                frame->show();
                settle();
                check(scene.name, *frame);
                ++frames;
            }
        }
    }
    EXPECT_GT(frames, 30);
}

TEST(OperationFrames, HaveTheSameButtonsAndAreRedOnlyIfCommittedDataCanBeLost)
{
    QStringList red;
    QStringList startedByEnter;
    forEachFrame([&](const QString &name, const ui::OperationFrame &frame) {
        QList<QPushButton *> buttons = frame.findChildren<QPushButton *>(Qt::FindDirectChildrenOnly);
        buttons.removeIf([](const QPushButton *button) { return button->isHidden(); });
        std::ranges::sort(buttons, std::greater(), &QWidget::x);
        ASSERT_EQ(buttons.at(0), frame.actionButton());
        EXPECT_EQ(buttons.at(1)->text(), "Cancel");
        EXPECT_FALSE(buttons.at(1)->isDefault());
        const auto *box = frame.findChild<ui::ImpactBox *>();
        if (box->isVisible() && box->isRed()) { // also for a harm that loses no commits
            EXPECT_FALSE(frame.actionButton()->isEnabled()) << "the name must be typed";
        }
        if (frame.actionButton()->property("tone") == "destructive") {
            red << name;
            EXPECT_TRUE(box->isVisible() && box->isRed());
        }
        if (name == "backup") {
            EXPECT_EQ(frame.focusWidget(), frame.findChild<QComboBox *>()) << "the first input has the focus";
            EXPECT_FALSE(box->isVisible()) << "it has neither downtime nor a loss";
        }
        if (frame.actionButton()->isDefault() && !frame.inherits("howdah::ui::NewHostDialog"))
            startedByEnter << name;
    });
    red.sort();
    EXPECT_EQ(red.join(' ').toStdString(), "drill failover failover-twelve recovery reinitialize-over restore "
                                           "site-promote site-withdraw upgrade-rollback");
    startedByEnter.sort();
    EXPECT_EQ(startedByEnter.join(' ').toStdString(), "backup restore-point restore-test");
}

} // namespace
} // namespace howdah::test::operation_frame_test
