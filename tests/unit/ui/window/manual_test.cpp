#include "tests/support/ui/scene.h"
#include "ui/window/help_window.h"

#include <gtest/gtest.h>

#include <QScrollBar>
#include <QTextBrowser>
#include <QTextFrame>

namespace howdah::test::manual_test {
namespace {

TEST(Manual, FindsItsPictureFromEitherLanguage)
{
    const ui::HelpWindow window;
    auto *text = window.findChild<QTextBrowser *>();
    for (const char *page : {"qrc:/help/monitor.md", "qrc:/help/de/monitor.md"}) {
        text->setSource(QUrl(page), QTextDocument::MarkdownResource);
        const QTextCursor picture = text->document()->find(QString(QChar::ObjectReplacementCharacter));
        ASSERT_FALSE(picture.isNull()) << page;
        EXPECT_FALSE(text->document()
                         ->resource(QTextDocument::ImageResource, picture.charFormat().toImageFormat().name())
                         .isNull())
            << page;
    }
}

TEST(Manual, TablesHaveRoomAroundTheirText)
{
    ui::HelpWindow window;
    window.show(QStringLiteral("keyboard"));
    const QList<QTextFrame *> frames = window.findChild<QTextBrowser *>()->document()->rootFrame()->childFrames();
    ASSERT_FALSE(frames.isEmpty());
    for (const QTextFrame *frame : frames)
        EXPECT_GE(frame->frameFormat().toTableFormat().cellPadding(), 4);
}

TEST(Manual, NoPageScrollsSideways)
{
    ui::HelpWindow window;
    window.QWidget::show();
    for (const ui::HelpPage &page : ui::helpPages()) {
        window.show(QLatin1String(page.name));
        settle();
        EXPECT_EQ(window.findChild<QTextBrowser *>()->horizontalScrollBar()->maximum(), 0) << page.name;
    }
}

} // namespace
} // namespace howdah::test::manual_test
