#include "core/cluster/journal/cluster_journal.h"

#include "core/base/unfinished_line.h"
#include "core/cluster/cluster_text.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QJsonDocument>
#include <QStandardPaths>
#include <QSysInfo>

#include <array>
#include <pwd.h>
#include <unistd.h>

namespace howdah {

namespace {

constexpr qint64 readAtMost = 4LL * 1024 * 1024; // bytes, of the end: years of a busy cluster

constexpr std::array<std::pair<JournalEntry::Kind, const char *>, 5> eventKindNames{{
    {JournalEntry::Kind::Asked, "operation"},
    {JournalEntry::Kind::Seen, "seen"},
    {JournalEntry::Kind::Raised, "alert"},
    {JournalEntry::Kind::Watched, "watched"},
    {JournalEntry::Kind::Acknowledged, "acknowledged"},
}};

QDateTime timeOf(const QJsonValue &value)
{
    return QDateTime::fromString(value.toString(), Qt::ISODateWithMs).toUTC();
}

constexpr std::array<std::pair<std::optional<qint64> DrillRecord::*, const char *>, 4> drillFigures{{
    {&DrillRecord::downtime, "downtime_ms"},
    {&DrillRecord::clientErrors, "client_errors"},
    {&DrillRecord::rowsWritten, "rows_written"},
    {&DrillRecord::rowsLost, "rows_lost"},
}};

QJsonObject drillRecordJson(const DrillRecord &record)
{
    QJsonObject object{{QStringLiteral("crash"), record.isCrash}, {QStringLiteral("endpoint"), record.endpoint}};
    for (const auto &[figure, key] : drillFigures) {
        if (const std::optional<qint64> &value = record.*figure)
            object.insert(QLatin1String(key), *value);
    }
    return object;
}

DrillRecord drillRecordOf(const QJsonObject &object)
{
    DrillRecord record{object.value(QLatin1String("crash")).toBool(),
                       object.value(QLatin1String("endpoint")).toString()};
    for (const auto &[figure, key] : drillFigures) {
        if (const qint64 value = object.value(QLatin1String(key)).toInteger(-1); value >= 0)
            record.*figure = value;
    }
    return record;
}

} // namespace

QString whoIsHere()
{
    // Not $USER, which anybody can set.
    passwd entry{};
    passwd *found = nullptr;
    std::array<char, 16384> room{};
    getpwuid_r(getuid(), &entry, room.data(), room.size(), &found);
    return QStringLiteral("%1@%2").arg(found == nullptr ? QString::number(getuid())
                                                        : QString::fromLocal8Bit(found->pw_name),
                                       QSysInfo::machineHostName());
}

JournalEntry askedHere(const QDateTime &began, const QString &what, const QString &outcome)
{
    return {JournalEntry::Kind::Asked, began, QDateTime::currentDateTimeUtc(), {}, what, outcome, whoIsHere()};
}

// Keys are written in alphabetical order, and host_history.sh drops a line that does not begin with "from".
QJsonObject toJson(const JournalEntry &entry)
{
    QJsonObject object;
    for (const auto &[kind, name] : eventKindNames) {
        if (kind == entry.kind)
            object.insert(QStringLiteral("kind"), QLatin1String(name));
    }
    object.insert(QStringLiteral("from"), entry.from.toUTC().toString(Qt::ISODateWithMs));
    if (entry.to.isValid())
        object.insert(QStringLiteral("to"), entry.to.toUTC().toString(Qt::ISODateWithMs));
    for (const auto &[key, value] : {std::pair(QStringLiteral("host"), entry.host),
                                     {QStringLiteral("what"), entry.what},
                                     {QStringLiteral("outcome"), entry.outcome},
                                     {QStringLiteral("who"), entry.who}}) {
        if (!value.isEmpty())
            object.insert(key, value);
    }
    if (entry.isRestore)
        object.insert(QStringLiteral("restore"), true);
    if (entry.drill)
        object.insert(QStringLiteral("measured"), drillRecordJson(*entry.drill));
    return object;
}

std::optional<JournalEntry> journalEntry(const QJsonObject &object)
{
    JournalEntry entry;
    const QString name = object.value(QLatin1String("kind")).toString();
    bool known = false;
    for (const auto &[kind, word] : eventKindNames) {
        if (name == QLatin1String(word)) {
            entry.kind = kind;
            known = true;
        }
    }
    entry.from = timeOf(object.value(QLatin1String("from")));
    entry.to = timeOf(object.value(QLatin1String("to")));
    entry.host = object.value(QLatin1String("host")).toString();
    entry.what = object.value(QLatin1String("what")).toString();
    entry.outcome = object.value(QLatin1String("outcome")).toString();
    entry.who = object.value(QLatin1String("who")).toString();
    entry.isRestore = object.value(QLatin1String("restore")).toBool();
    if (const QJsonValue drill = object.value(QLatin1String("measured")); drill.isObject())
        entry.drill = drillRecordOf(drill.toObject());
    return known && entry.from.isValid() ? std::optional(entry) : std::nullopt;
}

ClusterJournal ClusterJournal::of(const QString &projectId)
{
    return ClusterJournal(QStringLiteral("%1/howdah/clusters/%2.jsonl")
                              .arg(QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation), projectId));
}

Result<> ClusterJournal::append(const JournalEntry &entry) const
{
    QDir().mkpath(QFileInfo(file_).path());
    QFile file(file_);
    // One write of a whole line: window and command line may add at the same time.
    const QByteArray line =
        (endsWithinLine(file_) ? "\n" : "") + QJsonDocument(toJson(entry)).toJson(QJsonDocument::Compact) + '\n';
    if (!file.open(QIODevice::Append | QIODevice::Unbuffered) || file.write(line) != line.size())
        return fail(ErrorKind::Io,
                    ClusterText::tr("could not write event history file %1: %2").arg(file_, file.errorString()));
    file.setPermissions(QFileDevice::ReadOwner | QFileDevice::WriteOwner);
    return {};
}

std::vector<JournalEntry> ClusterJournal::read(const QDateTime &since, QStringList *lacks) const
{
    const auto lack = [lacks](const QString &why) {
        if (lacks != nullptr && !lacks->contains(why))
            lacks->append(why);
    };
    QFile file(file_);
    if (!file.exists())
        return {};
    if (!file.open(QIODevice::ReadOnly)) {
        lack(ClusterText::tr("Could not read event history file %1: %2").arg(file_, file.errorString()));
        return {};
    }
    if (file.size() > readAtMost) {
        lack(ClusterText::tr("Only the most recent part of event history file %1 was read").arg(file_));
        file.seek(file.size() - readAtMost);
        file.readLine(); // the rest of a line that was cut
    }
    std::vector<JournalEntry> found;
    while (!file.atEnd()) {
        const std::optional<JournalEntry> entry = journalEntry(QJsonDocument::fromJson(file.readLine()).object());
        if (!entry)
            lack(ClusterText::tr("Event history file %1 contains corrupt lines").arg(file_));
        else if (entry->kind == JournalEntry::Kind::Acknowledged
                 || (entry->to.isValid() ? entry->to : entry->from) >= since)
            found.push_back(*entry);
    }
    return found;
}

} // namespace howdah
