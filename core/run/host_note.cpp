#include "core/run/host_note.h"

#include "core/run/run_text.h"

#include <QRegularExpression>

namespace howdah {

QString shownNote(const QString &note)
{
    static const QRegularExpression lost(QStringLiteral(R"(^connection lost, reconnecting \((\d+)\)$)"));
    static const QRegularExpression restarted(QStringLiteral("^restarted, system state: (.*)$"));
    if (const QRegularExpressionMatch match = lost.match(note); match.hasMatch())
        return RunText::tr("connection lost, reconnecting (%1)").arg(match.captured(1));
    if (const QRegularExpressionMatch match = restarted.match(note); match.hasMatch())
        return RunText::tr("restarted, system state: %1").arg(match.captured(1));
    if (note == QLatin1String("connected again"))
        return RunText::tr("connected again");
    if (note == QLatin1String("restarting"))
        return RunText::tr("restarting");
    return note;
}

} // namespace howdah
