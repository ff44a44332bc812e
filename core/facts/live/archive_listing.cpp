#include "core/facts/live/archive_listing.h"

#include "core/facts/facts_text.h"
#include "core/facts/json.h"
#include "core/facts/postgres/lsn.h"
#include "core/facts/postgres/recovery_parser.h"

#include <QHash>

#include <algorithm>
#include <utility>

namespace howdah {

namespace {

constexpr quint64 walPerDirectory = quint64{1} << 32U;

QString hex8(quint64 number)
{
    return QString::number(number, 16).toUpper().rightJustified(8, QLatin1Char('0'));
}

/// The timeline of a WAL segment, directory or history file; 0 for another name.
int timelineOfName(const QString &name)
{
    return name.left(8).toInt(nullptr, 16);
}

/// The LSN at which a segment starts, from the last 16 digits of its name.
quint64 segmentStart(const QString &name, quint64 size)
{
    return name.right(16).left(8).toUInt(nullptr, 16) * walPerDirectory + name.right(8).toUInt(nullptr, 16) * size;
}

using TimelineEnds = QMap<int, quint64>; ///< the LSN at which the primary's history leaves each earlier timeline

TimelineEnds timelineEnds(const QString &history)
{
    TimelineEnds ends;
    for (const TimelineSwitch &next : switchesIn(history.toUtf8())) {
        // After a recovery to before an earlier switch, the history still lists that switch.
        for (quint64 &earlier : ends)
            earlier = std::min(earlier, next.end);
        ends.insert(next.timeline, next.end);
    }
    return ends;
}

void addMissingItem(MissingItems &missing, const QString &name)
{
    if (missing.count++ == 0)
        missing.first = name;
}

/// Recovery reads the segment that contains a timeline switch from the new timeline.
QString segmentToRead(quint64 start, quint64 size, const TimelineEnds &ends, int current)
{
    const auto end = std::find_if(ends.begin(), ends.end(), [&](quint64 lsn) { return start + size <= lsn; });
    return hex8(static_cast<quint64>(end == ends.end() ? current : end.key())) + hex8(start / walPerDirectory)
           + hex8(start % walPerDirectory / size);
}

void findLaterTimelines(const QStringList &entries, ArchiveCheck &check)
{
    int historyFiles = 0;
    for (const QString &entry : entries) {
        const int timeline = timelineOfName(entry);
        check.newestTimeline = std::max(check.newestTimeline, timeline);
        historyFiles += timeline > check.timeline && entry.endsWith(QLatin1String(".history")) ? 1 : 0;
    }
    check.promotionSkipsThem = historyFiles == check.newestTimeline - check.timeline;
}

/// The WAL from the start of the newest backup that should be archived.
struct ExpectedWal {
    quint64 start = 0;
    quint64 end = 0;
    quint64 segmentSize = 0;
    qint64 promoted = 0; ///< when the current timeline began, in seconds since the epoch
};

void findGaps(const CheckOutput &listing, const ExpectedWal &expected, const TimelineEnds &ends, ArchiveCheck &check)
{
    const auto [start, end, size, promoted] = expected;
    QHash<QString, qint64> stored; // with the time of archiving; also the directories that were not listed
    for (const QString &line :
         listing.value("segment") + listing.value("unlisted") + listing.value("older") + listing.value("verified"))
        stored.insert(line.left(24), line.mid(25).toLongLong());
    const quint64 mostSegments = 100'000 + 256 * static_cast<quint64>(listing.value("verified").size());
    const quint64 earliest = end - std::min(end, mostSegments * size);
    const QString first = listing.value("oldest").value(0);
    const quint64 oldest = first.isEmpty() ? start : std::min(start, segmentStart(first, size));
    check.partial = listing.contains("unlisted") || earliest > start;
    qint64 previous = 0;
    bool isInGap = false;
    for (quint64 lsn = std::max(oldest, earliest); lsn < end; lsn += size) {
        const QString name = segmentToRead(lsn, size, ends, check.timeline);
        if (stored.contains(name) || stored.contains(name.left(16))) {
            // The time says nothing about the contents if the segment was archived after its timeline had ended.
            if (timelineOfName(name) == check.timeline || stored.value(name) < promoted)
                previous = stored.value(name);
            isInGap = false;
            continue;
        }
        if (lsn >= start)
            addMissingItem(check.missing, name);
        if (!std::exchange(isInGap, true))
            check.gaps.push_back({name, name, previous});
        check.gaps.back().last = name;
    }
    check.archivedAt = previous;
}

} // namespace

ArchiveCheck checkArchive(const CheckOutput &listing)
{
    ArchiveCheck check;
    const auto value = [&](const char *keyword) { return listing.value(keyword).value(0); };
    check.backup = value("backup");
    if (check.backup.isEmpty())
        return check;
    const QJsonValue position = parseJsonObject("health-archive", value("position").toUtf8()).value_or(QJsonObject());
    const qint64 segmentSize = position[QLatin1String("segment_size")].toInteger();
    const std::optional<quint64> written = lsnFrom(position[QLatin1String("lsn")].toString());
    const QString first = value("start");
    const TimelineEnds ends = timelineEnds(position[QLatin1String("history")].toString());
    check.path = value("path");
    check.timeline = timelineOfName(position[QLatin1String("timeline")].toString());
    const QStringList entries = listing.value("entry");
    findLaterTimelines(entries, check);

    const int backupTimeline = timelineOfName(first);
    const bool lacksHistory = backupTimeline < check.timeline && ends.isEmpty();
    if (!written || segmentSize < (1 << 20) || segmentSize > (1 << 30) || first.size() != 24 || lacksHistory) {
        check.fault = FactsText::tr("the WAL position of the backup or the timeline history of the leader is unknown");
        return check;
    }
    const auto size = static_cast<quint64>(segmentSize);
    const quint64 start = segmentStart(first, size);
    check.backupDiverged =
        backupTimeline != check.timeline && ends.value(backupTimeline) < lsnFrom(value("stop")).value_or(start + 1);
    if (check.backupDiverged)
        return check;

    const QJsonValue waiting = position[QLatin1String("waiting")];
    for (const int timeline : ends.keys() + QList<int>{check.timeline}) {
        const QString file = hex8(static_cast<quint64>(timeline)) + QLatin1String(".history");
        if (timeline > backupTimeline && !entries.contains(file)
            && !waiting[QLatin1String("history")].toArray().contains(file))
            addMissingItem(check.missing, file);
    }

    quint64 end = *written / size * size;
    if (const QString next = waiting[QLatin1String("segment")].toString(); !next.isEmpty())
        end = std::min(end, segmentStart(next, size));
    findGaps(listing, {start, end, size, position[u"promoted"].toInteger()}, ends, check);
    return check;
}

} // namespace howdah
