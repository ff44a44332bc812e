#pragma once

#include "ui/monitor/operations/operation_run.h"

#include <QDialog>

class QComboBox;
class QPushButton;
class QStackedWidget;

namespace howdah::ui {

class EffectList;
class OperationProgress;

/// Runs a restore test now. The test continues when the dialog is closed.
class RestoreTestDialog final : public QDialog {
    Q_OBJECT

public:
    explicit RestoreTestDialog(Workspace &workspace, QWidget *parent = nullptr);

    void reject() override;

private:
    [[nodiscard]] Prepared preview() const;
    void showEffects();
    void carryOut();

    Workspace &workspace_;
    OperationRun run_;
    QStackedWidget *stack_;
    QComboBox *repository_;
    EffectList *effects_;
    OperationProgress *progress_;
    QPushButton *commands_;
    QPushButton *cancel_;
    QPushButton *action_;
};

} // namespace howdah::ui
