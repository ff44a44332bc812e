// The table of operations is complete, and texts take their commands from it.

#include "core/base/task_table.h"

#include "core/base/redacted.h"
#include "tests/support/source_path.h"

#include <gtest/gtest.h>

#include <QDirIterator>
#include <QFile>
#include <QRegularExpression>

namespace howdah::test::task_table_test {
namespace {

/// The C++ files under a folder, without their comment lines, and with adjacent string literals joined.
QMap<QString, QString> sourcesIn(const QString &folder)
{
    static const QRegularExpression comment(R"((?m)^\s*//.*$|///<.*$)");
    static const QRegularExpression seam(R"("\s*\n\s*")");
    QMap<QString, QString> sources;
    for (QDirIterator it(sourcePath() + '/' + folder, {"*.cpp", "*.h"}, QDir::Files, QDirIterator::Subdirectories);
         it.hasNext();) {
        QFile file(it.next());
        EXPECT_TRUE(file.open(QIODevice::ReadOnly));
        sources.insert(file.fileName().mid(sourcePath().size() + 1),
                       QString::fromUtf8(file.readAll()).remove(comment).remove(seam));
    }
    return sources;
}

TEST(TaskTable, EveryTaskHasOneRowWithATitle)
{
    for (int number = 1; number <= static_cast<int>(TaskId::ShowSetting); ++number) {
        const auto id = static_cast<TaskId>(number);
        EXPECT_EQ(std::ranges::count(taskTable(), id, &TaskRow::id), 1) << number;
        EXPECT_FALSE(taskTitle(id).isEmpty()) << number;
    }
}

TEST(TaskTable, NamesAreUniqueAndEachGroupIsInOnePlace)
{
    QStringList groups;
    for (const TaskRow &row : taskTable()) {
        EXPECT_EQ(&taskRow(QString(row.name)), &row) << row.name;
        EXPECT_EQ(*row.command == '\0', *row.group == '\0') << row.name;
        if (*row.group != '\0' && !groups.endsWith(row.group))
            groups << row.group;
    }
    EXPECT_EQ(groups.removeDuplicates(), 0);
}

TEST(TaskTable, EveryWorkflowHasARowAndEveryRunTitleAWorkflow)
{
    const QRegularExpression function(
        R"((?s)\nWorkflowInfo \w+::info\(.*?\n\}\n|OperationTraits traits\(\) const override.*?\n    \}\n)");
    const QRegularExpression word(R"re("([a-z][a-z-]*)")re");
    QStringList names;
    for (const QString &source : sourcesIn("core/workflow")) {
        for (const QRegularExpressionMatch &body : function.globalMatch(source)) {
            for (const QRegularExpressionMatch &match : word.globalMatch(body.captured()))
                names << match.captured(1);
        }
    }
    names.removeAll("opens"); // these two are parts of a WorkflowInfo::task
    names.removeAll("removes");
    for (const QString &name : std::as_const(names))
        EXPECT_STRNE(taskRow(name).runTitle, "") << name.toStdString();
    for (const TaskRow &row : taskTable())
        EXPECT_EQ(*row.runTitle != '\0', names.contains(row.name)) << row.name;
}

TEST(TaskTable, AnUnknownWorkflowIsNamedAndDoesNotRunAtAStandbySite)
{
    EXPECT_TRUE(runTitle("later-feature", {}).contains("later-feature"));
    EXPECT_FALSE(taskRow(u"later-feature").runsAtStandbySite);
    EXPECT_TRUE(runTitle("reinit", "pg2").endsWith("pg2"));
}

TEST(TaskTable, NoTranslatedTextSpellsOutTheCommandOfATask)
{
    const QRegularExpression text(R"re((?:\btr\(|_NOOP\((?:\s*"[^"]*",)?)\s*"((?:[^"\\]|\\.)*)")re");
    const QRegularExpression command(R"(howdahctl ([a-z][a-z-]*+)(?! --nagios))");
    QStringList tasks;
    for (const TaskRow &row : taskTable()) {
        if (row.id != TaskId::None)
            tasks << QString(row.command).section(' ', 0, 0);
    }
    QMap<QString, QString> sources = sourcesIn("core");
    sources.insert(sourcesIn("ui"));
    int withoutTask = 0;
    for (auto source = sources.cbegin(); source != sources.cend(); ++source) {
        for (const QRegularExpressionMatch &sentence : text.globalMatch(*source)) {
            for (const QRegularExpressionMatch &match : command.globalMatch(sentence.captured(1))) {
                if (tasks.contains(match.captured(1)))
                    ADD_FAILURE() << source.key().toStdString() << ": use taskCommand() in "
                                  << sentence.captured(1).toStdString();
                else
                    ++withoutTask;
            }
        }
    }
    EXPECT_GT(withoutTask, 0) << "the search must find commands such as howdahctl adopt";
}

TEST(TaskCommand, TasksSurviveFormattingJoiningAndRedaction)
{
    const Advice stop = taskCommand(TaskId::Stop, "PROJECT %1 patroni", "pg%2");
    const Advice advice = joinAdvice({"First.", {}, advise("%2: %1.", {stop, "Then"})});
    EXPECT_EQ(advice, "First. Then: howdahctl stop PROJECT pg%2 patroni.");
    const std::vector<NextTask> expected{{TaskId::Stop, "pg%2", "howdahctl stop PROJECT pg%2 patroni"}};
    EXPECT_EQ(advice.tasks, expected);
    EXPECT_EQ(redacted(refusal("no-leader", {}, advice), Redactor()).hint.tasks, expected);
}

} // namespace
} // namespace howdah::test::task_table_test
