#pragma once

#include "core/base/result.h"
#include "core/import/value_reader.h"
#include "core/project/project.h"

namespace howdah::importing {

/// Imports the Patroni tags of one member. Fails for a tag that asks for an unsupported topology.
[[nodiscard]] Result<> takeMemberTags(const ValueReader &tags, Host &host, QStringList &notes);

} // namespace howdah::importing
