#include "ui/document/tasks.h"

#include "ui/document/sentence.h"

#include <gtest/gtest.h>

namespace howdah::test::tasks_test {
namespace {

TEST(Evidence, AMarkerIsHiddenOnlyIfItWasDiagnosed)
{
    Error error{ErrorKind::Blocked, {}, {}, "pg_dump: no match\nhowdah-error extract-missing orders"};
    EXPECT_EQ(ui::shownEvidence(error), error.evidence);
    error.code = "extract-missing";
    EXPECT_EQ(ui::shownEvidence(error), "pg_dump: no match");
}

TEST(Tasks, ACommandBecomesItsNameWithItsSubject)
{
    const Advice stop = taskCommand(TaskId::Stop, "PROJECT %1 patroni", "db-1.example");
    EXPECT_EQ(ui::withTaskNames(advise("Stop it: %1.", {stop})), "Stop it: “Stop service” (db-1.example).");
    EXPECT_EQ(
        ui::withTaskNames(advise("%1, %2", {taskCommand(TaskId::Copies), taskCommand(TaskId::Copies, "--remove")})),
        "“Kept copies”, “Kept copies”");
}

TEST(Tasks, EachTitleGetsOneButton)
{
    const Advice advice = joinAdvice(
        {taskCommand(TaskId::Check), taskCommand(TaskId::Deploy), taskCommand(TaskId::Reinit, "PROJECT %1", "pg2")});
    EXPECT_EQ(ui::tasksIn(advice), (std::vector<ui::Task>{{TaskId::Check}, {TaskId::Reinit, "pg2"}}));
}

TEST(Tasks, PlainTextGetsTitlesButNoButtons)
{
    const Advice plain = "howdahctl restart --role any PROJECT, howdahctl resume, howdahctl schema";
    EXPECT_EQ(ui::withTaskNames(plain), "“Rolling restart”, “Resume failover”, howdahctl schema");
    EXPECT_TRUE(ui::tasksIn(plain).empty());
}

} // namespace
} // namespace howdah::test::tasks_test
