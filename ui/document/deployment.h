#pragma once

#include "ui/document/run.h"

namespace howdah::ui {

using DeploymentEnd = RunEnd;

/// The window's run of a workflow that changes what is deployed. The wizard's steps follow it.
class Deployment final : public Run {
    Q_OBJECT

public:
    using Run::Run;

    [[nodiscard]] QString title() const override;

private:
    void complete(RunEnd &end) override;
};

} // namespace howdah::ui
