// A window starts over what the last session has left: whoever lost power is to get at his clusters all the same.

#include "core/project/file/project_file.h"
#include "tests/support/ui/samples.h"
#include "ui/document/files/recent_projects.h"
#include "ui/window/main_window.h"

#include <gtest/gtest.h>

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

namespace howdah::test {
namespace {

class Leftovers : public testing::Test {
public:
    Leftovers()
    {
        QDir().mkpath(copies_);
        for (const char *name : {"orders", "billing", "stock"}) {
            Project project = sampleProject();
            project.cluster = QLatin1String(name);
            paths_ << folder_.filePath(project.cluster + QStringLiteral(".howdah"));
            EXPECT_TRUE(saveProject(project, paths_.last()));
            recent_.add(ui::describeProject(project, paths_.last()));
        }
    }
    ~Leftovers() override { QDir(copies_).removeRecursively(); }

protected:
    /// Opens each project in a window of its own, as somebody does after a bad end.
    void expectThatAllOpen()
    {
        for (const QString &path : paths_) {
            ui::MainWindow window(noAccess(), recent_);
            window.resize(1440, 900);
            window.show();
            static_cast<void>(QTest::qWaitForWindowExposed(&window));
            QCoreApplication::processEvents();
            window.openProject(path);
            QCoreApplication::processEvents();
            EXPECT_TRUE(window.hasProject()) << path.toStdString();
        }
    }

    const QString copies_ =
        QStandardPaths::writableLocation(QStandardPaths::AppDataLocation) + QStringLiteral("/recovery");
    QTemporaryDir folder_;
    ui::RecentProjects recent_{folder_.filePath(QStringLiteral("settings.ini"))};
    QStringList paths_;
};

TEST_F(Leftovers, UnsavedWork)
{
    Project unsaved = newProject();
    unsaved.cluster = QStringLiteral("unsaved");
    ASSERT_TRUE(saveProject(unsaved, copies_ + QStringLiteral("/unsaved.howdah")));
    expectThatAllOpen();
}

TEST_F(Leftovers, ADamagedCopy)
{
    QFile file(copies_ + QStringLiteral("/damaged.howdah"));
    ASSERT_TRUE(file.open(QIODevice::WriteOnly) && file.write("howdah: 1\nhosts: [") > 0);
    file.close();
    expectThatAllOpen();
}

TEST_F(Leftovers, AFileThatIsGone)
{
    ASSERT_TRUE(QFile::remove(paths_.takeFirst()));
    expectThatAllOpen();
}

} // namespace
} // namespace howdah::test
