#include "core/cluster/incident/journal_marks.h"

#include "core/cluster/journal/events.h"
#include "core/project/availability/member_check_names.h"
#include "core/tools/host_script.h"

#include <algorithm>

namespace howdah {

namespace {

constexpr qsizetype mostMarks = 20'000;

/// 0 if it is not a time.
qint64 millisecondsOf(const QByteArray &seconds)
{
    const double value = seconds.toDouble();
    return value > 0 && value < 1e11 ? static_cast<qint64>(value * 1000) : 0;
}

qint64 otherTimeOf(const JournalMark &mark, const QByteArray &value)
{
    using enum JournalMark::Kind;
    if (mark.kind == LastCommit)
        return QDateTime::fromString(QString::fromLatin1(value), Qt::ISODateWithMs).toMSecsSinceEpoch();
    return mark.kind == FencedDisk || mark.kind == FencedServer ? mark.when - millisecondsOf(value)
                                                                : millisecondsOf(value);
}

} // namespace

Command journalMarksCommand(const Project &project, const QJsonArray &history, const QDateTime &since,
                            const QDateTime &now, std::chrono::seconds limit)
{
    constexpr qsizetype mostRanges = 3;
    const auto range = [](const QDateTime &from, const QDateTime &to) {
        return QStringLiteral("%1:%2").arg(from.toSecsSinceEpoch()).arg(to.toSecsSinceEpoch());
    };
    QStringList ranges;
    for (const TimelineEnd &end : timelineEnds(history)) {
        if (end.when > since.addSecs(3600))
            ranges.prepend(range(end.when.addSecs(-600), end.when.addSecs(60)));
    }
    const QStringList arguments{QString::number(limit.count()), project.patroniUnit(),
                                MemberCheckNames{project.cluster}.unit(), project.cluster};
    return Command::script(hostScript("journal_marks.sh"), arguments + ranges.mid(0, mostRanges)
                                                               << range(since, now.addDays(1)))
        .within(limit * (mostRanges + 3))
        .shownAs(QStringLiteral("read the outages in the systemd journal"));
}

JournalMarks parseJournalMarks(const QString &host, const QByteArray &output)
{
    static const QByteArrayList names{"power-lost",  "rebooted",       "booted",     "fenced-disk",     "fenced-server",
                                      "disk-full",   "disk-error",     "switchover", "patroni-stopped", "crashed",
                                      "etcd-lost",   "patroni-killed", "recovering", "shutdown",        "elected",
                                      "last-commit", "writable",       "route-down", "route-up"};
    JournalMarks marks;
    for (const QByteArray &line : output.split('\n')) {
        const QByteArrayList words = line.split(' ');
        const qsizetype kind = names.indexOf(words.value(1));
        JournalMark mark{millisecondsOf(words.first()), host,
                         static_cast<JournalMark::Kind>(std::max<qsizetype>(kind, 0))};
        mark.other = std::clamp<qint64>(otherTimeOf(mark, words.value(2)), 0, mark.when);
        if (kind >= 0 && mark.when > 0 && std::ssize(marks) < mostMarks)
            marks.insert(mark);
    }
    return marks;
}

} // namespace howdah
