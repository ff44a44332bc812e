// howdah_gallery FOLDER [--language de] [--only PART]: every step of the window in every situation, then each page and dialog by itself, as
// its own tests have it; light and dark, narrow and wide, as PNG files, for whoever wants to see what a change made of them.
// With --main, only the main pages at 1366x768 and 1024x600; it prints the number of words on each.
// Exits with 1 when a text is cut, or a scene is not what it was meant to be.

#include "tests/gallery/main_pages.h"
#include "tests/gallery/painted_words.h"
#include "tests/support/ui/samples.h"
#include "tests/support/ui/scene.h"
#include "tests/unit/ui/monitor/live_sample.h"
#include "tests/unit/ui/monitor/scenes.h"
#include "tests/unit/ui/pages/scenes.h"
#include "tests/unit/ui/run/run_sample.h"
#include "tests/unit/ui/run/scenes.h"
#include "tests/unit/ui/start/scenes.h"
#include "tests/unit/ui/window/scenes.h"
#include "tests/unit/ui/wizard_alerting/scenes.h"
#include "tests/unit/ui/wizard_backups/scenes.h"
#include "tests/unit/ui/wizard_disks/scenes.h"
#include "tests/unit/ui/wizard_hosts/scenes.h"
#include "tests/unit/ui/wizard_network/scenes.h"
#include "tests/unit/ui/wizard_postgres/scenes.h"
#include "tests/unit/ui/wizard_review/scenes.h"
#include "ui/document/files/recent_projects.h"
#include "ui/theme/appearance.h"
#include "ui/window/main_window.h"
#include "ui/window/translations.h"

#include <gtest/gtest.h>

#include <QApplication>
#include <QCommandLineParser>
#include <QDialog>
#include <QDir>
#include <QStandardPaths>
#include <QTest>

#include <cstdio>

namespace {

using namespace howdah;

struct Situation {
    const char *name;
    std::function<void(ui::MainWindow &)> make;
};

const std::vector<Situation> &situations()
{
    static const std::vector<Situation> all = {
        {"empty", [](ui::MainWindow &window) { window.begin(newProject()); }},
        {"sample",
         [](ui::MainWindow &window) {
             window.begin(test::sampleProject());
             test::answerAll(window.workspace());
         }},
        {"twelve",
         [](ui::MainWindow &window) {
             window.begin(test::twelveHosts());
             test::answerAll(window.workspace());
         }},
        {"running",
         [](ui::MainWindow &window) {
             window.begin(test::sampleProject());
             test::answerAll(window.workspace());
             test::SampleRun run(test::sampleProject());
             window.workspace().comparison.show(run.compared);
             run.runSteps(14);
             run.startNext();
             window.workspace().deployment.replay(run.compared, run.events, {});
         }},
        {"broken", [](ui::MainWindow &window) { window.begin(test::brokenProject()); }},
    };
    return all;
}

struct Frame {
    const char *name;
    QSize size;
    bool dark;
};

constexpr Frame frames[] = {
    {"light-1440", {1440, 900}, false},
    {"dark-1440", {1440, 900}, true},
    {"light-1024", {1024, 700}, false},
    {"dark-1024", {1024, 700}, true},
};

int cut = 0;

void take(QWidget &window, const QString &path)
{
    QTest::qWait(30); // timers that gather changes
    test::settle();
    window.grab().save(path);
    for (const QString &text : test::clippedTexts(window)) {
        ++cut;
        std::fprintf(stderr, "%s: %s\n", qPrintable(QFileInfo(path).fileName()), qPrintable(text));
    }
}

void takeWindows(const QDir &folder, const Frame &frame)
{
    for (const Situation &situation : situations()) {
        ui::RecentProjects recent(folder.filePath(QStringLiteral("settings.ini")));
        ui::MainWindow window(test::noAccess(), recent);
        window.resize(frame.size);
        window.show();
        if (qstrcmp(situation.name, "empty") == 0)
            take(window, folder.filePath(QStringLiteral("window-start-%1.png").arg(QLatin1String(frame.name))));
        situation.make(window);
        for (const ui::Step step : ui::allSteps) {
            window.goTo(step);
            take(window, folder.filePath(QStringLiteral("window-%1-%2-%3-%4.png")
                                             .arg(static_cast<int>(step))
                                             .arg(ui::title(step).toLower(), QLatin1String(situation.name),
                                                  QLatin1String(frame.name))));
        }
        if (qstrcmp(situation.name, "running") == 0) {
            window.showMonitor();
            test::LiveSample(test::sampleProject()).showIn(window.workspace());
            take(window, folder.filePath(QStringLiteral("window-8-monitor-%1.png").arg(QLatin1String(frame.name))));
        }
    }
}

/// The scenes of one part of the window, and what a wide and a narrow window leave for them.
struct Part {
    const char *prefix;
    std::vector<test::Scene> (*scenes)();
    QSize wide;
    QSize narrow;
};

constexpr Part besideRail(const char *prefix, std::vector<test::Scene> (*scenes)())
{
    return {prefix, scenes, {1200, 780}, {968, 560}};
}

constexpr Part withoutRail(const char *prefix, std::vector<test::Scene> (*scenes)())
{
    return {prefix, scenes, {1440, 810}, {1024, 600}};
}

constexpr Part parts[] = {
    withoutRail("start", test::startScenes),
    besideRail("start", test::startDialogScenes),
    besideRail("hosts", test::hostsScenes),
    besideRail("disks", test::disksScenes),
    besideRail("postgres", test::postgresScenes),
    besideRail("backups", test::backupsScenes),
    besideRail("network", test::networkScenes),
    besideRail("alerting", test::alertingScenes),
    withoutRail("pages", test::pagesScenes),
    besideRail("review", test::reviewScenes),
    besideRail("deploy", test::deployScenes),
    withoutRail("monitor", test::monitorScenes),
    withoutRail("monitor", test::monitorDialogScenes),
    withoutRail("monitor", test::scalingScenes),
    withoutRail("monitor", test::maintenanceScenes),
    besideRail("window", test::windowScenes),
};

void takeScenes(const QDir &folder, const Frame &frame, const Part &part, const QString &only)
{
    const bool narrow = frame.size.width() < part.wide.width();
    for (const test::Scene &scene : part.scenes()) {
        if (!scene.name.contains(only))
            continue;
        std::shared_ptr<void> keep;
        const std::unique_ptr<QWidget> widget(scene.make(keep));
        const bool dialog = qobject_cast<QDialog *>(widget.get()) != nullptr; // it has a size of its own
        if (dialog && !narrow)
            continue;
        if (!dialog)
            widget->resize(narrow ? part.narrow : part.wide);
        widget->show();
        take(*widget, folder.filePath(QStringLiteral("%1-%2-%3-%4.png")
                                          .arg(QLatin1String(dialog ? "dialog" : "page"), QLatin1String(part.prefix),
                                               scene.name, QLatin1String(frame.name))));
    }
}

void takeMainPages(const QDir &folder)
{
    for (const Frame &frame : {Frame{"light-1366", {1366, 768}, false}, Frame{"dark-1024", {1024, 600}, true}}) {
        ui::applyTheme(frame.dark ? ui::ThemeChoice::Dark : ui::ThemeChoice::Light);
        test::visitMainPages(frame.size, [&](QWidget &window, const QString &page) {
            window.setFocus(); // so that no control has a focus ring
            take(window, folder.filePath(QStringLiteral("%1-%2.png").arg(page, QLatin1String(frame.name))));
            if (!frame.dark)
                std::printf("%s %d\n", qPrintable(page), static_cast<int>(test::paintedWords(window).size()));
        });
    }
}

} // namespace

int main(int argc, char **argv)
{
    QApplication application(argc, argv);
    QStandardPaths::setTestModeEnabled(true);
    QCoreApplication::setOrganizationName(QStringLiteral("howdah-test"));
    QCoreApplication::setApplicationName(QStringLiteral("howdah-gallery"));
    QCommandLineParser parser;
    const QCommandLineOption language(QStringLiteral("language"), QStringLiteral("Language of the texts"),
                                      QStringLiteral("code"), QStringLiteral("en"));
    const QCommandLineOption only(QStringLiteral("only"), QStringLiteral("Only pages and dialogs of such a name"),
                                  QStringLiteral("part"));
    const QCommandLineOption mainPages(QStringLiteral("main"), QStringLiteral("Only the main pages, with word counts"));
    parser.addOptions({language, only, mainPages});
    parser.addPositionalArgument(QStringLiteral("folder"), QStringLiteral("Where the pictures go"));
    parser.process(application);
    const QDir folder(parser.positionalArguments().value(0, QStringLiteral("gallery")));
    folder.mkpath(QStringLiteral("."));
    ui::installTranslations(application, QLocale(parser.value(language)));
    if (parser.isSet(mainPages)) {
        takeMainPages(folder);
        return cut > 0 ? 1 : 0;
    }
    for (const Frame &frame : frames) {
        ui::applyTheme(frame.dark ? ui::ThemeChoice::Dark : ui::ThemeChoice::Light);
        if (!parser.isSet(only))
            takeWindows(folder, frame);
        for (const Part &part : parts)
            takeScenes(folder, frame, part, parser.value(only));
    }
    return cut > 0 || testing::UnitTest::GetInstance()->Failed() ? 1 : 0;
}
