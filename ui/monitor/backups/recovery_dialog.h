#pragma once

#include "core/workflow/restore/recover/recovery_picture.h"
#include "ui/monitor/operations/workflow_dialog.h"

namespace howdah::ui {

class FoundList;

/// "title: reason" of each step.
[[nodiscard]] QStringList stepsOf(const RecoveryPicture &picture);

/// A cluster that is down: reads what every host has left before anything is started, and shows which member is newest and what would be
/// done in which order. Reading changes nothing; it can be repeated.
class RecoveryDialog final : public WorkflowDialog {
    Q_OBJECT

public:
    explicit RecoveryDialog(Workspace &workspace, QWidget *parent = nullptr);

    void replan() override;
    /// Shows the diagnosis, and the plan that was made from it.
    void setPicture(RecoveryPicture picture, ComparedPlan plan);

private:
    void planned(ComparedPlan plan) override;
    void describe(OperationPreview &preview) override;

    RecoveryPicture picture_;
    FoundList *found_;
};

} // namespace howdah::ui
