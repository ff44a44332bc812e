#pragma once

#include "core/plan/context.h"
#include "core/resource/files.h"

namespace howdah {

/// The CA's certificate, and the host's own with its key as `service` (postgres, etcd) reads them: the key is for its user alone.
[[nodiscard]] std::vector<ManagedFile> tlsFiles(const PlanContext &context, const Host &host, const QString &service);

/// The host's own certificate alone.
[[nodiscard]] ManagedFile tlsCertificate(const PlanContext &context, const Host &host, const QString &service);

/// What etcd is to refuse; nothing for secrets that have no list yet.
[[nodiscard]] std::vector<ManagedFile> tlsRevoked(const PlanContext &context);

/// The list for an etcd member that has none yet: the one in effect on the other members, which may still present certificates that
/// tlsRevoked() lists.
[[nodiscard]] std::vector<ManagedFile> tlsFirstRevoked(const PlanContext &context);

/// The CA's certificate, for whoever only verifies others.
[[nodiscard]] ManagedFile tlsAuthority(const PlanContext &context);

} // namespace howdah
