#include "core/cluster/tables/table_growth.h"

#include "core/base/whole_file.h"

#include <QDir>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSaveFile>
#include <QStandardPaths>
#include <QUrl>

#include <algorithm>

namespace howdah {

namespace {

QString tableSizesFile(const QString &projectId, const QString &identity)
{
    return QStringLiteral("%1/howdah/clusters/%2.sizes")
        .arg(QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation),
             QString::fromLatin1(QUrl::toPercentEncoding(projectId + u'.' + identity)));
}

/// At most two, oldest first: {"time": SECONDS, "sizes": [OID, BYTES, OID, BYTES, …]}.
QJsonArray storedTableSizes(const QString &path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return {};
    return QJsonDocument::fromJson(readWholeFile(file, 4 * smallFileLimit).value_or(QByteArray())).array();
}

QJsonObject tableSizesRecord(const TableHealth &health)
{
    QJsonArray sizes;
    for (auto it = health.sizes.begin(); it != health.sizes.end(); ++it)
        sizes << it.key() << it.value();
    return {{QStringLiteral("time"), health.read.toSecsSinceEpoch()}, {QStringLiteral("sizes"), sizes}};
}

void storeTableSizes(const QString &path, const QJsonArray &records)
{
    QDir().mkpath(QFileInfo(path).path());
    QSaveFile file(path);
    if (!file.open(QIODevice::WriteOnly))
        return;
    file.setPermissions(QFile::ReadOwner | QFile::WriteOwner);
    file.write(QJsonDocument(records).toJson(QJsonDocument::Compact));
    file.commit();
}

} // namespace

void addGrowth(TableHealth &health, const QString &projectId)
{
    constexpr qint64 week = qint64{7} * 24 * 3600;
    const QString path = tableSizesFile(projectId, health.identity);
    const qint64 now = health.read.toSecsSinceEpoch();
    const QJsonArray records = storedTableSizes(path);
    const auto isEarlier = [&](const QJsonValue &record) {
        return record[u"time"].toInteger() > 0 && record[u"time"].toInteger() <= now && record[u"sizes"].isArray();
    };
    if (records.isEmpty() || !isEarlier(records.first()) || !isEarlier(records.last())) {
        storeTableSizes(path, {tableSizesRecord(health)});
        return;
    }
    const bool advances = now - records.last()[u"time"].toInteger() >= week;
    const QJsonValue base = advances ? records.last() : records.first();
    if (advances)
        storeTableSizes(path, {base, tableSizesRecord(health)});

    health.growthSince = QDateTime::fromSecsSinceEpoch(base[u"time"].toInteger()).toUTC();
    QHash<qint64, qint64> before;
    const QJsonArray sizes = base[u"sizes"].toArray();
    for (qsizetype i = 0; i + 1 < sizes.size(); i += 2)
        before.insert(sizes.at(i).toInteger(), std::max<qint64>(sizes.at(i + 1).toInteger(), 0));
    for (TableStatistics &table : health.tables) {
        if (!table.isTemporary)
            table.growth = table.bytes - before.value(table.id);
    }
}

} // namespace howdah
