#include "core/project/parameter_table.h"

#include <QFile>

#include <algorithm>

// Q_INIT_RESOURCE must stand outside of a namespace; a static library's resources are not registered without it.
static void initParameters()
{
    Q_INIT_RESOURCE(parameters);
}

namespace howdah {

namespace {

ParameterRow rowOf(const QString &line)
{
    const auto field = [&](int at) { return line.section(QLatin1Char(' '), at, at); };
    const QString versions = field(1);
    const QString range = line.section(QLatin1Char(' '), 4);
    ParameterRow row{field(0), versions.section(QLatin1Char('-'), 0, 0).toInt(),
                     versions.section(QLatin1Char('-'), 1).toInt(), ParameterForm{field(2)}};
    if (const QString unit = field(3); unit != QLatin1String("-"))
        row.form.unit = unit;
    if (row.form.type == QLatin1String("enum"))
        row.form.words = range.split(QLatin1Char(','));
    row.least = range.section(QStringLiteral(".."), 0, 0).toDouble();
    row.most = range.section(QStringLiteral(".."), 1).toDouble();
    return row;
}

} // namespace

const std::vector<ParameterRow> &parameterRows()
{
    static const std::vector<ParameterRow> rows = [] {
        std::vector<ParameterRow> all;
        initParameters();
        QFile file(QStringLiteral(":/parameters/parameters.txt"));
        if (!file.open(QIODevice::ReadOnly))
            qFatal("the PostgreSQL parameter table is missing from this build");
        for (const QString &line : QString::fromLatin1(file.readAll()).split(QLatin1Char('\n'), Qt::SkipEmptyParts)) {
            if (!line.startsWith(QLatin1Char('#')))
                all.push_back(rowOf(line));
        }
        return all;
    }();
    return rows;
}

int newestKnownPostgres()
{
    const std::vector<ParameterRow> &rows = parameterRows();
    return std::max_element(rows.begin(), rows.end(), [](const auto &a, const auto &b) { return a.last < b.last; })
        ->last;
}

} // namespace howdah
