#pragma once

#include "core/workflow/workflow.h"

#include <QDialog>

namespace howdah::ui {

/// Review's list of commands for the plan of an operation.
class PlanDialog final : public QDialog {
    Q_OBJECT

public:
    /// `byHost`: as for a deployment, whose hosts work at the same time; otherwise in the order of the run.
    PlanDialog(const Prepared &prepared, bool byHost, QWidget *parent = nullptr);
};

} // namespace howdah::ui
