#pragma once

#include "core/base/secret.h"

#include <QMap>
#include <QStringList>

#include <optional>
#include <vector>

namespace howdah {

/// Something outside the data directory that a server needs. Replication does not copy it.
struct Requirement {
    QString kind;     ///< see check_requirements in check_requirements.sh
    QString name;     ///< "$libdir/postgis-3", "sv_SE.utf8", "/srv/log"
    QString setting;  ///< the parameter that refers to it, if any
    QString object{}; ///< otherwise the database, tablespace or slot that uses it: "database shop"
    QString found{};  ///< "" = missing on this host; otherwise "yes", a version or a checksum
    bool operator==(const Requirement &) const = default;
};

/// A collation whose library has another version than the one that its indexes were built with.
struct CollationMismatch {
    QString database;
    QString collation; ///< quoted for SQL; "" = the database's default
    QString recorded;
    QString actual;
};

/// What a running server needs from its host, and the part of its configuration that pg_settings does not show.
struct MemberFacts {
    std::vector<Requirement> requirements;
    bool complete = false;        ///< every database was read
    QStringList unloggedTables{}; ///< non-empty ones, and standalone sequences; primary only
    QStringList databases{};
    QStringList unloggedOnReplica{};         ///< all of them: a replica does not know which have rows
    QMap<QString, QString> customSettings{}; ///< name → hash of the value, which may be a secret
    Secret identFile{};                      ///< pg_ident.conf
    QStringList usedMaps{};                  ///< user name maps that pg_hba.conf refers to
    std::optional<Secret> baseSettings{};    ///< the settings as one file, for an adoption; absent in live polls
    bool isPrimary = false;
    /// It has many databases, and none was read: it is a replica, which can check the leader's list instead, or they were not requested.
    bool skipped = false;
    QString binDir{};
    QStringList publications{};                  ///< "DATABASE.NAME", in databases that have a logical slot
    std::vector<CollationMismatch> collations{}; ///< primary only
};

/// One result of comparing a member with the leader (member_comparison.h).
struct MemberDifference {
    enum class Kind { Missing, Version, Archive, Setting, IdentMap, Repository, Unknown, Collation };
    Kind kind = Kind::Unknown;
    QString subject;       ///< identifies it among the member's differences
    bool critical = false; ///< queries, logins or archiving fail when the leader changes
    QString what;          ///< one sentence that names the member
    QString hint;
};

} // namespace howdah
