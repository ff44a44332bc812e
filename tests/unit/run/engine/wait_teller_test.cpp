#include "core/run/engine/wait_teller.h"

#include "tests/unit/run/plans.h"
#include "tests/unit/run/scripted_transport.h"

#include <gmock/gmock.h>

#include <semaphore>

namespace howdah::test::wait_teller_test {
namespace {

using namespace std::chrono_literals;
using testing::ElementsAre;
using testing::StartsWith;

TEST(WaitTeller, a_command_that_prints_nothing_is_told_of_again_and_again)
{
    Step silent = step("pg1/etcd");
    silent.changes.front().summary = "Wait for the quorum with hunter2hunter2";
    Redactor redactor;
    redactor.add(Secret(QByteArray("hunter2hunter2")));
    std::counting_semaphore<> told(0);
    QStringList lines;
    const RunEventSink sink = [&](const RunEvent &event) {
        const auto *log = std::get_if<StepLog>(&event.what);
        if (log != nullptr && log->level == LogLevel::Wait && log->line.startsWith("Wait for the quorum")) {
            lines << log->line;
            told.release();
        }
    };
    const auto host = std::make_shared<ScriptedTransport>(
        [&](const Command &, const std::stop_token &, const OutputSink &) -> Result<CommandOutput> {
            EXPECT_TRUE(told.try_acquire_for(60s) && told.try_acquire_for(60s));
            return CommandOutput{};
        });
    ExecutorOptions options;
    options.tellEvery = 5ms;
    ASSERT_TRUE(execute(planOf({silent}), {{"pg1", host}}, {}, redactor, sink, {}, options));
    ASSERT_GE(lines.size(), 2);
    EXPECT_FALSE(lines.join(' ').contains("hunter2"));
}

TEST(WaitTeller, what_a_script_waits_for_is_worded_and_is_no_evidence_of_its_failure)
{
    const auto host = std::make_shared<ScriptedTransport>(
        [](const Command &, const std::stop_token &, const OutputSink &sink) -> Result<CommandOutput> {
            sink(Stream::Out, "howdah-waits copy 512\nhowdah-waits nonsense\nhowdah-waits state start failed\n");
            return CommandOutput{1, {}, {}};
        });
    EventLog log;
    ExecutorOptions options;
    options.tellEvery = 1h;
    const Result<RunReport> report =
        execute(planOf({step("pg1/patroni")}), {{"pg1", host}}, {}, Redactor(), log.sink(), {}, options);
    ASSERT_TRUE(report);
    std::vector<std::string> waits;
    for (const QString &line : log.lines(LogLevel::Wait))
        waits.push_back(line.toStdString());
    EXPECT_THAT(waits, ElementsAre(StartsWith("Copied 512 MiB of the cluster's data ("),
                                   StartsWith("PostgreSQL is in state “start failed” (")));
    EXPECT_EQ(log.lines(LogLevel::Output), QStringList{"howdah-waits nonsense"});
    EXPECT_FALSE(report->errors.at(0).evidence.contains("start failed"));
}

TEST(WaitTeller, a_transfer_is_reported_with_bytes_rate_and_time_left)
{
    const auto host = std::make_shared<ScriptedTransport>(
        [](const Command &, const std::stop_token &, const OutputSink &sink) -> Result<CommandOutput> {
            sink(Stream::Out, "howdah-progress 0 2048 0\nhowdah-progress 1024 2048 128\nhowdah-progress -1 2 x\n");
            return CommandOutput{};
        });
    std::vector<TransferProgress> reported;
    const RunEventSink sink = [&](const RunEvent &event) {
        if (const auto *log = std::get_if<StepLog>(&event.what); log != nullptr && log->progress)
            reported.push_back(*log->progress);
    };
    ExecutorOptions options;
    options.tellEvery = 1h;
    ASSERT_TRUE(execute(planOf({step("pg1/restore")}), {{"pg1", host}}, {}, Redactor(), sink, {}, options));
    EXPECT_THAT(reported, ElementsAre(TransferProgress{0, 2048, 0, -1}, TransferProgress{1024, 2048, 128, 8}));
}

} // namespace
} // namespace howdah::test::wait_teller_test
