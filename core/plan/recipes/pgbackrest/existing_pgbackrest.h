#pragma once

#include "core/plan/context.h"
#include "core/plan/plan_builder.h"

namespace howdah {

// pgBackRest configuration that a member has and Howdah did not write.

void askForExistingPgbackrest(FactRequest &request);

/// Refuses configuration that backs up another server, or that pgBackRest would read instead of or in addition to Howdah's.
void refuseExistingPgbackrest(const PlanContext &context, const Host &host, PlanBuilder &plan);

/// For the change that replaces a configuration with a stanza or a passphrase.
[[nodiscard]] std::vector<Note> replacedPgbackrestNotes(const PlanContext &context, const Host &host);

} // namespace howdah
