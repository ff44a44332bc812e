#pragma once

#include "core/history/history_file.h"

#include <QFile>

#include <cmath>

namespace howdah::test {

/// Half an hour in the files of this computer: the first member leads, a batch ran ten minutes ago, and before that nobody watched for a while.
[[nodiscard]] inline bool keepSampleHistory(const Project &project)
{
    const qint64 now = QDateTime::currentSecsSinceEpoch();
    int place = 0;
    for (const Host *host : project.withRole(Role::Postgres)) {
        std::vector<Reading> readings;
        for (int ago = 1800; ago >= 0; ago -= 15) {
            const double batch = std::exp(-std::pow((ago - 600) / 110.0, 2));
            const double load = (1 + 0.08 * std::sin(ago / 23.0 + place) + 0.1 * std::sin(ago / 170.0)) / (1 + place);
            Reading reading{now - ago, 15, {900 * load * (1 + batch), std::round(80 * load)}};
            reading[Figure::Disk] = 44 + 2 * place - ago / 600.0;
            reading[Figure::Cpu] = 35 * load * (1 + batch);
            reading[Figure::Memory] = 31 + 4 * batch - place;
            reading[Figure::DiskBusy] = 9 * load + 55 * batch;
            if (place == 0) {
                reading[Figure::Wal] = 2e6 * load + 1.2e7 * batch;
                reading[Figure::Checkpoints] = ago % 300 == 60 ? 1 : 0;
            } else {
                reading[Figure::Lag] = 9e4 * load + 3e6 * batch * place;
            }
            if (ago < 1200 || ago > 1400)
                readings.push_back(reading);
        }
        const HistoryFile file = HistoryFile::of(project.id, host->name);
        QFile::remove(file.path());
        QFile::remove(file.hostPath());
        if (!file.add(readings))
            return false;
        ++place;
    }
    return true;
}

} // namespace howdah::test
