#pragma once

#include "core/workflow/restore/recover/recovery_picture.h"
#include "ui/monitor/operations/operation_run.h"

#include <QDialog>

class QLabel;
class QPushButton;
class QStackedWidget;
class QVBoxLayout;

namespace howdah::ui {

class EffectList;
class FoundList;
class InlineQuestion;
class OperationProgress;
class TypeToConfirm;

/// A cluster that is down: reads what every host has left before anything is started, says which member is newest and what would be done
/// in which order, and carries that out when told to. Reading changes nothing; it can be repeated.
class RecoveryDialog : public QDialog {
    Q_OBJECT

public:
    RecoveryDialog(Workspace &workspace, bool readOnly, QWidget *parent = nullptr);

    /// Reads the hosts in the background, then shows what was found.
    virtual void look();
    /// Shows the diagnosis. Only a plan that setPlan() has added can be run.
    void setPicture(const RecoveryPicture &picture);
    void reject() override; ///< also while it runs: it goes on, and the monitor tells its end

protected:
    /// `action`: what the button says that begins it; `title`: of the window.
    RecoveryDialog(Workspace &workspace, bool readOnly, const QString &action, const QString &title, QWidget *parent);
    /// `form` stands above the picture, `glance` replaces its summary, and `banner` stands above the confirmation.
    void addForm(QLayout *form, QWidget *glance, QWidget *banner);
    /// After setPicture(): the plan that was made from that diagnosis, and its workflow.
    void setPlan(std::shared_ptr<Workflow> workflow, Prepared prepared);
    [[nodiscard]] Workspace &workspace() const { return workspace_; }

private:
    void showFailure(const Error &error);
    void carryOut();

    Workspace &workspace_;
    const bool readOnly_;
    std::shared_ptr<Workflow> workflow_;
    Prepared prepared_;
    OperationRun run_;
    QStackedWidget *stack_;
    QVBoxLayout *page_;
    QVBoxLayout *column_; ///< the part that scrolls
    bool hasForm_ = false;
    QLabel *summary_;
    QLabel *foundTitle_;
    InlineQuestion *refused_;
    FoundList *found_;
    QLabel *stepsTitle_;
    EffectList *steps_;
    QLabel *meaning_;
    TypeToConfirm *confirm_;
    OperationProgress *progress_;
    QPushButton *commands_;
    QPushButton *again_;
    QPushButton *stop_;
    QPushButton *cancel_;
    QPushButton *action_;
    Background look_; // last: its thread ends first
};

} // namespace howdah::ui
