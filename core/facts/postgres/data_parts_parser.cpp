#include "core/facts/postgres/data_parts_parser.h"

#include "core/base/line_splitter.h"
#include "core/facts/sections.h"

#include <algorithm>

namespace howdah {

void parseDataParts(const QByteArray &body, HostFacts &facts)
{
    constexpr qsizetype width = 5;
    constexpr qint64 largest = qint64{1} << 52; // sums of sizes must not overflow
    const QByteArrayList fields = body.split('\0');
    for (qsizetype i = 0; i + width < fields.size(); i += width) {
        bool isNumber = false;
        const qint64 number = fields[i + 2].toLongLong(&isNumber);
        const qint64 size = isNumber && number >= 0 && number <= largest ? number : -1;
        if (fields[i] == "copy")
            facts.partialCopies.insert(text(fields[i + 1]), std::max<qint64>(size, 0));
        else if (fields[i] == "large")
            facts.largestPaths.insert(printable(text(fields[i + 1])), std::max<qint64>(size, 0));
        else
            facts.dataParts.push_back(
                {text(fields[i]), text(fields[i + 1]), size, fields[i + 3] == "1", text(fields[i + 4])});
    }
}

QMap<QString, qint64> parseDirectorySizes(const QByteArray &body)
{
    QMap<QString, qint64> sizes;
    for (const QByteArray &line : body.split('\n')) {
        if (const qsizetype tab = line.indexOf('\t'); tab > 0)
            sizes.insert(text(line.mid(tab + 1)), std::clamp<qint64>(line.left(tab).toLongLong(), 0, qint64{1} << 52));
    }
    return sizes;
}

} // namespace howdah
