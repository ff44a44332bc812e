// resources/help/alerts.md has one entry for every kind of alert, under the name that `status -o json` prints.

#include "core/cluster/alerts/alerts.h"
#include "tests/support/source_path.h"

#include <gtest/gtest.h>

#include <QFile>
#include <QRegularExpression>

namespace howdah::test::alert_reference_test {
namespace {

QString contentOf(const char *path)
{
    QFile file(test::sourcePath(QLatin1String(path)));
    EXPECT_TRUE(file.open(QIODevice::ReadOnly)) << path;
    return QString::fromUtf8(file.readAll());
}

/// The enumerators are counted in the header, so that a kind added at the end is included.
QStringList kindNames()
{
    static const QRegularExpression enumerator(QStringLiteral(R"(^ +[A-Z]\w*)"), QRegularExpression::MultilineOption);
    const QString body = contentOf("/core/cluster/alerts/alerts.h")
                             .section(QLatin1String("enum class AlertKind"), 1)
                             .section(QLatin1String("};"), 0, 0);
    QStringList names;
    for (auto it = enumerator.globalMatch(body); it.hasNext(); it.next())
        names << name(static_cast<AlertKind>(names.size()));
    return names;
}

/// The second-level headings that are followed by text, except those of alerts that only Prometheus raises.
QStringList entryNames()
{
    static const QRegularExpression entry(QStringLiteral(R"(\n## (.+)\n\n(?!Prometheus only)[^#\n])"));
    QStringList names;
    for (auto it = entry.globalMatch(contentOf("/resources/help/alerts.md")); it.hasNext();)
        names << it.next().captured(1);
    return names;
}

TEST(AlertReference, HasOneEntryForEveryKind)
{
    const QStringList kinds = kindNames();
    const QStringList entries = entryNames();
    ASSERT_GT(kinds.size(), static_cast<int>(AlertKind::SiteLag));
    for (const QString &kind : kinds)
        EXPECT_EQ(entries.count(kind), 1) << kind.toStdString();
}

TEST(AlertReference, ListsEveryEntryInItsIndex)
{
    const QStringList parts = contentOf("/resources/help/alerts.md").split("\n## ");
    for (const QString &entry : parts.mid(1))
        EXPECT_TRUE(parts.front().contains("(#" + entry.section('\n', 0, 0) + ')')) << entry.left(30).toStdString();
}

TEST(AlertReference, HasNoEntryForAnUnknownKind)
{
    const QStringList kinds = kindNames();
    for (const QString &entry : entryNames())
        EXPECT_TRUE(kinds.contains(entry)) << entry.toStdString();
}

} // namespace
} // namespace howdah::test::alert_reference_test
