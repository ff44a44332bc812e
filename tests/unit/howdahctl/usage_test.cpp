// What a shell offers while a command line is typed, and the manual page: both are made of the definitions that the arguments are read by.

#include "core/base/task_table.h"
#include "core/project/file/project_file.h"
#include "tests/support/case_files.h"
#include "tests/unit/howdahctl/run_howdahctl.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <QFile>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>

#include <set>

namespace howdah::test::usage_test {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

class Usage : public testing::Test {
protected:
    void SetUp() override { ASSERT_EQ(runHowdahctl(folder_.path(), {"new", "my prod.howdah"}).code, 0); }

    /// The words that are offered for the last of these, without their help.
    std::vector<std::string> offered(const QStringList &words)
    {
        const Ended ended = runHowdahctl(folder_.path(), QStringList{"--complete"} + words);
        EXPECT_EQ(ended.code, 0) << ended.said;
        std::vector<std::string> found;
        for (const QString &line : QString::fromUtf8(ended.out).split('\n', Qt::SkipEmptyParts))
            found.push_back(line.section('\t', 0, 0).toStdString());
        return found;
    }

    QTemporaryDir folder_;
    const QString project_ = "my\\ prod.howdah"; ///< as bash hands it over
};

TEST(NewCommand, WritesTheChosenFailoverPreset)
{
    const QTemporaryDir folder;
    const auto written = [&](const QString &file, const QStringList &options) {
        EXPECT_EQ(runHowdahctl(folder.path(), QStringList{"new", file} + options).code, 0);
        QFile project(folder.filePath(file));
        EXPECT_TRUE(project.open(QIODevice::ReadOnly));
        return project.readAll();
    };
    EXPECT_TRUE(written("b.howdah", {"--failover-preset", "fast"}).contains("failover_preset: fast"));
    EXPECT_TRUE(written("c.howdah", {"--failover-preset", "none"}).contains("failover_preset: none"));
}

TEST(NewCommand, WritesOnlyWhatTheUserMustFillIn)
{
    const QTemporaryDir folder;
    ASSERT_EQ(runHowdahctl(folder.path(), {"new", "a.howdah"}).code, 0);
    const Project written = loadProject(folder.filePath("a.howdah")).value_or(Project());
    Project omitted = parseProject("howdah: 2", "omitted").value_or(Project());
    omitted.id = written.id;
    omitted.cluster = "prod";
    omitted.ssh.user = "admin";
    omitted.hosts = written.hosts;
    omitted.postgres.databases = {{"app", "app", {}}};
    omitted.postgres.clientNetworks = QStringList{"192.0.2.0/24"};
    EXPECT_EQ(written, omitted);
    EXPECT_EQ(runHowdahctl(folder.path(), {"check", "--offline", "a.howdah"}).code, 2) << "two answers are missing";
}

TEST_F(Usage, CommandsAndOptionsAreOffered)
{
    EXPECT_THAT(offered({"res"}), ElementsAre("resume", "restore-point", "restore", "restart"));
    EXPECT_THAT(offered({"check", "--off"}), ElementsAre("--offline"));
    EXPECT_THAT(offered({"check", project_, ""}), Contains("--offline")) << "nothing else can come";
    EXPECT_THAT(offered({""}), Not(Contains("--complete")));
}

TEST_F(Usage, FilesAreLeftToTheShell)
{
    EXPECT_THAT(offered({"check", ""}), ElementsAre("files:.howdah"));
    EXPECT_THAT(offered({"check", "--secrets", ""}), ElementsAre("files:"));
}

TEST_F(Usage, AfterAProjectItsNamesAreOffered)
{
    EXPECT_THAT(offered({"reload", project_, ""}), ElementsAre("pg1", "pg2", "pg3"));
    EXPECT_THAT(offered({"logs", project_, "l"}), ElementsAre("lb1"));
    EXPECT_THAT(offered({"switchover", "--yes", project_, "--candidate", ""}), ElementsAre("pg1", "pg2", "pg3"));
    EXPECT_THAT(offered({"rotate", project_, "postgres/rewind", "database"}), ElementsAre("database-owner/app"));
    EXPECT_THAT(offered({"reload", "missing.howdah", ""}), IsEmpty());
    EXPECT_THAT(offered({"failover", project_, "pg2", "--confirm", ""}), IsEmpty())
        << "what agrees to a loss is typed by a person";
}

TEST_F(Usage, AValueMayFollowAnEqualsSign)
{
    EXPECT_THAT(offered({"check", "--output", "=", "j"}), ElementsAre("json")) << "as bash hands it over";
    EXPECT_THAT(offered({"check", "--output", "="}), ElementsAre("text", "json"));
    EXPECT_THAT(offered({"check", "--output=j"}), ElementsAre("--output=json")) << "as other shells do";
}

TEST_F(Usage, TheManualPageHasEveryCommand)
{
    const std::string page = runHowdahctl(folder_.path(), {"--man", "howdah"}).out.toStdString();
    EXPECT_THAT(page, HasSubstr(".TH HOWDAHCTL 1"));
    for (const std::string &command : offered({""}))
        EXPECT_THAT(page, HasSubstr(".SS \\fBhowdahctl " + QByteArray(command.c_str()).replace("-", "\\-").toStdString()
                                    + "\\fR"));
    EXPECT_THAT(page, HasSubstr("\\fB\\-o\\fR, \\fB\\-\\-output\\fR text|json"));
}

TEST_F(Usage, TheCommandReferenceOfTheManualIsCurrent)
{
    expectGolden(sourcePath("/resources/help/cli-reference.md"),
                 QString::fromUtf8(runHowdahctl(folder_.path(), {"--reference"}).out));
}

TEST_F(Usage, HelpListsEachCommandInAGroup)
{
    const std::string help = runHowdahctl(folder_.path(), {"--help"}).out.toStdString();
    EXPECT_THAT(help, HasSubstr("\nHigh availability:\n  switchover "));
    EXPECT_LT(help.find("\nHigh availability:"), help.find("\nMaintenance:"));
    EXPECT_THAT(help, Not(HasSubstr("Subcommands:"))) << "the group of a command that was given none";
}

TEST_F(Usage, TheTaskTableHasExactlyTheCommandsOfTheProgram)
{
    std::set<std::string> inTable;
    for (const TaskRow &row : taskTable()) {
        if (*row.command != '\0')
            inTable.insert(QString(row.command).section(' ', 0, 0).toStdString());
    }
    EXPECT_THAT(offered({""}), testing::UnorderedElementsAreArray(inTable));
}

TEST_F(Usage, EachCommandHasExamplesThatTheParserAccepts)
{
    for (const std::string &name : offered({""})) {
        const QString command = QString::fromStdString(name);
        const QStringList examples = QString::fromUtf8(runHowdahctl(folder_.path(), {command, "--help"}).out)
                                         .split('\n')
                                         .filter(QRegularExpression("^  howdahctl " + command + "( |$)"));
        EXPECT_FALSE(examples.isEmpty()) << name;
        for (const QString &example : examples) {
            // The parser reports an unknown argument last, so the command is checked but never runs.
            const Ended ended = runHowdahctl(folder_.path(), QProcess::splitCommand(example).mid(1) << "--no-such");
            if (example.contains("--nagios"))
                EXPECT_THAT(ended.out.toStdString(), HasSubstr("argument was not expected: --no-such ("));
            else
                EXPECT_THAT(ended.said, HasSubstr("argument was not expected: --no-such\n")) << example.toStdString();
        }
    }
}

} // namespace
} // namespace howdah::test::usage_test
