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

// A file has six figures. Those from Figure::Cpu on are in a second file of the same format, which earlier releases do not read.
constexpr std::size_t fileFigures = 6;
static_assert(allFigures.size() <= 2 * fileFigures);

// A place, little-endian: until (32 bits), seconds (16), a float for each figure (negative = absent), CRC-16 of all that.
constexpr qint64 secondsAt = 4;
constexpr qint64 valuesAt = 6;
constexpr qint64 checksumAt = valuesAt + sizeof(float) * fileFigures;
constexpr qint64 placeBytes = checksumAt + 2;
static_assert(ringSteps.size() * ringPlaces * placeBytes == HistoryFile::mostBytes,
              "a different file format requires a different file name");

/// `first`: the index of the file's first figure.
QByteArray packed(const Reading &reading, std::size_t first)
{
    QByteArray place(placeBytes, 0);
    qToLittleEndian(static_cast<quint32>(reading.until), place.data());
    qToLittleEndian(static_cast<quint16>(reading.seconds), place.data() + secondsAt);
    for (std::size_t i = 0; i < fileFigures; ++i)
        qToLittleEndian(static_cast<float>(first + i < allFigures.size() ? reading.values[first + i].value_or(-1) : -1),
                        place.data() + valuesAt + i * sizeof(float));
    qToLittleEndian(qChecksum(place.first(checksumAt)), place.data() + checksumAt);
    return place;
}

/// Nothing for a place that is empty, damaged, or older than `since`.
std::optional<Reading> unpacked(QByteArrayView place, qint64 since, std::size_t first)
{
    if (place.size() != placeBytes)
        return std::nullopt;
    const qint64 until = qFromLittleEndian<quint32>(place.data());
    const qint64 seconds = qFromLittleEndian<quint16>(place.data() + secondsAt);
    if (until < since || seconds == 0
        || qChecksum(place.first(checksumAt)) != qFromLittleEndian<quint16>(place.data() + checksumAt))
        return std::nullopt;
    Reading reading{until, seconds};
    for (std::size_t i = 0; i < fileFigures && first + i < allFigures.size(); ++i) {
        constexpr float beyondAny = 1e18F; // and within 64 bits
        const auto value = qFromLittleEndian<float>(place.data() + valuesAt + i * sizeof(float));
        if (value >= 0 && value < beyondAny)
            reading.values[first + i] = static_cast<double>(value);
    }
    return reading;
}

qint64 placeOf(std::size_t ring, qint64 when)
{
    return (static_cast<qint64>(ring) * ringPlaces + when / ringSteps[ring] % ringPlaces) * placeBytes;
}

bool addToRing(QFile &file, std::size_t ring, const Reading &reading, std::size_t first)
{
    const qint64 place = placeOf(ring, reading.until);
    if (!file.seek(place))
        return false;
    const std::optional<Reading> there = unpacked(file.read(placeBytes), 0, first);
    const bool isBegun = there && there->until / ringSteps[ring] == reading.until / ringSteps[ring];
    if (isBegun && reading.until - reading.seconds < there->until)
        return true;
    return file.seek(place) && file.write(packed(isBegun ? merged(*there, reading) : reading, first)) == placeBytes;
}

Result<> addToFile(const QString &path, const std::vector<Reading> &readings, std::size_t first)
{
    QDir().mkpath(QFileInfo(path).path());
    QFile file(path);
    bool isKept = file.open(QIODevice::ReadWrite | QIODevice::Unbuffered, QFile::ReadOwner | QFile::WriteOwner);
    for (const Reading &reading : readings) {
        for (std::size_t ring = 0; isKept && ring < ringSteps.size(); ++ring)
            isKept = addToRing(file, ring, reading, first);
    }
    if (!isKept)
        return fail(ErrorKind::Io, HistoryText::tr("Could not write history file %1: %2").arg(path, file.errorString()),
                    HistoryText::tr("check the free space and permissions of its directory"));
    return {};
}

Result<std::vector<Reading>> readFigures(const QString &path, qint64 since, qint64 step, std::size_t first)
{
    std::vector<Reading> readings;
    QFile file(path);
    if (!file.exists())
        return readings;
    std::size_t ring = 0;
    while (ring + 1 < ringSteps.size() && ringSteps[ring + 1] <= step)
        ++ring;
    const bool isOpen = file.open(QIODevice::ReadOnly) && file.seek(placeOf(ring, 0));
    const QByteArray places = isOpen ? file.read(ringPlaces * placeBytes) : QByteArray();
    if (file.error() != QFile::NoError)
        return fail(ErrorKind::Io, HistoryText::tr("Could not read history file %1: %2").arg(path, file.errorString()),
                    HistoryText::tr("check the file’s permissions, or delete it to start a new history"));
    for (qint64 at = 0; at + placeBytes <= places.size(); at += placeBytes) {
        if (const std::optional<Reading> reading = unpacked({places.data() + at, placeBytes}, since, first))
            readings.push_back(*reading);
    }
    std::sort(readings.begin(), readings.end(), [](const Reading &a, const Reading &b) { return a.until < b.until; });
    return thinned(readings, step);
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
    const Result<> added = addToFile(path_, readings, 0);
    return added ? addToFile(hostPath(), readings, fileFigures) : added;
}

Result<std::vector<Reading>> HistoryFile::read(qint64 since, qint64 step) const
{
    Result<std::vector<Reading>> readings = readFigures(path_, since, step, 0);
    if (!readings)
        return readings;
    const Result<std::vector<Reading>> ofHost = readFigures(hostPath(), since, step, fileFigures);
    if (!ofHost)
        return fail(ofHost.error());
    const auto stepOf = [step](const Reading &reading) { return reading.until / step; };
    for (const Reading &more : *ofHost) {
        const auto same = std::ranges::lower_bound(*readings, stepOf(more), {}, stepOf);
        if (same != readings->end() && stepOf(*same) == stepOf(more))
            std::copy(more.values.begin() + fileFigures, more.values.end(), same->values.begin() + fileFigures);
    }
    return readings;
}

} // namespace howdah
