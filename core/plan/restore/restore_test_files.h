#pragma once

#include "core/project/layout/restore_test_names.h"
#include "core/resource/files.h"

namespace howdah {

struct RestoreTestOrder {
    const char *instance = RestoreTestNames::manual;
    QString host;
    QString dataDirectory; ///< of the member; the test restores next to it
    int repository = 0;    ///< 0 = each one
};

/// The program of one instance, and the two template units. The program contains its order, so that `verify` never changes what the timer runs.
[[nodiscard]] std::vector<ManagedFile> restoreTestFiles(const Project &project, const RestoreTestOrder &order);

/// Adds the files and units that the recipe compares.
void askForRestoreTests(const Project &project, FactRequest &request);
/// Adds the results, and the units that may be running a test.
void askForRestoreTestResults(const Project &project, FactRequest &request);

} // namespace howdah
