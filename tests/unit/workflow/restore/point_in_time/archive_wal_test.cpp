// The wait for the repository before a restore, run for real on a psql that plays the server.

#include "core/workflow/restore/point_in_time/restore_commands.h"
#include "tests/support/local_script.h"

#include <gtest/gtest.h>

#include <QFile>
#include <QTemporaryDir>

namespace howdah::test::archive_wal_test {
namespace {

TEST(ArchiveWal, AServerThatCannotBeAskedHasNotSaidThatItIsThrough)
{
    const QTemporaryDir host;
    const QByteArray asked = host.filePath("asked").toUtf8();
    writeProgram(host.path(), "psql",
                 "echo >>" + asked + "\ncase $(wc -l <" + asked
                     + ") in\n2) echo 000000010000000000000004 ;;\n3) echo 'too many clients' >&2; exit 2 ;;\n"
                       "4) echo 000000010000000000000004.ready ;;\nesac\n");
    writeProgram(host.path(), "sleep", "exit 0\n");
    Project project = newProject();
    project.packages.repository.binDir = host.path();
    const ScriptRun run = runHere(archiveWal(project), {}, host.path());
    EXPECT_EQ(run.status, 0) << run.err.toStdString();
    EXPECT_EQ(contentOf(QString::fromUtf8(asked)).count('\n'), 5);
}

} // namespace
} // namespace howdah::test::archive_wal_test
