#pragma once

#include "core/project/project.h"
#include "core/remote/command.h"

#include <QDateTime>

namespace howdah {

/// The units of a host whose journals tell of the cluster, the most telling first: "patroni_prod.service", "etcd.service", …
[[nodiscard]] QStringList clusterUnits(const Project &project, const Host &host);

/// Prints the last lines of the units up to a moment (invalid = now), the newest first.
[[nodiscard]] Command journalUntil(const QStringList &units, int lines, const QDateTime &until);
/// Prints every line after the cursor ("" = all) as it comes. Ends by itself after ten minutes, with `followedLongEnough`: nothing stays
/// behind on a host that was cut off.
[[nodiscard]] Command followJournal(const QStringList &units, const QString &cursor);
inline constexpr int followedLongEnough = 124;

/// Makes a command that names haproxy.service use the cluster's own HAProxy instance on a host that has one. The host decides, so that
/// logs can be read without gathering facts.
[[nodiscard]] Command withOwnHaproxyUnit(const Command &command, const QString &cluster);

struct JournalLine {
    qint64 when = 0;  ///< milliseconds since the epoch; 0 = not known
    QString text;     ///< "patroni[812]: …", without the host's name
    QString cursor{}; ///< its place in the journal
    bool operator==(const JournalLine &) const = default;
};

/// A line of what these print; one of another form is all text. Pure.
[[nodiscard]] JournalLine parseJournalLine(const QString &line);

} // namespace howdah
