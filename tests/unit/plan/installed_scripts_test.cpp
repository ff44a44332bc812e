// The golden plans only name a script, so these tests cover its text.

#include "core/project/availability/member_check_names.h"
#include "core/tools/host_program.h"
#include "core/tools/host_script.h"
#include "tests/support/local_script.h"
#include "tests/support/source_path.h"
#include "tests/unit/plan/plan_text.h"
#include "tests/unit/plan/scenarios.h"

#include <gtest/gtest.h>

#include <QDirIterator>
#include <QRegularExpression>
#include <QTemporaryDir>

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
    ASSERT_TRUE(current.values().join().contains(hostScript("howdah/member/fence.py").toUtf8()));
    EXPECT_TRUE(textOf(simulation.plan()).contains("systemctl restart member_check_prod.service"));

    simulation.run();
    for (const auto &[path, content] : current.asKeyValueRange())
        EXPECT_EQ(contentIn(simulation.facts["pg2"], path), content) << path.toStdString();
}

TEST(InstalledScripts, TheMemberProgramsRunFromOneFile)
{
    const Simulation simulation = converged(fullProject());
    const QTemporaryDir folder;
    QFile file(folder.filePath("programs.py"));
    ASSERT_TRUE(file.open(QIODevice::WriteOnly));
    file.write(contentIn(simulation.facts["pg1"], MemberCheckNames::moduleFile));
    file.close();
    const QString missing = folder.filePath("missing");
    for (const QStringList &arguments :
         {QStringList{"howdah.member.check", missing},
          {"howdah.site.control", missing, "check"},
          {"howdah.member.wal_transfer", "prod", "archive-push", missing + "/pg_wal/1"}}) {
        const ScriptRun run = runHere(Command::program(QStringList{"python3", "-S", file.fileName()} + arguments), {});
        EXPECT_NE(run.status, 0);
        EXPECT_TRUE(run.err.contains("[Errno 2]") && run.err.contains(missing.toUtf8())) << run.err.toStdString();
    }
}

TEST(InstalledScripts, TheModulesOfAnEarlierReleaseAreRemoved)
{
    Simulation simulation = converged(fullProject());
    simulation.facts["pg2"].files[MemberCheckNames::formerModuleDirectory] = directoryOf("root", "root", 0755, false);
    simulation.run();
    EXPECT_FALSE(simulation.facts["pg2"].files.contains(MemberCheckNames::formerModuleDirectory));
}

// Linux limits the length of one argument.
TEST(InstalledScripts, EachProgramFitsIntoAnArgument)
{
    const QDir package(sourcePath("/core/programs/howdah"));
    for (QDirIterator files(package.path(), {"*.py"}, QDir::Files, QDirIterator::Subdirectories); files.hasNext();) {
        const QString module = package.relativeFilePath(files.next()).chopped(3).replace('/', '.');
        for (const QString &argument : hostProgramArguments(qPrintable(module), {}))
            EXPECT_LT(argument.toUtf8().size(), 128 * 1024) << module.toStdString();
    }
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
