#include "core/cluster/status/restore_points.h"

#include "core/base/line_splitter.h"

#include <QUrl>

#include <algorithm>

namespace howdah {

std::vector<RestorePoint> restorePointsIn(const QJsonObject &annotations)
{
    constexpr QLatin1String prefix("howdah-point-");
    std::vector<RestorePoint> points;
    for (auto each = annotations.begin(); each != annotations.end(); ++each) {
        const qint64 time = each.key().startsWith(prefix) ? each.key().mid(prefix.size()).toLongLong() : 0;
        if (time > 0 && time < qint64{1} << 46)
            points.push_back({printable(QUrl::fromPercentEncoding(each->toString().toUtf8()).left(63)),
                              QDateTime::fromMSecsSinceEpoch(time, Qt::UTC)});
    }
    return points;
}

std::vector<RestorePoint> restorePointsOf(const ClusterStatus &status)
{
    std::vector<RestorePoint> points;
    for (const BackupStatus &backup : status.backups)
        points.insert(points.end(), backup.points.begin(), backup.points.end());
    std::ranges::stable_sort(points, std::greater(), &RestorePoint::time);
    std::vector<RestorePoint> newest;
    for (const RestorePoint &point : points) {
        if (std::ranges::count(newest, point.name, &RestorePoint::name) == 0)
            newest.push_back(point);
    }
    return newest;
}

QJsonArray restorePointsJson(const ClusterStatus &status)
{
    QJsonArray points;
    for (const int number : {1, 2}) {
        for (const RestorePoint &point : restorePointsOf(status.withOnlyRepository(number)))
            points.append(QJsonObject{{QStringLiteral("name"), point.name},
                                      {QStringLiteral("time"), point.time.toString(Qt::ISODateWithMs)},
                                      {QStringLiteral("repository"), number}});
    }
    return points;
}

} // namespace howdah
