#include "tests/support/source_path.h"
#include "tests/unit/howdahctl/run_howdahctl.h"

#include <gtest/gtest.h>

#include <QDir>
#include <QFile>
#include <QTemporaryDir>

namespace howdah::test::manual_command_test {
namespace {

QByteArray sourceOfPage(const QString &page)
{
    QFile file(sourcePath() + "/resources/help/" + page + ".md");
    EXPECT_TRUE(file.open(QIODevice::ReadOnly));
    return file.readAll();
}

TEST(ManualCommand, ListsEveryPage)
{
    const QTemporaryDir folder;
    const Ended ended = runHowdahctl(folder.path(), {"manual"});
    EXPECT_EQ(ended.code, 0);
    QStringList listed;
    for (const QString &line : QString::fromUtf8(ended.out).split('\n', Qt::SkipEmptyParts))
        listed << line.section(' ', 0, 0) + ".md";
    QStringList files = QDir(sourcePath() + "/resources/help").entryList({"*.md"});
    files.removeAll("README.md");
    listed.sort();
    files.sort();
    EXPECT_EQ(listed, files);
}

TEST(ManualCommand, PrintsAPageByItsNameOrByALink)
{
    const QTemporaryDir folder;
    for (const char *name : {"recovery", "recovery.md", "recovery.md#a-heading"}) {
        const Ended ended = runHowdahctl(folder.path(), {"manual", name});
        EXPECT_EQ(ended.code, 0) << name;
        EXPECT_EQ(ended.out, sourceOfPage("recovery")) << name;
    }
}

TEST(ManualCommand, PrintsOneSectionWithItsSubsections)
{
    const QTemporaryDir folder;
    const QByteArray middle = runHowdahctl(folder.path(), {"manual", "recovery.md#etcd-has-lost-quorum"}).out;
    EXPECT_TRUE(middle.startsWith("## ") && sourceOfPage("recovery").contains(middle + "\n## "));
    EXPECT_TRUE(middle.contains("\n### ") && !middle.contains("\n## "));
    const QByteArray last = runHowdahctl(folder.path(), {"manual", "alerts#heartbeat"}).out;
    EXPECT_TRUE(last.startsWith("## heartbeat\n") && sourceOfPage("alerts").endsWith(last));
}

TEST(ManualCommand, AnUnknownPageIsAUsageError)
{
    const QTemporaryDir folder;
    for (const char *name : {"recovry", "../templates/runbook", "de/index", ".md"}) {
        const Ended ended = runHowdahctl(folder.path(), {"manual", name});
        EXPECT_EQ(ended.code, 2) << name;
        EXPECT_EQ(ended.out, "") << name;
    }
}

} // namespace
} // namespace howdah::test::manual_command_test
