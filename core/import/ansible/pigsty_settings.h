#pragma once

#include "core/import/project_values.h"

namespace howdah::importing {

/// The variables of a cluster of pigsty: everything but its name and its hosts.
void takePigsty(const VariableView &view, Gathered &gathered);

/// Its HBA rules, in the order in which pigsty writes them.
void takePigstyClients(const ValueReader &variables, Gathered &gathered);

} // namespace howdah::importing
