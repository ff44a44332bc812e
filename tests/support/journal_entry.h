#pragma once

#include <QJsonDocument>
#include <QJsonObject>

namespace howdah::test {

/// A line as journalctl prints it, whose cursor is "at" and its second.
[[nodiscard]] inline QByteArray logged(qint64 second, const QString &message, const QString &program = "patroni")
{
    const QJsonObject entry{{"__CURSOR", QStringLiteral("at%1").arg(second)},
                            {"__REALTIME_TIMESTAMP", QString::number(second * 1'000'000)},
                            {"SYSLOG_IDENTIFIER", program},
                            {"_PID", "812"},
                            {"MESSAGE", message}};
    return QJsonDocument(entry).toJson(QJsonDocument::Compact) + '\n';
}

} // namespace howdah::test
