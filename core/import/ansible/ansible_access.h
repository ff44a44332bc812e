#pragma once

#include "core/import/import_faults.h"
#include "core/import/value_reader.h"
#include "core/project/project.h"

namespace howdah::importing {

/// How Ansible reaches a host, and what its members use among themselves: address, user, port, key, jump host. `name` is the host's own in the
/// inventory. `notes` gets what has no counterpart, `faults` what makes another host of it.
void takeAccess(const VariableView &view, const QString &name, Host &host, ImportFaults &faults, QStringList &notes);

/// An address of a private network; the ranges of documentation are none.
[[nodiscard]] bool isPrivateAddress(const QString &address);

/// What every host has in common stands once, for the whole project.
void shareAccess(Project &project);

} // namespace howdah::importing
