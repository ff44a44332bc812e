#include "tests/unit/ui/monitor/scenes.h"

#include "tests/support/ui/scene_checks.h"
#include "ui/widgets/chip.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace howdah::test {
namespace {

/// The Monitor has the whole width of the window: there is no rail beside it.
constexpr QSize monitorSizes[] = {{1440, 780}, {1200, 780}, {968, 560}};
constexpr QSize dialogSizes[] = {{780, 430}}; ///< they grow to what their texts need

TEST(MonitorScenes, NothingIsClippedInAnyThemeAndSize)
{
    EXPECT_EQ(checkScenes(monitorScenes(), monitorSizes, Around::Menus).join('\n').toStdString(), "");
}

TEST(MonitorScenes, BackupsShortenNoCauseInANarrowWindow)
{
    int chips = 0;
    for (const Scene &scene : monitorScenes()) {
        if (!scene.name.startsWith("backups-failing"))
            continue;
        std::shared_ptr<void> keep;
        const std::unique_ptr<QWidget> page(scene.make(keep));
        page->resize(968, 560);
        page->show();
        settle();
        for (const ui::ChipLabel *chip : page->findChildren<ui::ChipLabel *>()) {
            ++chips;
            EXPECT_GE(chip->width(), chip->sizeHint().width()) << chip->chip().text.toStdString();
        }
    }
    EXPECT_EQ(chips, 3);
}

/// Of the chips above the time line, those that are not green.
QStringList doubtsOf(const QString &name)
{
    const std::vector<Scene> scenes = monitorScenes();
    std::shared_ptr<void> keep;
    const std::unique_ptr<QWidget> page(std::ranges::find(scenes, name, &Scene::name)->make(keep));
    QStringList doubts;
    for (const ui::ChipLabel *chip : page->findChildren<ui::ChipLabel *>()) {
        if (chip->chip().state != ui::State::Ok)
            doubts << chip->chip().text;
    }
    return doubts;
}

TEST(MonitorScenes, BackupsAreGreenOnlyWithoutAGap)
{
    EXPECT_TRUE(doubtsOf("backups-healthy").isEmpty());
    EXPECT_TRUE(doubtsOf("backups-two-weeks").join('|').contains("with 1 gap"));
    EXPECT_TRUE(doubtsOf("backups-waiting").join('|').contains("WAL waits to be archived"));
}

TEST(MonitorScenes, NoDialogClipsAnything)
{
    EXPECT_EQ(checkScenes(monitorDialogScenes(), dialogSizes).join('\n').toStdString(), "");
}

} // namespace
} // namespace howdah::test
