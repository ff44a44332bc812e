#pragma once

#include "core/facts/facts.h"

namespace howdah {

/// Why `pgbackrest info` could not read the stanza on this host; empty if it could, or if it was not run.
[[nodiscard]] inline QString repositoryFaultOn(const HostFacts &facts, const QString &stanza, int repository = 1)
{
    const std::optional<QJsonArray> &info = facts.backupInfoOf(repository);
    if (!info)
        return facts.backupFaultOf(repository);
    for (const QJsonValue entry : *info) {
        // 0 = ok, 2 = no backup yet. The repository's own status has the detailed message.
        const QJsonValue status = entry[QLatin1String("status")];
        const int code = status[QLatin1String("code")].toInt();
        if (entry[QLatin1String("name")].toString() != stanza || code == 0 || code == 2)
            continue;
        const QJsonValue detail = entry[QLatin1String("repo")][0][QLatin1String("status")];
        const QString message = (detail.isObject() ? detail : status)[QLatin1String("message")].toString();
        if (message.contains(u"Salted__")) // pgBackRest quotes the encrypted file
            return QStringLiteral("the repository is encrypted, and no passphrase is configured for it");
        return message.isEmpty() ? QStringLiteral("code %1").arg(code) : message.section(QLatin1Char('\n'), 0, 0);
    }
    return {};
}

} // namespace howdah
