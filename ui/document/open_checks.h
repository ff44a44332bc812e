#pragma once

#include "ui/document/workspace.h"

namespace howdah::ui {

struct OpenCheck {
    PreflightItem item;
    bool isOutdated = false; ///< the project or the hosts have changed since, so it may be fixed
    bool operator==(const OpenCheck &) const = default;
};

/// The problems or the warnings of the last host check and bucket test, without those that a later comparison or a successful deployment
/// has superseded.
[[nodiscard]] std::vector<OpenCheck> openChecks(const Workspace &workspace, Verdict verdict);

/// The project's open findings, and a package that the checked hosts' distribution does not have.
[[nodiscard]] std::vector<Finding> findingsWithHosts(const Workspace &workspace);

} // namespace howdah::ui
