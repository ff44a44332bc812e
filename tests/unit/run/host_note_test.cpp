#include "core/run/host_note.h"

#include "core/run/journal/event_json.h"

#include <gtest/gtest.h>

#include <QJsonDocument>

namespace howdah::test::host_note_test {

namespace {

HostNote readNote(const QByteArray &fields)
{
    const QByteArray line = R"({"event":"host-note","host":"pg1","time":"2026-01-01T00:00:00.300Z",)" + fields + '}';
    const Result<RunEvent> event = eventFromJson(QJsonDocument::fromJson(line).object());
    EXPECT_TRUE(event.has_value()) << line.toStdString();
    return event ? std::get<HostNote>(event->what) : HostNote();
}

} // namespace

TEST(HostNote, OldRunLogsGetTheKindFromTheText)
{
    const std::vector<std::pair<QByteArray, NoteKind>> old{
        {"connection lost, reconnecting (2)", NoteKind::ConnectionLost},
        {"connected again", NoteKind::Reconnected},
        {"restarting", NoteKind::Restarting},
        {"restarted, system state: degraded", NoteKind::Restarted},
        {"restarting etcd", NoteKind::Message}};
    for (const auto &[text, kind] : old) {
        const HostNote note = readNote(R"("text":")" + text + '"');
        EXPECT_EQ(note.kind, kind) << text.toStdString();
        EXPECT_EQ(shownNote(note), QString::fromUtf8(text));
    }
}

TEST(HostNote, TheKindDecidesAndNotTheText)
{
    EXPECT_EQ(readNote(R"("text":"restarting","kind":"message")").kind, NoteKind::Message);
    EXPECT_EQ(readNote(R"("text":"restarting","kind":"of-a-later-release")").kind, NoteKind::Message);
    const HostNote lost = readNote(R"("text":"reworded","kind":"connection-lost","detail":"3")");
    EXPECT_EQ(shownNote(lost), connectionNote("pg1", NoteKind::ConnectionLost, "3").text);
}

TEST(HostNote, KindAndDetailAreStored)
{
    const RunEvent event{1, connectionNote("pg1", NoteKind::Restarted, "running")};
    const Result<RunEvent> read = eventFromJson(toJson(event));
    ASSERT_TRUE(read.has_value());
    EXPECT_EQ(*read, event);
}

} // namespace howdah::test::host_note_test
