// Each folder of tests/cases/import is what somebody has, and what becomes of it. `given.txt` names the files and the cluster as they are
// typed; without it these are hosts.cfg and vars.yml.

#include "core/import/import.h"
#include "core/project/file/project_file.h"
#include "core/project/validation.h"

#include "tests/support/case_files.h"

namespace howdah::test::import_cases_test {
namespace {

/// The project file, the notes and what validate() says of it; or the error.
QString shown(const Result<ImportedProject> &imported)
{
    if (!imported)
        return describe(imported.error()) + QLatin1Char('\n');
    Project project = imported->project;
    EXPECT_FALSE(project.id.isEmpty());
    project.id = QStringLiteral("ID");
    QString text = QString::fromUtf8(formatProject(project)) + QStringLiteral("\nRead as %1\n").arg(imported->origin);
    text += QStringLiteral("\nNotes:\n");
    for (const QString &note : imported->notes)
        text += QStringLiteral("- ") + note + QLatin1Char('\n');
    text += QStringLiteral("\nSecrets: %1\n").arg(imported->secrets.keys().join(QStringLiteral(", ")));
    text += QStringLiteral("\nFindings:\n");
    for (const Finding &finding : validate(imported->project))
        text += QStringLiteral("- %1 %2: %3\n")
                    .arg(finding.severity == Severity::Problem ? QStringLiteral("problem") : QStringLiteral("warning"),
                         finding.rule, finding.text);
    return text;
}

/// Messages name files as they were typed, so the test goes where they lie.
class Inside {
public:
    explicit Inside(const QString &folder) { EXPECT_TRUE(QDir::setCurrent(folder)); }
    ~Inside() { QDir::setCurrent(before_); }
    Inside(const Inside &) = delete;
    Inside &operator=(const Inside &) = delete;

private:
    QString before_ = QDir::currentPath();
};

class ImportCase : public testing::TestWithParam<std::string> {};

TEST_P(ImportCase, GivesTheProject)
{
    const QString folder =
        caseFolder(QStringLiteral("import/")) + QString::fromStdString(GetParam()) + QLatin1Char('/');
    QStringList files{QStringLiteral("hosts.cfg"), QStringLiteral("vars.yml")};
    QString cluster;
    if (const QString given = folder + QStringLiteral("given.txt"); QFile::exists(given)) {
        files = QString::fromUtf8(readAll(given)).simplified().split(QLatin1Char(' '));
        if (const qsizetype option = files.indexOf(QStringLiteral("--cluster")); option >= 0) {
            cluster = files.value(option + 1);
            files = files.mid(0, option);
        }
    }
    QString text;
    {
        const Inside inside(folder);
        text = shown(importFiles(files, cluster));
    }
    EXPECT_FALSE(text.contains(QLatin1String("hunter2"))) << "a secret was shown";
    expectGolden(folder + QStringLiteral("expected.txt"), text);
}

INSTANTIATE_TEST_SUITE_P(Cases, ImportCase, testing::ValuesIn(caseNames(QStringLiteral("import"), QString())),
                         testName);

} // namespace
} // namespace howdah::test::import_cases_test
