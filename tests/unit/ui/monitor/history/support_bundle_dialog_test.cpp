#include "ui/monitor/history/support_bundle_dialog.h"

#include "tests/unit/ui/monitor/monitor_fixture.h"
#include "ui/monitor/monitor_actions.h"

#include <QPlainTextEdit>
#include <QTemporaryDir>

namespace howdah::test::support_bundle_dialog_test {
namespace {

TEST_F(Monitor, ASupportBundleIsSavedWhileNoHostResponds)
{
    show();
    page_.actions().supportBundle->trigger();
    auto *dialog = page_.findChild<ui::SupportBundleDialog *>();
    ASSERT_NE(dialog, nullptr);
    const QTemporaryDir folder;
    dialog->save(folder.filePath("bundle.tar.gz"));
    ASSERT_TRUE(
        waitUntil([&] { return dialog->findChild<QPlainTextEdit *>()->toPlainText().contains("status.json"); }));
    EXPECT_GT(QFileInfo(folder.filePath("bundle.tar.gz")).size(), 0);
}

} // namespace
} // namespace howdah::test::support_bundle_dialog_test
