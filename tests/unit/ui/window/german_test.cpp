// Who reads German reads all of it in German: findings, causes and fixes, too.

#include "core/base/amount.h"
#include "core/run/host_note.h"
#include "tests/support/ui/samples.h"
#include "ui/document/files/recent_projects.h"
#include "ui/run/run_timeline.h"
#include "ui/widgets/text.h"
#include "ui/window/main_window.h"
#include "ui/window/settings_dialog.h"
#include "ui/window/translations.h"

#include <gtest/gtest.h>

#include <QAbstractButton>
#include <QCoreApplication>
#include <QLabel>
#include <QLocale>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTranslator>

namespace howdah::test {
namespace {

/// Texts that can be seen in the window and hold words that only English has.
QStringList englishIn(const QWidget &window)
{
    static const QRegularExpression english(
        QStringLiteral(R"(\b(the|and|is|are|not|with|this|that|from|has|have|its|for|no|to|of)\b)"));
    QStringList found;
    const auto look = [&](const QWidget *widget, const QString &text) {
        // noAccess() says in English that no host answers, as soon as one is asked.
        if (widget->isVisibleTo(&window) && english.match(text).hasMatch()
            && !text.contains(QLatin1String("No response from")))
            found << text;
    };
    for (const QLabel *label : window.findChildren<QLabel *>())
        look(label, label->text());
    for (const QAbstractButton *button : window.findChildren<QAbstractButton *>())
        look(button, button->text());
    found.removeDuplicates();
    return found;
}

class German : public testing::Test {
public:
    German()
    {
        EXPECT_TRUE(translator_.load(QStringLiteral(":/i18n/howdah_de.qm")));
        QCoreApplication::installTranslator(&translator_);
    }
    ~German() override { QCoreApplication::removeTranslator(&translator_); }

protected:
    void expectOnEveryPage(const Project &project, const std::function<void(ui::Workspace &)> &prepare)
    {
        ui::RecentProjects recent(folder_.filePath("settings.ini"));
        ui::MainWindow window(noAccess(), recent);
        window.resize(1440, 900);
        window.show();
        window.begin(project);
        prepare(window.workspace());
        for (const ui::Step step : ui::allSteps) {
            window.goTo(step);
            QCoreApplication::processEvents();
            EXPECT_EQ(englishIn(window).join('\n').toStdString(), "") << ui::title(step).toStdString();
        }
        window.showMonitor();
        QCoreApplication::processEvents();
        EXPECT_EQ(englishIn(window).join('\n').toStdString(), "") << "in Monitor";
    }

    QTemporaryDir folder_;
    QTranslator translator_;
};

TEST_F(German, IsOnEveryPage)
{
    expectOnEveryPage(sampleProject(), &answerAll);
}

TEST_F(German, TellsWhatIsWrongWithADesign)
{
    expectOnEveryPage(brokenProject(), [](ui::Workspace &) {});
}

/// As the program does it at its start, and undone at the end.
class ChosenLanguage : public testing::Test {
public:
    ~ChosenLanguage() override
    {
        for (const QTranslator *translator : qApp->findChildren<QTranslator *>()) {
            if (!before_.contains(translator))
                delete translator;
        }
        QLocale::setDefault(desktop_);
    }

protected:
    static void chooseGerman() { ui::installTranslations(*qApp, QLocale(QLocale::German)); }

private:
    const QLocale desktop_;
    const QList<QTranslator *> before_ = qApp->findChildren<QTranslator *>();
};

TEST_F(ChosenLanguage, NamesTheDaysWhateverTheDesktopSpeaks)
{
    chooseGerman();
    EXPECT_EQ(QLocale().dayName(Qt::Sunday).toStdString(), "Sonntag");
}

TEST_F(ChosenLanguage, IsThatOfRecentProjectsWhichWereListedInAnother)
{
    const QTemporaryDir folder;
    const QString settings = folder.filePath("settings.ini");
    ui::RecentProjects(settings).add(ui::describeProject(sampleProject(), "/x"));
    chooseGerman();
    const ui::RecentProject entry = ui::RecentProjects(settings).all().front();
    EXPECT_EQ(entry.stateText.toStdString(), "Nicht bereitgestellt");
    EXPECT_TRUE(entry.summary().startsWith("3 Datenbank-Hosts")) << entry.summary().toStdString();
}

TEST_F(German, HasADecimalComma)
{
    constexpr qint64 bytes = 3LL << 29U;
    EXPECT_EQ(ui::sizeText(bytes).toStdString(), "1,5 GiB");
    EXPECT_EQ(ui::sizeText(2048).toStdString(), "2 KiB");
    EXPECT_EQ(ui::durationText(3000).toStdString(), "3,0 s");
    EXPECT_EQ(bytesText(bytes).toStdString(), "1,5 GiB");
    EXPECT_EQ(dataSizeText(bytes, 2).toStdString(), "1,50 GiB");
    EXPECT_EQ(fractionText(1234.5, 2).toStdString(), "1234,50");
}

TEST_F(ChosenLanguage, WithoutOneAGermanDesktopKeepsTheDecimalPoint)
{
    QLocale::setDefault(QLocale(QLocale::German));
    EXPECT_EQ(bytesText(3LL << 29U).toStdString(), "1.5 GiB");
}

TEST_F(German, TellsOfALostHostWhichIsKnownAsLostAllTheSame)
{
    ui::RunTimeline timeline(sampleProject(), {});
    timeline.apply({5'000, connectionNote("pg1", NoteKind::ConnectionLost, "2")});
    EXPECT_EQ(timeline.lane("pg1")->lostSince, 5'000);
    EXPECT_EQ(timeline.lane("pg1")->note.toStdString(), "Verbindung verloren, wird neu aufgebaut (2)");
    timeline.apply({9'000, connectionNote("pg1", NoteKind::Restarted, "running")});
    EXPECT_EQ(timeline.lane("pg1")->lostSince, 0);
    EXPECT_EQ(timeline.lane("pg1")->note.toStdString(), "neu gestartet, Systemzustand: running");
}

TEST_F(German, IsInTheSettings)
{
    const ui::SettingsDialog dialog;
    EXPECT_EQ(englishIn(dialog).join('\n').toStdString(), "");
}

} // namespace
} // namespace howdah::test
