#pragma once

#include "core/facts/facts.h"

#include <QDateTime>

namespace howdah {

/// The last time that a host was taken out of service, or returned.
struct ServiceEntry {
    int serial = 0; ///< counts those events, so that a copy which has missed one loses
    bool isOut = false;
    QString who{};
    QDateTime since{};   ///< UTC
    QJsonObject facts{}; ///< see rememberedFacts()
    bool operator==(const ServiceEntry &) const = default;
};

/// By host. Every host has a copy, so that a host which is powered off is still known to be out of service. It is untrusted input.
using OutOfServiceRecord = QMap<QString, ServiceEntry>;

[[nodiscard]] QString outOfServiceFile(const QString &cluster);
/// Exists only on the host itself, and keeps its services from starting.
[[nodiscard]] QString outOfServiceMarker(const QString &cluster);

[[nodiscard]] OutOfServiceRecord outOfServiceCopyOn(const QString &cluster, const HostFacts &host);
/// The latest entries of all copies. A host that has the marker is out of service, whatever they say.
[[nodiscard]] OutOfServiceRecord outOfServiceRecordIn(const QString &cluster, const ClusterFacts &facts);
[[nodiscard]] OutOfServiceRecord parseOutOfServiceRecord(const QByteArray &text);
[[nodiscard]] QByteArray formatOutOfServiceRecord(const OutOfServiceRecord &record);

/// What the configuration of the other hosts depends on: the system, size and addresses of this one. It has no secret.
[[nodiscard]] QJsonObject rememberedFacts(const HostFacts &facts);
[[nodiscard]] HostFacts recalledFacts(const QString &host, const QJsonObject &remembered);

} // namespace howdah
