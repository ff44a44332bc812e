// What a run's journal and its summary consist of: scripts read both.

#include "core/base/task_table.h"
#include "core/run/host_note.h"
#include "core/run/journal/event_json.h"
#include "core/run/journal/journal.h"
#include "core/run/journal/journal_folder.h"
#include "core/run/journal/step_times.h"
#include "core/run/report.h"
#include "tests/support/promised_fields.h"

#include <gtest/gtest.h>

namespace howdah::test::promises_test {
namespace {

const Error bare{ErrorKind::Timeout, "too slow", {}, {}};
const Error explained{ErrorKind::RemoteExit, "it ended with 1",
                      advise("run %1", {taskCommand(TaskId::Logs, "PROJECT %1", "pg2")}), "disk full"};

/// Every kind of event, with everything that it may have and without.
std::vector<RunEvent> events()
{
    return {{1000, RunStarted{4, 2}},
            {1000, StepStarted{"pg1/etcd", "pg1", "Start etcd"}},
            {1000, StepStarted{"pg2/etcd", "pg2", "Start etcd"}},
            {1000, StepStarted{"pg3/etcd", "pg3", "Start etcd"}},
            {1100, StepLog{"pg1/etcd", "pg1", LogLevel::Output, "started"}},
            {1200, StepFinished{"pg1/etcd", "pg1", 200}},
            {1300, connectionNote("pg2", NoteKind::ConnectionLost, "1")},
            {1400, StepFailed{"pg2/etcd", "pg2", explained, 400}},
            {1400, StepSkipped{"pg2/patroni", "pg2", "pg2/etcd"}},
            {1500, StepFailed{"pg3/etcd", "pg3", bare, 500}},
            {1600, StepStarted{"pg1/patroni", "pg1", "Start Patroni"}},
            {1700, StepCancelled{"pg1/patroni", "pg1", 100}},
            {1800, RunFinished{RunOutcome::Cancelled, 800}}};
}

TEST(Promises, OfTheRunsJournal)
{
    std::vector<QJsonValue> samples;
    for (const RunEvent &event : events()) {
        const QJsonObject line = toJson(event);
        samples.emplace_back(QJsonObject{{line["event"].toString(), line}});
    }
    expectPromised("run-journal.txt", samples);
}

TEST(Promises, OfTheRunsSummary)
{
    expectPromised("run-report.txt", {toJson(summarize(events()))});
}

TEST(Promises, WordsOfTheRunsJournal)
{
    expectWords<RunOutcome>("journal.outcome");
    expectWords<LogLevel>("journal.level");
    expectWords<NoteKind>("journal.note.kind");
    expectWords<ErrorKind>("journal.error.kind");
    expectWords<StepState>("report.steps.state");
}

/// The content of the stored sample.
std::vector<RunEvent> storedEvents(const QString &release)
{
    const qint64 start = 1767225600000; // 2026-01-01T00:00:00Z
    std::vector<RunEvent> all{
        {start, RunStarted{5, 3}},
        {start + 1, StepStarted{"pg1/etcd", "pg1", "Start etcd"}},
        {start + 2, StepLog{"pg1/etcd", "pg1", LogLevel::Command, "systemctl start etcd"}},
        {start + 3, StepLog{"pg1/etcd", "pg1", LogLevel::Output, "größe: \"8 GiB\""}},
        {start + 4, StepLog{"pg1/etcd", "pg1", LogLevel::ErrorOutput, "slow disk"}},
        {start + 5, StepLog{"pg1/etcd", "pg1", LogLevel::Note, "etcd is active"}},
        {start + 201, StepFinished{"pg1/etcd", "pg1", 200}},
        {start + 300, connectionNote("pg2", NoteKind::ConnectionLost, "1")},
        {start + 400,
         StepFailed{"pg2/etcd", "pg2", {ErrorKind::RemoteExit, "etcd failed", "Read its log.", "disk full"}, 399}},
        {start + 401, StepSkipped{"pg2/patroni", "pg2", "pg2/etcd"}},
        {start + 500, StepFailed{"pg3/etcd", "pg3", {ErrorKind::Timeout, "etcd did not start", {}, {}}, 499}},
        {start + 700, StepCancelled{"pg1/patroni", "pg1", 100}},
        {start + 800, RunFinished{RunOutcome::Cancelled, 800}}};
    if (release != "9ff8885")
        all.insert(all.begin() + 6, {start + 6, StepLog{"pg1/etcd", "pg1", LogLevel::Wait, "waiting for quorum"}});
    return all;
}

void expectStoredRun(const QString &release)
{
    SCOPED_TRACE(release.toStdString());
    const StoredFiles files(release);
    const QStringList found = journalsOf(journalFolder(), "prod");
    ASSERT_EQ(found.size(), 1);
    const Result<Journal> journal = readJournal(found.first());
    ASSERT_TRUE(journal) << describe(journal.error()).toStdString();
    EXPECT_TRUE(journal->events == storedEvents(release));
    EXPECT_FALSE(journal->truncated);
    EXPECT_EQ(journal->unreadable, 0);
    EXPECT_EQ(stepTimesOfCluster("prod").of("pg1/etcd"), std::chrono::milliseconds(200));
}

TEST(Promises, StoredRunJournalsOpen)
{
    expectStoredRun("9ff8885");
    expectStoredRun("a35936f");
}

} // namespace
} // namespace howdah::test::promises_test
