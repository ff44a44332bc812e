#pragma once

#include "ui/monitor/operations/candidate_model.h"
#include "ui/monitor/operations/operation_dialog.h"

namespace howdah::ui {

class CandidateTable;
class WhenField;

/// Which member becomes the leader, when, and what that costs.
class SwitchoverDialog final : public OperationDialog {
    Q_OBJECT

public:
    explicit SwitchoverDialog(Workspace &workspace, QWidget *parent = nullptr);

    void replan() override;

private:
    void describe(OperationPreview &preview) override;
    [[nodiscard]] QString obstacle() const;
    void choose(const QString &member);
    void update();

    CandidateModel model_;
    CandidateTable *table_;
    WhenField *when_;
};

} // namespace howdah::ui
