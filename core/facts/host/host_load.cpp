#include "core/facts/host/host_load.h"

#include "core/facts/sections.h"

namespace howdah {

std::optional<HostLoad> parseHostLoad(const QByteArray &body, qint64 at)
{
    HostLoad load{at};
    QMap<QByteArray, double> memory;
    for (const QByteArray &line : lines(body)) {
        const QByteArrayList words = line.simplified().split(' ');
        const auto counter = [&](qsizetype column) { return static_cast<double>(words.value(column).toULongLong()); };
        if (words[0] == "cpu") {
            // Columns 9 and 10, the time in guests, are part of the first two.
            for (qsizetype column = 1; column <= 8; ++column)
                load.ticks += counter(column);
            load.idleTicks = counter(4) + counter(5);
        } else if (words[0].startsWith("Mem")) {
            memory.insert(words[0], counter(1));
        } else if (words.size() > 12 && !words[2].startsWith("loop") && !words[2].contains("ram")) {
            load.diskBusyMs.insert(text(words[2]), counter(12));
        }
    }
    if (memory.value("MemTotal:") > 0 && memory.contains("MemAvailable:"))
        load.memoryUsed = 100 - 100 * memory["MemAvailable:"] / memory["MemTotal:"];
    return load.ticks > 0 ? std::optional(load) : std::nullopt;
}

} // namespace howdah
