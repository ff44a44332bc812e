#include "core/manual/manual.h"

#include "tests/support/ui/samples.h"
#include "tests/support/ui/scene.h"
#include "tests/unit/ui/monitor/live_sample.h"
#include "ui/document/files/recent_projects.h"
#include "ui/window/help/context_help.h"
#include "ui/window/help/help_window.h"
#include "ui/window/help/manual_view.h"
#include "ui/window/main_window.h"

#include <gtest/gtest.h>

#include <QApplication>
#include <QDialog>
#include <QDir>
#include <QLineEdit>
#include <QListWidget>
#include <QMenuBar>
#include <QRegularExpression>
#include <QScrollBar>
#include <QTemporaryDir>
#include <QTest>
#include <QTextBlock>
#include <QTextFrame>
#include <QTranslator>

#include <algorithm>

namespace howdah::test::manual_test {
namespace {

class Manual : public testing::Test {
protected:
    Manual() { window.show(); }

    ui::HelpWindow window;
    ui::ManualView &text = *window.findChild<ui::ManualView *>();
    QListWidget &contents = *window.findChild<QListWidget *>();
};

TEST_F(Manual, EveryPageIsInTheContentsWithATitle)
{
    const QFileInfoList files = QDir(":/help").entryInfoList({"*.md"});
    EXPECT_EQ(files.size(), contents.count());
    for (const QFileInfo &file : files) {
        EXPECT_TRUE(manualPages().contains(file.completeBaseName())) << file.fileName().toStdString();
        EXPECT_NE(manualTitle(file.completeBaseName()), "") << file.fileName().toStdString();
    }
}

TEST_F(Manual, EveryLinkLeadsToAPageAndAHeading)
{
    const QRegularExpression link(R"(\]\((?:([\w-]+)\.md)?(#[\w-]+)?\))");
    QSet<QString> headings;
    for (const QString &page : manualPages()) {
        for (const QRegularExpressionMatch &match : link.globalMatch(manualText(page))) {
            const QString target = match.captured(1).isEmpty() ? page : match.captured(1);
            EXPECT_TRUE(manualPages().contains(target)) << (page + ": " + target).toStdString();
            if (!match.captured(2).isEmpty())
                headings << target + ".md" + match.captured(2);
        }
    }
    EXPECT_FALSE(headings.isEmpty());
    for (const QString &topic : headings) {
        window.showTopic("index");
        window.showTopic(topic);
        EXPECT_GT(text.textCursor().blockFormat().headingLevel(), 1) << topic.toStdString();
    }
}

TEST_F(Manual, SearchFindsTheTermsThatDbasUse)
{
    const auto hits = [this](const QString &term) {
        window.findChild<QLineEdit *>()->setText(term);
        int shown = 0;
        for (int row = 0; row < contents.count(); ++row)
            shown += contents.item(row)->isHidden() ? 0 : 1;
        return shown;
    };
    EXPECT_EQ(hits("no such term"), 0);
    for (const QString &term :
         QString("PITR,point-in-time,prerequisite,requirement,high availability,rolling,maintenance,"
                 "RPO,RTO,split-brain,fencing,disaster,downtime,troubleshoot,replication lag,dry run,"
                 "rollback,wraparound,preflight,promote,bootstrap,pg_rewind,reinitialize")
             .split(','))
        EXPECT_GT(hits(term), 0) << term.toStdString();
}

TEST_F(Manual, PicturesAreShownAndScaledToTheWidth)
{
    int pictures = 0;
    window.resize(700, 600);
    for (const QString &page : manualPages()) {
        window.showTopic(page);
        settle();
        const QString placeholder(QChar::ObjectReplacementCharacter);
        QTextDocument &document = *text.document();
        for (QTextCursor at = document.find(placeholder); !at.isNull(); at = document.find(placeholder, at)) {
            ++pictures;
            const QTextImageFormat format = at.charFormat().toImageFormat();
            const auto image = document.resource(QTextDocument::ImageResource, format.name()).value<QImage>();
            EXPECT_FALSE(image.isNull()) << format.name().toStdString();
            EXPECT_EQ(image.width(), format.width());
            EXPECT_LT(format.width(), text.viewport()->width());
        }
    }
    EXPECT_GT(pictures, 0);
}

TEST_F(Manual, TablesHaveRoomAroundTheirText)
{
    window.showTopic("keyboard");
    const QList<QTextFrame *> frames = text.document()->rootFrame()->childFrames();
    ASSERT_FALSE(frames.isEmpty());
    for (const QTextFrame *frame : frames)
        EXPECT_GE(frame->frameFormat().toTableFormat().cellPadding(), 4);
}

TEST_F(Manual, NoPageScrollsSideways)
{
    for (const QString &page : manualPages()) {
        window.showTopic(page);
        settle();
        EXPECT_EQ(text.horizontalScrollBar()->maximum(), 0) << page.toStdString();
    }
}

TEST_F(Manual, ATopicSelectsPageAndHeading)
{
    window.resize(700, 300);
    window.showTopic("hosts.md#host-keys");
    settle();
    EXPECT_EQ(text.textCursor().block().text(), "Host keys");
    EXPECT_EQ(text.cursorForPosition({20, 5}).block().text(), "Host keys");
    EXPECT_EQ(contents.currentItem()->text(), manualTitle("hosts"));
    window.showTopic("hosts.md#no-such-heading");
    EXPECT_EQ(text.verticalScrollBar()->value(), 0);
    window.showTopic("no-such-page.md#host-keys");
    EXPECT_EQ(text.page(), "index");
    text.backward();
    EXPECT_EQ(contents.currentItem()->text(), manualTitle("hosts"));
}

/// Selects a language that has no page at all.
class UntranslatedManual final : public QTranslator {
public:
    [[nodiscard]] bool isEmpty() const override { return false; }
    QString translate(const char *context, const char *source, const char *, int) const override
    {
        return qstrcmp(context, "Help") == 0 && qstrcmp(source, "en") == 0 ? QStringLiteral("xx") : QString();
    }
};

TEST_F(Manual, APageWithoutATranslationIsShownLinkedAndSearchedInEnglish)
{
    const QString title = manualTitle("hosts");
    UntranslatedManual language;
    QCoreApplication::installTranslator(&language);
    text.setSource(QUrl("hosts.md")); // as a link does
    EXPECT_TRUE(text.toPlainText().startsWith(title));
    window.showTopic("keyboard");
    window.findChild<QLineEdit *>()->setText("ssh-keygen");
    EXPECT_FALSE(contents.item(static_cast<int>(manualPages().indexOf("hosts")))->isHidden());
    EXPECT_EQ(text.textCursor().selectedText(), "ssh-keygen");
}

TEST_F(Manual, GermanIsUsedPageByPage)
{
    QTranslator german;
    ASSERT_TRUE(german.load(":/i18n/howdah_de.qm"));
    QCoreApplication::installTranslator(&german);
    for (const QString &page : manualPages()) {
        QFile file(QStringLiteral(":/help/de/%1.md").arg(page));
        if (!file.exists())
            file.setFileName(QStringLiteral(":/help/%1.md").arg(page));
        ASSERT_TRUE(file.open(QIODevice::ReadOnly));
        EXPECT_EQ(text.loadResource(QTextDocument::MarkdownResource, QUrl("../" + page + ".md")).toString(),
                  QString::fromUtf8(file.readAll()));
    }
}

class HelpKey : public testing::Test {
protected:
    HelpKey()
    {
        window.begin(sampleProject());
        window.show();
        EXPECT_TRUE(QTest::qWaitForWindowActive(&window));
    }

    /// The window that F1 opens there.
    static ui::HelpWindow *pressF1(QWidget &in)
    {
        in.activateWindow();
        EXPECT_TRUE(QTest::qWaitForWindowActive(&in));
        QTest::keyClick(in.windowHandle(), Qt::Key_F1);
        for (QWidget *widget : QApplication::topLevelWidgets()) {
            if (auto *help = qobject_cast<ui::HelpWindow *>(widget); help != nullptr && help->isVisible())
                return help;
        }
        return nullptr;
    }
    static QString pageOf(const ui::HelpWindow *help)
    {
        return help == nullptr ? QString() : help->findChild<ui::ManualView *>()->page();
    }
    /// Input that is sent to a QWindow is dropped while a modal dialog blocks it.
    static bool takesInput(ui::HelpWindow &help)
    {
        auto *search = help.findChild<QLineEdit *>();
        search->setFocus();
        EXPECT_TRUE(QTest::qWaitForWindowActive(&help));
        QTest::keyClick(help.windowHandle(), 'e');
        return search->text() == "e";
    }
    [[nodiscard]] QAction *entry(const QString &text) const
    {
        for (const QAction *menu : window.menuBar()->actions()) {
            for (QAction *action : menu->menu()->actions()) {
                if (action->text().remove('&').startsWith(text))
                    return action;
            }
        }
        return nullptr;
    }

    QTemporaryDir folder;
    ui::RecentProjects recent{folder.filePath("settings.ini")};
    ui::MainWindow window{noAccess(), recent};
};

TEST_F(HelpKey, TheNearestTopicWinsAndThePageIsTheFallback)
{
    window.goTo(ui::Step::Network);
    EXPECT_EQ(pageOf(pressF1(window)), "network");
    auto *field = new QLineEdit(window.centralWidget());
    field->show();
    field->setFocus();
    window.centralWidget()->setProperty("helpTopic", "cli.md");
    EXPECT_EQ(pageOf(pressF1(window)), "cli");
    field->setProperty("helpTopic", "secrets.md");
    EXPECT_EQ(pageOf(pressF1(window)), "secrets");
}

TEST_F(HelpKey, WorksInTheDialogsOfTheMenusAndTheManualStaysUsable)
{
    window.showMonitor();
    const std::pair<const char *, const char *> expected[] = {{"Switchover", "high-availability"},
                                                              {"Pause", "maintenance"},
                                                              {"Add replica", "scaling"},
                                                              {"Replace host", "scaling"},
                                                              {"Point-in-time recovery", "restore"},
                                                              {"Recover…", "recovery"},
                                                              {"Recover a table", "recover-table"},
                                                              {"Back up now", "backups"},
                                                              {"Connect", "connecting"},
                                                              {"Update packages", "updates"},
                                                              {"Rotate passwords", "secrets"},
                                                              {"Settings", "index"}};
    for (const auto &[text, page] : expected) {
        SCOPED_TRACE(text);
        LiveSample(sampleProject()).showIn(window.workspace());
        QAction *action = entry(text);
        ASSERT_NE(action, nullptr);
        ASSERT_TRUE(waitUntil([&] { return action->isEnabled() && !window.workspace().isBusy(); }));
        action->trigger();
        const QPointer<QWidget> dialog = QApplication::activeModalWidget();
        ASSERT_TRUE(dialog);
        EXPECT_EQ(ui::helpTopicOf(dialog), QLatin1String(page) + ".md");
        ui::HelpWindow *help = pressF1(*dialog);
        ASSERT_NE(help, nullptr);
        EXPECT_EQ(pageOf(help), manualPages().contains(page) ? page : "index");
        EXPECT_TRUE(takesInput(*help));
        help->close();
        dialog->close();
        ASSERT_TRUE(waitUntil([&] { return dialog.isNull(); }));
    }
}

TEST_F(HelpKey, TheManualIsUsableAboveAnApplicationModalDialog)
{
    ASSERT_NE(pressF1(window), nullptr);
    QDialog dialog(&window);
    dialog.setModal(true);
    dialog.show();
    ui::HelpWindow *help = pressF1(dialog);
    EXPECT_EQ(pageOf(help), "hosts");
    EXPECT_TRUE(help != nullptr && takesInput(*help));
}

} // namespace
} // namespace howdah::test::manual_test
