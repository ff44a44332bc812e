#pragma once

#include "core/workflow/cluster_session.h"

#include <QJsonObject>

namespace howdah {

/// A data directory that a restore, a reinitialization, a give-back, an upgrade or a rollback has left next to a member's own.
struct KeptCopy {
    enum class Kind { Restored, BeforeRestore, BeforeReinitialization, BeforeGiveBack, BeforeUpgrade, BeforeRollback };
    enum class State {
        Closed,
        Open,      ///< by KeptCopyWorkflow
        InUse,     ///< by a restore, or by a server that was started by hand
        Incomplete ///< its restore or its removal was interrupted
    };

    QString host{};
    QString data{};   ///< the member's data directory
    QString suffix{}; ///< ".before-restore-20261123-101500"
    Kind kind = Kind::Restored;
    State state = State::Closed;
    QDateTime created{}; ///< UTC; invalid = not known
    qint64 bytes = 0;    ///< with its tablespaces and WAL, including blocks that it shares with other files
    std::optional<qint64> exclusiveBytes{}; ///< without those blocks: what its removal frees

    [[nodiscard]] QString path() const { return data + suffix; }
    [[nodiscard]] QString location() const { return host + QLatin1Char(':') + path(); }
    /// The systemd unit of the server that opens it, and the name of its socket directory in /run.
    [[nodiscard]] QString unit() const;
    [[nodiscard]] QString kindText() const;
    [[nodiscard]] QString stateText() const;
    /// "4.1 GiB", or with reflinks "4.1 GiB (210 MiB not shared)".
    [[nodiscard]] QString sizeText() const;
};

struct KeptCopies {
    std::vector<KeptCopy> copies;  ///< by host in the project's order, then by path
    QMap<QString, Error> failures; ///< the members that could not be read
    ClusterFacts facts;

    /// `name`: "HOST:PATH"; the path may be only the directory's name, and the host is optional if that is unambiguous. Error: Usage.
    [[nodiscard]] Result<KeptCopy> find(const QString &name) const;
};

/// What the path alone shows. Absent unless it is a name that Howdah gives to a copy.
[[nodiscard]] std::optional<KeptCopy> keptCopyAt(const QString &host, const QString &path);

/// Reads the members. Changes nothing. Error: no host answered, or Cancelled.
[[nodiscard]] Result<KeptCopies> listKeptCopies(ClusterSession &session, const std::stop_token &stop);

/// To be run on the copy's host while it is open.
[[nodiscard]] QString psqlCommandFor(const Project &project, const KeptCopy &copy);

[[nodiscard]] QJsonObject toJson(const Project &project, const KeptCopies &list);

} // namespace howdah
