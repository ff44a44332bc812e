#include "core/recovery/restore_commands.h"

#include "tests/unit/recovery/found.h"

#include <gtest/gtest.h>

#include <QRegularExpression>

namespace howdah::test::restore_commands_test {
namespace {

const QString stamp = QStringLiteral("20261123-101500");

TEST(RestoreCommands, RemoveNothing)
{
    const Found found;
    for (const Command &command :
         {archiveWal(found.project), restoreCopy(found.project, {}, "/data"),
          putDataAside(found.project, "/data", stamp), putDataBack("/data", "/data.before-restore-" + stamp),
          takeCopy(found.project, {}, "/data", stamp), endRecovery(found.project, "/data")})
        EXPECT_FALSE(command.argv().join(' ').contains(QRegularExpression("\\brm |rmtree")))
            << command.display().toStdString();
}

} // namespace
} // namespace howdah::test::restore_commands_test
