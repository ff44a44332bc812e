#include "ui/monitor/history/report_window.h"

#include "tests/unit/ui/monitor/monitor_fixture.h"
#include "ui/monitor/history/report_pdf.h"
#include "ui/monitor/monitor_actions.h"

#include <QLabel>
#include <QTemporaryDir>
#include <QTextBlock>

namespace howdah::test::report_window_test {
namespace {

TEST_F(Monitor, TheReportIsSavedOrSaysWhyNot)
{
    show();
    page_.actions().report->trigger();
    auto *window = page_.findChild<ui::ReportWindow *>();
    const auto isReady = [&] { return button(window, "Save as HTML…")->isEnabled(); };
    EXPECT_FALSE(isReady());
    ASSERT_TRUE(waitUntil(isReady));
    const QTemporaryDir folder;
    QFile file(folder.filePath("report.html"));
    window->save(ui::ReportWindow::Form::Html, file.fileName());
    ASSERT_TRUE(waitUntil(isReady) && file.open(QIODevice::ReadOnly));
    EXPECT_TRUE(file.readAll().contains("pg1 did not respond"));
    window->save(ui::ReportWindow::Form::Html, folder.filePath("nowhere/report.html"));
    ASSERT_TRUE(waitUntil(isReady));
    EXPECT_TRUE(window->findChild<QLabel *>()->text().contains("Could not write"));
}

TEST(ReportPdf, HasAsManyPagesAsItsTablesNeed)
{
    const auto pages = [](int rows) {
        const ReportSection section{
            "Backups", {"Finished", "Type"}, {}, QList<QStringList>(rows, {"yesterday", "full"})};
        return ui::reportPdf({"Report", "today", {section}}).count("/Type /Page\n");
    };
    EXPECT_EQ(pages(3), 1);
    EXPECT_EQ(pages(60), 2);
}

TEST(ReportPdf, LosesNoParagraphWhereAHeadingGoesToTheNextPage)
{
    const ReportSection section{"Restore attempts", {}, "No entries in this computer’s event history for this period."};
    QTextDocument document;
    document.setHtml(reportHtml({"Report", "today", std::vector(60, section)}));
    document.setPageSize({600, 900});
    ui::keepHeadingsWithTheirText(document);
    double above = -1;
    int moved = 0;
    for (QTextBlock block = document.begin(); block.isValid(); block = block.next()) {
        ASSERT_GT(block.layout()->lineCount(), 0) << block.blockNumber();
        ASSERT_GT(block.layout()->position().y(), above) << block.blockNumber();
        above = block.layout()->position().y();
        moved += block.blockFormat().pageBreakPolicy() == QTextFormat::PageBreak_AlwaysBefore ? 1 : 0;
    }
    EXPECT_GT(moved, 1);
}

} // namespace
} // namespace howdah::test::report_window_test
