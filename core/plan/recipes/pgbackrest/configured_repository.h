#pragma once

#include "core/facts/facts.h"
#include "core/project/repositories.h"

namespace howdah {

/// The repository that a host's pgbackrest.conf names: what `pgbackrest info` tells is of that one, whatever the project wants by now.
struct ConfiguredRepository : RepositorySettings {
    QString passphrase; ///< "" = not encrypted

    [[nodiscard]] bool isPlaceOf(const RepositorySettings &repository) const
    {
        return isSameLocation(*this, repository);
    }
};

/// Only its type, location and retention (0 = unknown). The type is None if the file is missing, or has no such stanza or repository.
[[nodiscard]] ConfiguredRepository configuredRepository(const FileFact &file, const QString &stanza, int number = 1);

/// What pgBackRest told of the project's stanza; empty when it knows none, or looked into another repository than the project's.
[[nodiscard]] QJsonObject stanzaOf(const Project &project, const HostFacts &facts, int number = 1);

} // namespace howdah
