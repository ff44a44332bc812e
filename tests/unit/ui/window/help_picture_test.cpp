#include "ui/window/help_window.h"

#include <gtest/gtest.h>

#include <QTextBrowser>
#include <QTextFrame>

namespace howdah::test::help_picture_test {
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

} // namespace
} // namespace howdah::test::help_picture_test
