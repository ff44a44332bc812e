#pragma once

#include "core/project/project.h"
#include "core/remote/transport.h"

namespace howdah {

/// A script for a member's host in which `ask` is psql on its server: read-only, five seconds a statement, in the database $PGDATABASE.
[[nodiscard]] Command serverScript(const Project &project, const QString &script, const QString &input);

/// What such a script prints. Errors: those of the transport; RemoteExit with PostgreSQL's own words as evidence.
[[nodiscard]] Result<QByteArray> askServer(Transport &transport, const QString &member, const Command &command,
                                           const std::stop_token &stop);

} // namespace howdah
