#pragma once

#include "core/facts/facts.h"

#include <QJsonArray>
#include <QJsonObject>

namespace howdah::test {

/// Makes every running Patroni list these members. The first is the leader; "pg2:sync_standby" sets a role, and "pg2:replica:stopped" a state.
inline void listMembers(ClusterFacts &facts, const QStringList &members, QJsonObject list = {})
{
    QJsonArray entries;
    for (const QString &member : members) {
        const QStringList words = member.split(':');
        entries << QJsonObject{{"name", words[0]},
                               {"role", words.value(1, entries.isEmpty() ? "leader" : "replica")},
                               {"state", words.value(2, entries.isEmpty() ? "running" : "streaming")},
                               {"timeline", 1}};
    }
    list.insert("members", entries);
    for (HostFacts &host : facts) {
        if (host.patroni)
            host.patroniCluster = list;
    }
}

} // namespace howdah::test
