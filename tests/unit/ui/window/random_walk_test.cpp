// What people do in any order: open, close, resize, undo, type, press what there is, lose files, start again. From a seed, so that what it finds
// can be had again; an hour of it, by hand and with AddressSanitizer:
//
//   HOWDAH_WALK_SECONDS=3600 build/asan/tests/ui_window --gtest_filter='RandomWalk.*'
//
// HOWDAH_WALK_SEED is that of the first walk; HOWDAH_WALK_STEPS=FILE keeps what was done. What it finds becomes a test of its own.

#include "core/project/file/project_file.h"
#include "tests/support/ui/samples.h"
#include "tests/support/ui/shared_keys.h"
#include "ui/document/files/recent_projects.h"
#include "ui/theme/appearance.h"
#include "ui/window/main_window.h"

#include <gtest/gtest.h>

#include <QAbstractButton>
#include <QApplication>
#include <QElapsedTimer>
#include <QFile>
#include <QFileDialog>
#include <QMenu>
#include <QMenuBar>
#include <QRandomGenerator>
#include <QSplitter>
#include <QTemporaryDir>
#include <QTest>
#include <QTimer>
#include <QTranslator>

#include <set>

namespace howdah::test {
namespace {

class RandomWalk : public testing::Test {
public:
    RandomWalk()
    {
        // No program is found, no lab, and no file of the person who runs this.
        for (const auto &[name, value] : std::initializer_list<std::pair<const char *, QString>>{
                 {"HOME", folder_.path()}, {"PATH", folder_.path()}, {"HOWDAH_LAB", folder_.filePath("none")}}) {
            before_.emplace_back(name, qgetenv(name));
            qputenv(name, value.toUtf8());
        }
        for (const char *name : {"orders", "billing", "stock"}) {
            paths_ << folder_.filePath(QLatin1String(name) + QStringLiteral(".howdah"));
            write(paths_.last());
            recent_.add(ui::describeProject(project(paths_.last()), paths_.last()));
        }
        paths_ << folder_.filePath(QStringLiteral("gone.howdah"));
    }
    ~RandomWalk() override
    {
        windows_.clear();
        for (const auto &[name, value] : before_)
            qputenv(name, value);
        ui::applyTheme(ui::ThemeChoice::Light);
    }

protected:
    /// Hosts that refuse at once, whoever asks them by whichever way.
    static Project project(const QString &path)
    {
        Project made = sampleProject();
        made.cluster = QFileInfo(path).completeBaseName();
        made.ssh.port = 9;
        for (Host &host : made.hosts)
            host.address = QStringLiteral("127.0.0.1");
        return made;
    }
    static void write(const QString &path) { static_cast<void>(saveProject(project(path), path)); }

    void walk(quint32 seed, int steps)
    {
        random_.seed(seed);
        SCOPED_TRACE("seed " + std::to_string(seed));
        note(QStringLiteral("--- seed %1").arg(seed));
        QTranslator language;
        ASSERT_TRUE(language.load(QLatin1String(seed % 2 == 0 ? ":/i18n/howdah_de.qm" : ":/i18n/howdah_en.qm")));
        QCoreApplication::installTranslator(&language); // until it ends
        // A button with a menu returns only when that is closed.
        QTimer escape;
        escape.callOnTimeout([] {
            if (auto *menu = qobject_cast<QMenu *>(QApplication::activePopupWidget()))
                menu->close();
        });
        escape.start(100);
        for (int step = 0; step < steps; ++step) {
            closeWhatLeavesTheProgram();
            if (windows_.empty() || !windows_.back()->isVisible())
                start();
            takeStep();
            QCoreApplication::processEvents(QEventLoop::AllEvents, 20);
            lookForSharedKeys();
        }
        windows_.clear();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    }

private:
    int below(int bound) { return static_cast<int>(random_.bounded(static_cast<quint32>(bound))); }
    template <typename Container> auto &oneOf(Container &all) { return all[below(static_cast<int>(std::size(all)))]; }

    void note(const QString &what)
    {
        if (!log_.isOpen())
            return;
        log_.write(what.toUtf8() + '\n');
        log_.flush(); // the next step may be the last
    }

    /// Also among what no scene has side by side. Each is told once.
    void lookForSharedKeys()
    {
        for (const QWidget *window : QApplication::topLevelWidgets()) {
            if (!window->isVisible() || qobject_cast<const QFileDialog *>(window) != nullptr)
                continue;
            for (const QString &shared : sharedKeys(*window)) {
                if (told_.insert(shared).second)
                    ADD_FAILURE() << window->metaObject()->className() << ": " << shared.toStdString();
            }
        }
    }

    /// A person could delete any file there.
    static void closeWhatLeavesTheProgram()
    {
        for (QWidget *widget : QApplication::allWidgets()) {
            if (auto *dialog = qobject_cast<QFileDialog *>(widget); dialog != nullptr && dialog->isVisible())
                dialog->reject();
        }
    }

    void start()
    {
        note(QStringLiteral("start"));
        windows_.clear();
        windows_.push_back(std::make_unique<ui::MainWindow>(noAccess(), recent_));
        windows_.back()->resize(1024 + below(900), 700 + below(400));
        windows_.back()->show();
    }

    void takeStep()
    {
        ui::MainWindow &window = *windows_.back();
        switch (below(12)) {
        case 0: {
            const QString path = oneOf(paths_);
            note(QStringLiteral("open ") + path);
            window.openProject(path);
            return;
        }
        case 1:
            note(QStringLiteral("resize"));
            window.resize(below(2) == 0 ? window.minimumSize() : QSize(800 + below(1200), 600 + below(600)));
            for (QSplitter *splitter : window.findChildren<QSplitter *>())
                splitter->setSizes({below(2) * 2000, below(2) * 2000});
            return;
        case 2: changeFile(); return;
        case 3: chooseFromMenu(window); return;
        case 4: typeSomething(); return;
        case 5:
            if (below(6) == 0) {
                note(QStringLiteral("kill"));
                windows_.clear(); // nothing is asked, and unsaved work is left
            }
            return;
        case 6:
            if (window.hasProject())
                window.goTo(ui::allSteps[static_cast<std::size_t>(below(static_cast<int>(std::size(ui::allSteps))))]);
            return;
        case 7: ui::applyTheme(below(2) == 0 ? ui::ThemeChoice::Dark : ui::ThemeChoice::Light); return;
        default: pressSomething(); return;
        }
    }

    void changeFile()
    {
        const QString path = oneOf(paths_);
        QFile file(path);
        switch (below(3)) {
        case 0:
            note(QStringLiteral("remove ") + path);
            file.remove();
            return;
        case 1:
            note(QStringLiteral("damage ") + path);
            if (file.open(QIODevice::WriteOnly))
                file.write("howdah: 1\nhosts: [");
            return;
        default: note(QStringLiteral("write ") + path); write(path);
        }
    }

    void chooseFromMenu(const ui::MainWindow &window)
    {
        QList<QAction *> found;
        for (const QAction *menu : window.menuBar()->actions()) {
            for (QAction *action : menu->menu()->actions()) {
                if (action->isEnabled() && action->isVisible() && !action->isSeparator() && action->menu() == nullptr)
                    found << action;
            }
        }
        if (found.isEmpty())
            return;
        QAction *action = oneOf(found);
        note(QStringLiteral("menu ") + action->text());
        action->trigger();
    }

    void pressSomething()
    {
        QList<QAbstractButton *> found;
        for (QWidget *widget : QApplication::allWidgets()) {
            auto *button = qobject_cast<QAbstractButton *>(widget);
            const QWidget *modal = QApplication::activeModalWidget();
            if (button != nullptr && button->isVisible() && button->isEnabled()
                && (modal == nullptr || modal->isAncestorOf(button)))
                found << button;
        }
        if (found.isEmpty())
            return;
        QAbstractButton *button = oneOf(found);
        note(QStringLiteral("press %1 in %2")
                 .arg(button->text().isEmpty() ? button->accessibleName() : button->text(),
                      QLatin1String(button->window()->metaObject()->className())));
        button->click();
    }

    void typeSomething()
    {
        QWidget *target = QApplication::focusWidget();
        if (target == nullptr)
            return;
        static const QStringList words{QStringLiteral("pg1"), QStringLiteral("10.0.0.0/8"), QStringLiteral("0"),
                                       QStringLiteral("ä\"'%1"), QStringLiteral("*")};
        static const QList<Qt::Key> keys{Qt::Key_Return, Qt::Key_Escape, Qt::Key_Tab,  Qt::Key_Backtab,
                                         Qt::Key_Delete, Qt::Key_Down,   Qt::Key_Space};
        if (below(2) == 0) {
            const QString &word = words.at(below(static_cast<int>(words.size())));
            note(QStringLiteral("type ") + word);
            for (const QChar letter : word) {
                if (QApplication::focusWidget() != nullptr)
                    QTest::sendKeyEvent(QTest::Click, QApplication::focusWidget(), Qt::Key_unknown, QString(letter),
                                        Qt::NoModifier);
            }
        } else {
            const Qt::Key key = keys.at(below(static_cast<int>(keys.size())));
            note(QStringLiteral("key %1").arg(key));
            QTest::keyClick(target, key);
        }
    }

    QTemporaryDir folder_;
    std::vector<std::pair<const char *, QByteArray>> before_;
    ui::RecentProjects recent_{folder_.filePath(QStringLiteral("settings.ini"))};
    QStringList paths_;
    std::set<QString> told_;
    QRandomGenerator random_;
    QFile log_{qEnvironmentVariable("HOWDAH_WALK_STEPS")};
    std::vector<std::unique_ptr<ui::MainWindow>> windows_;

protected:
    void SetUp() override
    {
        if (!log_.fileName().isEmpty()) {
            ASSERT_TRUE(log_.open(QIODevice::WriteOnly | QIODevice::Truncate));
        }
    }
};

TEST_F(RandomWalk, NothingThatPeopleDoEndsTheProgram)
{
    const auto first = static_cast<quint32>(std::max(1, qEnvironmentVariableIntValue("HOWDAH_WALK_SEED")));
    const int seconds = qEnvironmentVariableIntValue("HOWDAH_WALK_SECONDS");
    constexpr int steps = 150;
    QElapsedTimer clock;
    clock.start();
    quint32 seed = first;
    do
        walk(seed++, steps);
    while (clock.elapsed() < 1000LL * seconds);
}

} // namespace
} // namespace howdah::test
