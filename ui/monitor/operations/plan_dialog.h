#pragma once

#include "core/workflow/workflow.h"

#include <QDialog>

#include <functional>

class QPushButton;

namespace howdah::ui {

/// Review's list of commands for a plan whose steps run in sequence.
class PlanDialog final : public QDialog {
    Q_OBJECT

public:
    explicit PlanDialog(const Prepared &prepared, QWidget *parent = nullptr);

    /// A button that opens this dialog for the plan that `preview` returns at that time.
    [[nodiscard]] static QPushButton *button(std::function<Prepared()> preview);
};

} // namespace howdah::ui
