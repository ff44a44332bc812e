#pragma once

#include "core/facts/facts.h"

namespace howdah {

/// A parameter that all members shall have, and that one server does not go by.
struct UnmetSetting {
    enum class Why {
        Refused,      ///< it did not reach the server as it is written
        Overridden,   ///< by ALTER SYSTEM on the member
        Alone,        ///< ALTER SYSTEM has set it, and the cluster says nothing of it
        AwaitsRestart ///< it takes effect with the next start
    };
    QString member;
    QString name;
    QString wanted;
    QString inForce; ///< "128MB"; "" = the server has no such parameter
    Why why = Why::Refused;
    QString file{}; ///< that overrides it
    QString next{}; ///< what the next start would make of it, where that is neither
};

/// PostgreSQL's parameters in Patroni's dynamic configuration (GET /config).
[[nodiscard]] QMap<QString, QString> parametersIn(const QJsonObject &config);

/// What the member's own server says of them. Of a server that was not seen nothing is known, and nothing is said: see `settings`.
[[nodiscard]] std::vector<UnmetSetting> unmetSettings(const QMap<QString, QString> &wanted, const HostFacts &member);

/// What ALTER SYSTEM has set on single members, beside what all shall have: it leaves with the leadership. What every member has alike is
/// told only if nobody can write with it.
[[nodiscard]] std::vector<UnmetSetting> ownSettings(const QMap<QString, QString> &wanted, const ClusterFacts &facts);

/// Does every write fail or hang with that value?
[[nodiscard]] bool stopsWrites(const UnmetSetting &setting);

/// Whether the servers go by the cluster's settings, as far as they were seen.
struct SettingsSeen {
    std::vector<UnmetSetting> unmet;
    QStringList silent; ///< members whose server did not tell
    /// A later look may find less: what waits for a restart goes on waiting.
    [[nodiscard]] bool mayStillArrive() const;
};

/// By the configuration that the leader tells, as others may not have read it yet. Members are the hosts whose Patroni answers.
[[nodiscard]] SettingsSeen settingsSeen(const ClusterFacts &facts);

} // namespace howdah
