#include "core/facts/postgres/patroni_file.h"

#include <QRegularExpression>

namespace howdah {

QString dataDirectoryIn(const QByteArray &patroniFile)
{
    // One key of a known name: no reason to read the passwords beside it.
    static const QRegularExpression line(
        QStringLiteral(R"(^[ \t]+data_dir:[ \t]*(["']?)(/[^"'#\n]*?)\1[ \t]*(#.*)?\r?$)"),
        QRegularExpression::MultilineOption);
    QString path = line.match(QString::fromUtf8(patroniFile)).captured(2);
    while (path.size() > 1 && path.endsWith(QLatin1Char('/')))
        path.chop(1);
    return path;
}

} // namespace howdah
