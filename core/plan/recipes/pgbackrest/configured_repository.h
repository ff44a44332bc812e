#pragma once

#include "core/facts/facts.h"
#include "core/project/project.h"

namespace howdah {

/// The repository that a host's pgbackrest.conf names: what `pgbackrest info` tells is of that one, whatever the project wants by now.
struct ConfiguredRepository {
    RepositoryType type = RepositoryType::None; ///< None: the file is not there, or of no such stanza
    QString path;
    QString bucket;
    QString endpoint;
    QString passphrase; ///< "" = not encrypted

    [[nodiscard]] bool isPlaceOf(const BackupSettings &backup) const;
};

[[nodiscard]] ConfiguredRepository configuredRepository(const FileFact &file, const QString &stanza);

/// What pgBackRest told of the project's stanza; empty when it knows none, or looked into another repository than the project's.
[[nodiscard]] QJsonObject stanzaOf(const Project &project, const HostFacts &facts);

} // namespace howdah
