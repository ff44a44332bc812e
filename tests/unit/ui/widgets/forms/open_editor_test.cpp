#include "ui/widgets/forms/open_editor.h"

#include <gtest/gtest.h>

#include <QLineEdit>
#include <QSignalSpy>
#include <QTest>

namespace howdah::test {
namespace {

TEST(OpenEditor, IsTakenAsTypedAndStaysOpen)
{
    QWidget window;
    QLineEdit field(&window);
    QSignalSpy finished(&field, &QLineEdit::editingFinished);
    window.show();
    window.activateWindow();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&window));
    field.setFocus();
    QTest::keyClicks(&field, "AKIA");
    ui::takeTyped(window);
    EXPECT_EQ(finished.count(), 1);
    EXPECT_TRUE(field.hasFocus());
}

} // namespace
} // namespace howdah::test
