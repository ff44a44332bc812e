#include "ui/widgets/viewers/find_field.h"

#include <gtest/gtest.h>

#include <QPlainTextEdit>
#include <QTest>

namespace howdah::test::find_field_test {
namespace {

TEST(FindField, GoesFromMatchToMatchAndRound)
{
    QPlainTextEdit text("maintenance_work_mem: 1GB\nwork_mem: 4MB");
    ui::FindField field(text);
    QTest::keyClicks(&field, "work_mem");
    for (const int line : {0, 1, 0}) {
        EXPECT_EQ(text.textCursor().selectedText(), "work_mem");
        EXPECT_EQ(text.textCursor().blockNumber(), line);
        QTest::keyClick(&field, Qt::Key_Return);
    }
    QTest::keyClicks(&field, "ory");
    EXPECT_FALSE(text.textCursor().hasSelection());
}

} // namespace
} // namespace howdah::test::find_field_test
