// What a large company, a wrong file and a hostile one come to.

#include "core/import/import.h"
#include "core/project/file/yaml_parser.h"

#include <gtest/gtest.h>

#include <QFile>
#include <QTemporaryDir>

namespace howdah::test::import_limits_test {
namespace {

constexpr auto members = "[master]\ndb1\n[replica]\ndb2\ndb3\n";
constexpr auto variables = "postgresql_cluster: {name: shop}\n";

Result<ImportedProject> importOf(const QByteArray &hosts, const QByteArray &vars = variables)
{
    return importTexts({{QStringLiteral("h"), hosts}, {QStringLiteral("v"), vars}});
}

TEST(ImportLimits, AHugeFileIsNotRead)
{
    const QTemporaryDir folder;
    const QString name = folder.filePath(QStringLiteral("disk.img"));
    QFile file(name);
    ASSERT_TRUE(file.open(QIODevice::WriteOnly) && file.resize(qint64{6} * 1024 * 1024 * 1024)); // it takes no room
    const Result<ImportedProject> imported = importFiles({name});
    ASSERT_FALSE(imported.has_value());
    EXPECT_TRUE(imported.error().what.contains(QStringLiteral("exceeds the size limit of %1 bytes").arg(yamlSizeLimit)))
        << imported.error().what.toStdString();
}

TEST(ImportLimits, ThousandsOfHostsGroupsAndVariablesBesideTheCluster)
{
    QByteArray hosts = members;
    hosts += "[web]\nwww[1:9000]\n[c0:children]\nmaster\n";
    for (int i = 1; i < 5000; ++i)
        hosts += "[c" + QByteArray::number(i) + ":children]\nc" + QByteArray::number(i - 1) + '\n';
    hosts += "[all:vars]\n";
    for (int i = 0; i < 20000; ++i)
        hosts += "password_" + QByteArray::number(i) + "=x\n";
    const Result<ImportedProject> imported = importOf(hosts);
    ASSERT_TRUE(imported.has_value()) << imported.error().what.toStdString();
    EXPECT_EQ(imported->project.hosts.size(), 3U);
    const QString notes = imported->notes.join(QLatin1Char('\n'));
    EXPECT_EQ(notes.count(QLatin1String("password_")), 20000) << "every key is listed";
    EXPECT_FALSE(notes.contains(QLatin1String("www"))) << "a whole foreign group takes one note";
}

TEST(ImportLimits, AFewLinesThatStandForMillions)
{
    QByteArray bomb = "a: &a [x, x, x, x, x, x, x, x, x]\n";
    for (char c = 'b'; c < 'k'; ++c) {
        const QByteArray before = QByteArray("*") + static_cast<char>(c - 1);
        bomb += QByteArray(1, c) + ": &" + c + " [" + (before + ", ").repeated(8) + before + "]\n";
    }
    EXPECT_TRUE(importOf(members, bomb).error().what.contains(QLatin1String("more than 500000 values")));
    EXPECT_TRUE(importOf(QByteArray("[web]\n") + QByteArray("w[1:30000]\n").repeated(9))
                    .error()
                    .what.contains(QLatin1String("h:3:1: the inventory has more than 50000 hosts")));
    const QByteArray references = "a: '" + QByteArray("{{b}}").repeated(1000) + "'\nb: '"
                                  + QByteArray("{{c}}").repeated(1000)
                                  + "'\nc: ''\npostgresql_cluster: {name: '{{a}}'}\n";
    EXPECT_TRUE(importOf(members, references).error().what.contains(QLatin1String("is a Jinja expression")));
}

} // namespace
} // namespace howdah::test::import_limits_test
