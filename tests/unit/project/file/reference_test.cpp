// resources/help/project-file.md shows a whole project file: it must be one, with every key that the reader takes, and with the defaults.

#include "core/project/file/project_file.h"
#include "tests/support/source_path.h"

#include <gtest/gtest.h>

#include <QFile>
#include <QRegularExpression>
#include <QTemporaryDir>

namespace howdah::test::reference_test {
namespace {

QByteArray contentOf(const char *path)
{
    QFile file(test::sourcePath(QLatin1String(path)));
    EXPECT_TRUE(file.open(QIODevice::ReadOnly)) << path;
    return file.readAll();
}

QByteArray example()
{
    const QByteArray page = contentOf("/resources/help/project-file.md");
    const qsizetype begin = page.indexOf("```yaml\n") + 8;
    return page.mid(begin, page.indexOf("```", begin) - begin);
}

TEST(ProjectReference, ShowsTheDefaults)
{
    const QTemporaryDir folder;
    QFile file(folder.filePath("prod.howdah"));
    ASSERT_TRUE(file.open(QIODevice::WriteOnly) && file.write(example()) > 0);
    file.close();
    const Result<Project> read = loadProject(file.fileName());
    ASSERT_TRUE(read) << describe(read.error()).toStdString();
    Project usual;
    usual.backup.isDeclined = usual.monitoring.isDeclined = true; // these two have no default
    EXPECT_EQ(read->os, usual.os);
    EXPECT_EQ(read->disks, usual.disks);
    EXPECT_EQ(read->packages, usual.packages);
    EXPECT_EQ(read->postgres, usual.postgres);
    EXPECT_EQ(read->patroni, usual.patroni);
    EXPECT_EQ(read->etcd, usual.etcd);
    EXPECT_EQ(read->backup, usual.backup);
    EXPECT_EQ(read->haproxy, usual.haproxy);
    EXPECT_EQ(read->security, usual.security);
    EXPECT_EQ(read->pooler, usual.pooler);
    EXPECT_EQ(read->monitoring, usual.monitoring);
    EXPECT_EQ(read->peerSite, usual.peerSite);
    EXPECT_EQ(read->thresholds, usual.thresholds);
    EXPECT_EQ(read->acceptedWarnings, usual.acceptedWarnings);
}

TEST(ProjectReference, NamesEveryKey)
{
    static const QRegularExpression key(QStringLiteral(R"re(\{"(\w+)", (?:&|oneOf|itemsOf|fieldsOf|Fields))re"));
    const QString page = QString::fromUtf8(contentOf("/resources/help/project-file.md"));
    int keys = 0;
    for (auto it = key.globalMatch(QString::fromUtf8(contentOf("/core/project/file/project_fields.cpp"))); it.hasNext();
         ++keys) {
        const QString name = it.next().captured(1);
        EXPECT_TRUE(page.contains(QRegularExpression(QStringLiteral("\\b%1: ?").arg(name)))) << name.toStdString();
    }
    EXPECT_GT(keys, 80);
    for (const AlertThreshold &threshold : alertThresholds())
        EXPECT_TRUE(page.contains(QLatin1String(threshold.key))) << threshold.key;
}

} // namespace
} // namespace howdah::test::reference_test
