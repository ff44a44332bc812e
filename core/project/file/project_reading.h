#pragma once

#include "core/base/error.h"
#include "core/project/validation.h"

#include <vector>

namespace howdah {

/// A line of a project file that is not taken as it stands. Its key is as it usually is.
struct ReadFault {
    Finding finding;
    Error error; ///< the same as "FILE:LINE:COLUMN: …", for who cannot go on
};

/// What a project file says, as far as it was understood.
struct ProjectReading {
    Project project;
    std::vector<ReadFault> faults; ///< in the order of the file
};

[[nodiscard]] std::vector<Finding> findingsOf(const ProjectReading &reading);

/// Rules of faults. Of a key that is not known, nobody can tell what it was to change; a value that is not understood leaves its key open.
inline constexpr auto unknownKeyRule = "unknown-key";
inline constexpr auto wrongValueRule = "wrong-value";

} // namespace howdah
