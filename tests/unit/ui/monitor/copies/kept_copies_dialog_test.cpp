#include "ui/monitor/copies/kept_copies_dialog.h"

#include "tests/support/ui/samples.h"
#include "tests/unit/ui/monitor/live_sample.h"

#include <gtest/gtest.h>

#include <QLabel>
#include <QPushButton>

#include <algorithm>

namespace howdah::test::kept_copies_dialog_test {
namespace {

class KeptCopiesDialogs : public testing::Test {
protected:
    void show(KeptCopy::State state, bool readOnly = false)
    {
        workspace_->monitor.replay(sample_.project, sample_.samples());
        KeptCopies list{{keptCopyAt("pg1", "/data1/data_prod.restored-x").value()}, {}, workspace_->monitor.facts()};
        list.copies.front().state = state;
        list.facts["pg1"].oldCopies << list.copies.front().path();
        workspace_->setReadOnly(readOnly);
        dialog_ = std::make_unique<ui::KeptCopiesDialog>(*workspace_);
        dialog_->setAttribute(Qt::WA_DeleteOnClose, false);
        dialog_->open();
        dialog_->setCopies(list);
    }
    [[nodiscard]] QPushButton &button(const QString &text) const
    {
        const auto buttons = dialog_->findChildren<QPushButton *>();
        return **std::ranges::find(buttons, text, [](const QPushButton *one) { return one->text().remove('&'); });
    }
    [[nodiscard]] bool says(const QString &text) const
    {
        return std::ranges::any_of(dialog_->findChildren<QLabel *>(), [&](const QLabel *label) {
            return label->isVisible() && label->text().contains(text);
        });
    }

    LiveSample sample_{sampleProject()};
    std::unique_ptr<ui::Workspace> workspace_ = workspaceFor(sampleProject());
    std::unique_ptr<ui::KeptCopiesDialog> dialog_;
};

TEST_F(KeptCopiesDialogs, RemovalAsksForTheClusterName)
{
    show(KeptCopy::State::Closed);
    button("Remove…").click();
    EXPECT_TRUE(says("The data in pg1:/data1/data_prod.restored-x"));
    button("Remove permanently").click();
    EXPECT_FALSE(workspace_->isBusy());
}

TEST_F(KeptCopiesDialogs, AnOpenCopyShowsItsCommandAndCannotBeRemoved)
{
    show(KeptCopy::State::Open);
    EXPECT_TRUE(says("psql -h /run/kept-copy-"));
    EXPECT_TRUE(button("Stop server").isEnabled());
    EXPECT_FALSE(button("Remove…").isEnabled());
}

TEST_F(KeptCopiesDialogs, ARefusalIsExplained)
{
    show(KeptCopy::State::Incomplete);
    button("Open").click();
    EXPECT_TRUE(says("is incomplete"));
}

TEST_F(KeptCopiesDialogs, ReadOnlyModeOnlyLists)
{
    show(KeptCopy::State::Closed, true);
    EXPECT_FALSE(button("Open").isEnabled());
    EXPECT_FALSE(button("Remove…").isEnabled());
}

} // namespace
} // namespace howdah::test::kept_copies_dialog_test
