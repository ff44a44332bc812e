#include "core/history/history_file.h"

#include "core/history/history_text.h"

#include <QDir>
#include <QFile>
#include <QStandardPaths>
#include <QUrl>
#include <QtEndian>

#include <algorithm>

namespace howdah {

namespace {

constexpr std::array<qint64, 4> ringSteps{15, 120, 1800, 21600}; // seconds
constexpr qint64 ringPlaces = 1536;

// A place, little-endian: until (32 bits), seconds (16), a float for each figure (negative = absent), CRC-16 of all that.
constexpr qint64 secondsAt = 4;
constexpr qint64 valuesAt = 6;
constexpr qint64 checksumAt = valuesAt + sizeof(float) * allFigures.size();
constexpr qint64 placeBytes = checksumAt + 2;
static_assert(ringSteps.size() * ringPlaces * placeBytes == HistoryFile::mostBytes,
              "a different file format requires a different file name");

QByteArray packed(const Reading &reading)
{
    QByteArray place(placeBytes, 0);
    qToLittleEndian(static_cast<quint32>(reading.until), place.data());
    qToLittleEndian(static_cast<quint16>(reading.seconds), place.data() + secondsAt);
    for (std::size_t i = 0; i < reading.values.size(); ++i)
        qToLittleEndian(static_cast<float>(reading.values[i].value_or(-1)),
                        place.data() + valuesAt + i * sizeof(float));
    qToLittleEndian(qChecksum(place.first(checksumAt)), place.data() + checksumAt);
    return place;
}

/// Nothing for a place that is empty, damaged, or older than `since`.
std::optional<Reading> unpacked(QByteArrayView place, qint64 since)
{
    if (place.size() != placeBytes)
        return std::nullopt;
    const qint64 until = qFromLittleEndian<quint32>(place.data());
    const qint64 seconds = qFromLittleEndian<quint16>(place.data() + secondsAt);
    if (until < since || seconds == 0
        || qChecksum(place.first(checksumAt)) != qFromLittleEndian<quint16>(place.data() + checksumAt))
        return std::nullopt;
    Reading reading{until, seconds};
    for (std::size_t i = 0; i < reading.values.size(); ++i) {
        constexpr float beyondAny = 1e18F; // and within 64 bits
        const auto value = qFromLittleEndian<float>(place.data() + valuesAt + i * sizeof(float));
        if (value >= 0 && value < beyondAny)
            reading.values[i] = static_cast<double>(value);
    }
    return reading;
}

qint64 placeOf(std::size_t ring, qint64 when)
{
    return (static_cast<qint64>(ring) * ringPlaces + when / ringSteps[ring] % ringPlaces) * placeBytes;
}

bool addToRing(QFile &file, std::size_t ring, const Reading &reading)
{
    const qint64 place = placeOf(ring, reading.until);
    if (!file.seek(place))
        return false;
    const std::optional<Reading> there = unpacked(file.read(placeBytes), 0);
    const bool isBegun = there && there->until / ringSteps[ring] == reading.until / ringSteps[ring];
    if (isBegun && reading.until - reading.seconds < there->until)
        return true;
    return file.seek(place) && file.write(packed(isBegun ? merged(*there, reading) : reading)) == placeBytes;
}

} // namespace

HistoryFile HistoryFile::of(const QString &projectId, const QString &member)
{
    const QByteArray name = QUrl::toPercentEncoding(projectId + QLatin1Char('.') + member);
    return HistoryFile(
        QStringLiteral("%1/howdah/clusters/%2.figures")
            .arg(QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation), QString::fromLatin1(name)));
}

Result<> HistoryFile::add(const std::vector<Reading> &readings) const
{
    QDir().mkpath(QFileInfo(path_).path());
    QFile file(path_);
    bool isKept = file.open(QIODevice::ReadWrite | QIODevice::Unbuffered, QFile::ReadOwner | QFile::WriteOwner);
    for (const Reading &reading : readings) {
        for (std::size_t ring = 0; isKept && ring < ringSteps.size(); ++ring)
            isKept = addToRing(file, ring, reading);
    }
    if (!isKept)
        return fail(ErrorKind::Io,
                    HistoryText::tr("Could not write history file %1: %2").arg(path_, file.errorString()),
                    HistoryText::tr("check the free space and permissions of its directory"));
    return {};
}

Result<std::vector<Reading>> HistoryFile::read(qint64 since, qint64 step) const
{
    std::vector<Reading> readings;
    QFile file(path_);
    if (!file.exists())
        return readings;
    std::size_t ring = 0;
    while (ring + 1 < ringSteps.size() && ringSteps[ring + 1] <= step)
        ++ring;
    const bool isOpen = file.open(QIODevice::ReadOnly) && file.seek(placeOf(ring, 0));
    const QByteArray places = isOpen ? file.read(ringPlaces * placeBytes) : QByteArray();
    if (file.error() != QFile::NoError)
        return fail(ErrorKind::Io, HistoryText::tr("Could not read history file %1: %2").arg(path_, file.errorString()),
                    HistoryText::tr("check the file’s permissions, or delete it to start a new history"));
    for (qint64 at = 0; at + placeBytes <= places.size(); at += placeBytes) {
        if (const std::optional<Reading> reading = unpacked({places.data() + at, placeBytes}, since))
            readings.push_back(*reading);
    }
    std::sort(readings.begin(), readings.end(), [](const Reading &a, const Reading &b) { return a.until < b.until; });
    return thinned(readings, step);
}

} // namespace howdah
