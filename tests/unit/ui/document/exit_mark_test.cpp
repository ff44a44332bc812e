#include "ui/document/files/exit_mark.h"

#include <gtest/gtest.h>

#include <QDir>
#include <QTemporaryDir>

namespace howdah::test::exit_mark_test {
namespace {

TEST(ExitMark, IsReportedOnceAndOnlyIfItsProgramIsGone)
{
    const QTemporaryDir folder;
    {
        ui::ExitMark open(folder.path());
        open.note("shop", {"Switch over to pg2"});
        EXPECT_TRUE(ui::ExitMark::takeLeft(folder.path()).empty());
        // A copy has no holder, as after a crash.
        const QString mark = QDir(folder.path()).entryList({"*.window"}).value(0);
        ASSERT_TRUE(QFile::copy(folder.filePath(mark), folder.filePath("crashed.window")));
    }
    const std::vector<ui::AbnormalExit> left = ui::ExitMark::takeLeft(folder.path());
    ASSERT_EQ(left.size(), 1U);
    EXPECT_EQ(left[0].cluster, "shop");
    EXPECT_EQ(left[0].runs, QStringList{"Switch over to pg2"});
    EXPECT_TRUE(QDir(folder.path()).isEmpty());
}

} // namespace
} // namespace howdah::test::exit_mark_test
