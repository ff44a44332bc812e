#include "ui/window/production_mark.h"

#include "core/project/file/project_file.h"
#include "tests/support/ui/samples.h"
#include "ui/document/files/recent_projects.h"
#include "ui/window/main_window.h"

#include <gtest/gtest.h>

#include <QDialog>
#include <QTemporaryDir>

namespace howdah::test::production_mark_test {
namespace {

TEST(Production, MarksTheWindowsOfThatClusterAndNoOthers)
{
    const QTemporaryDir folder;
    const QString path = folder.filePath("prod.howdah");
    ASSERT_TRUE(saveProject(sampleProject(), path));
    ui::RecentProjects recent(folder.filePath("settings.ini"));
    recent.add(ui::describeProject(sampleProject(), path));
    recent.update(path, [](ui::RecentProject &entry) { entry.isProduction = true; });
    ui::MainWindow window(noAccess(), recent);
    const auto *mark = window.findChild<ui::ProductionMark *>();
    EXPECT_FALSE(mark->marks(window));
    window.openProject(path);
    ASSERT_TRUE(waitUntil([&] { return window.hasProject(); }));
    QDialog own(window.centralWidget());
    QDialog other;
    own.show();
    other.show();
    EXPECT_TRUE(mark->marks(window) && mark->marks(own));
    EXPECT_FALSE(mark->marks(other));
    recent.update(path, [](ui::RecentProject &entry) { entry.isProduction = false; });
    EXPECT_FALSE(mark->marks(window) || mark->marks(own));
}

} // namespace
} // namespace howdah::test::production_mark_test
