#pragma once

#include "core/run/survey/survey.h"

namespace howdah {

/// What is to be lost is told before anybody agrees to it: looks inside the disks with data that the project permits to wipe, and adds to
/// the facts what they hold. For plans that people read; several seconds a disk.
void lookIntoDisksToWipe(const Project &project, Survey &found, const std::stop_token &stop);

} // namespace howdah
