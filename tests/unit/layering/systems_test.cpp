// What differs between operating systems stands in core/platform, in the fact script, and where a package manager is spoken to: this test finds
// every other place that knows a system by name.

#include "tests/support/source_path.h"

#include <gtest/gtest.h>

#include <QDirIterator>
#include <QFile>
#include <QRegularExpression>
#include <QSet>

namespace howdah::test::systems_test {
namespace {

TEST(Systems, are_known_by_name_in_few_places)
{
    static const QRegularExpression comment(QStringLiteral(R"((?m)(//|^\s*#).*$)"));
    static const QRegularExpression name(QStringLiteral(
        R"re(\bapt-get\b|\bdpkg\b|\bdnf\b|"apt"|/etc/apt\b|/etc/yum|/etc/default/etcd|/etc/etcd/|/usr/lib/postgresql|/usr/pgsql|)re"
        R"re("(debian|ubuntu|rhel|rocky|centos)")re"));
    const QSet<QString> speakers{
        // Package managers, their sources and the words that they say.
        "core/resource/apt_commands.cpp", "core/resource/dnf_commands.cpp", "core/resource/packages.cpp",
        "core/plan/recipes/packages/apt_source.cpp", "core/plan/recipes/packages/additional_sources.cpp",
        "core/plan/recipes/packages/yum_source.cpp", "core/plan/recipes/packages/package_sources.cpp",
        "core/plan/recipes/packages/hidden_packages.cpp", "core/plan/recipes/os/os_recipe.cpp",
        "core/preflight/mirror_probe.cpp", "core/preflight/package_probe.cpp", "core/preflight/package_checks.cpp",
        "core/facts/facts_parser.cpp", "core/plan/recipes/os/other_updaters.cpp",
        "core/project/rules/package_rules.cpp", "core/run/diagnosis/package_patterns.cpp",
        "core/run/diagnosis/service_patterns.cpp", "core/resource/carried_packages.cpp", "core/plan/package_folder.cpp",
        // Leaves out their configuration, which can hold the password of a proxy.
        "core/history/support/support_bundle.cpp"};
    QSet<QString> found;
    for (const char *folder : {"core", "app", "ui"}) {
        QDirIterator it(sourcePath() + QLatin1Char('/') + QLatin1String(folder), {"*.cpp", "*.h"}, QDir::Files,
                        QDirIterator::Subdirectories);
        while (it.hasNext()) {
            QFile file(it.next());
            ASSERT_TRUE(file.open(QIODevice::ReadOnly));
            const QString path = file.fileName().mid(sourcePath().size() + 1);
            if (path.startsWith("core/platform/") || path.startsWith("core/import/"))
                continue;
            if (QString::fromUtf8(file.readAll()).remove(comment).contains(name))
                found.insert(path);
        }
    }
    EXPECT_EQ(QStringList((found - speakers).values()).join(' ').toStdString(), "") << "know a system by its name";
    EXPECT_EQ(QStringList((speakers - found).values()).join(' ').toStdString(), "")
        << "need not be on the list any more";
}

// howdahctl installs no translator, so it would print "1 member(s)".
TEST(Plurals, are_spelled_out_in_texts_that_howdahctl_prints)
{
    static const QRegularExpression plural(QStringLiteral(R"re((?m)^[^"/\n]*"[^"\n]*(%n |[a-z]\(s\)))re"));
    QStringList found;
    for (const char *folder : {"/core", "/app/howdahctl"}) {
        QDirIterator it(sourcePath() + QLatin1String(folder), {"*.cpp"}, QDir::Files, QDirIterator::Subdirectories);
        while (it.hasNext()) {
            QFile file(it.next());
            ASSERT_TRUE(file.open(QIODevice::ReadOnly));
            if (QString::fromUtf8(file.readAll()).contains(plural))
                found << file.fileName();
        }
    }
    EXPECT_EQ(found.join('\n').toStdString(), "");
}

} // namespace
} // namespace howdah::test::systems_test
