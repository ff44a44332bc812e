#pragma once

#include "core/project/project.h"

namespace howdah {

/// Names in the project the databases that a server has, and the packages of their extensions, so that a deployment changes none of them.
void takeDatabases(const std::vector<Database> &found, Project &project);

} // namespace howdah
