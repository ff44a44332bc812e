// The golden plans only name a script, so these tests cover its text.

#include "core/tools/host_script.h"
#include "tests/support/local_script.h"
#include "tests/support/source_path.h"
#include "tests/unit/plan/plan_text.h"
#include "tests/unit/plan/scenarios.h"

#include <gtest/gtest.h>

#include <QDirIterator>
#include <QRegularExpression>

namespace howdah::test::installed_scripts_test {
namespace {

QSet<QString> longLinesBelow(const char *folder, const QStringList &patterns)
{
    static const QRegularExpression indentation(R"(^[-+ ]*)");
    QSet<QString> lines;
    for (QDirIterator files(sourcePath(folder), patterns, QDir::Files, QDirIterator::Subdirectories);
         files.hasNext();) {
        for (QString line : QString::fromUtf8(contentOf(files.next())).split('\n')) {
            if (line.remove(indentation).size() >= 50)
                lines << line;
        }
    }
    return lines;
}

TEST(InstalledScripts, AChangedScriptReachesADeployedHost)
{
    Simulation simulation = converged(fullProject());
    QMap<QString, QByteArray> current;
    for (const auto &[path, file] : simulation.facts["pg2"].files.asKeyValueRange()) {
        if (!path.startsWith("/usr/local/") || !file.content)
            continue;
        current.insert(path, file.content->reveal());
        file.content = Secret(file.content->reveal() + "a statement of an earlier release\n");
    }
    ASSERT_TRUE(current.values().join().contains(hostScript("wal_transfer.py").toUtf8()));
    EXPECT_TRUE(textOf(simulation.plan()).contains("systemctl restart member_check_prod.service"));

    simulation.run();
    for (const auto &[path, content] : current.asKeyValueRange())
        EXPECT_EQ(contentIn(simulation.facts["pg2"], path), content) << path.toStdString();
}

TEST(InstalledScripts, NoGoldenPlanRepeatsALineOfAScript)
{
    const QSet<QString> scripts = longLinesBelow("/core", {"*.sh", "*.py", "*.pl", "*.sql"});
    const QSet<QString> goldens = longLinesBelow("/tests/golden/plan", {"*.txt"});
    ASSERT_FALSE(scripts.isEmpty() || goldens.isEmpty());
    EXPECT_EQ((scripts & goldens).values().join('\n').toStdString(), "");
}

} // namespace
} // namespace howdah::test::installed_scripts_test
