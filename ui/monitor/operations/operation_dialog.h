#pragma once

#include "ui/monitor/operations/operation_run.h"

#include <QDialog>

class QLabel;
class QPushButton;
class QScrollArea;
class QStackedWidget;
class QHBoxLayout;
class QVBoxLayout;

namespace howdah::ui {

class EffectList;
class InlineQuestion;
class OperationProgress;
class TypeToConfirm;

/// Says what an operation does, and carries it out when told to: forecast, then progress, then the result, in one dialog that blocks
/// nothing. It follows the monitor: what becomes impossible goes off and says why. From danger level 2 on, Cancel is the default. What
/// loses something is told with its facts, and a name has to be typed for it.
class OperationDialog : public QDialog {
    Q_OBJECT

public:
    OperationDialog(Workspace &workspace, Operation operation, const QString &actionText, QWidget *parent = nullptr);

    [[nodiscard]] OperationRun &run() { return run_; }
    void reject() override; ///< also while it runs: it goes on, and the monitor tells its end

Q_SIGNALS:
    void followUpRequested();

protected:
    void showEvent(QShowEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

    void setOperation(const Operation &operation, const QString &actionText);
    [[nodiscard]] const Operation &operation() const { return operation_; }
    /// Why the button is off besides what the forecast refuses; "" = nothing.
    virtual QString obstacle() const { return {}; }
    /// Called whenever the monitor has seen something.
    virtual void follow() {}
    void refresh();
    void carryOut();

    [[nodiscard]] Workspace &workspace() { return workspace_; }
    [[nodiscard]] const Workspace &workspace() const { return workspace_; }
    [[nodiscard]] QVBoxLayout *above() const { return above_; } ///< of the effects
    [[nodiscard]] QVBoxLayout *below() const { return below_; }
    [[nodiscard]] QVBoxLayout *beside() const { return beside_; }
    [[nodiscard]] QVBoxLayout *top() const { return top_; } ///< full-width widgets, hidden when the run starts
    void setHeadline(const QString &headline, const QString &line);
    void setConfirmPrompt(const QString &prompt); ///< what the field says in which the name is typed
    void setNote(const QString &note);
    /// After the run: shows a button that closes the dialog and emits followUpRequested().
    void offerFollowUp(const QString &text);

private:
    void growToFit();
    void showPeril(const Peril &peril, const QString &why);
    [[nodiscard]] Prepared preview() const;

    Workspace &workspace_;
    Operation operation_;
    OperationRun run_;
    QStackedWidget *stack_;
    QScrollArea *scroll_ = nullptr; ///< of the forecast
    QVBoxLayout *top_;
    QVBoxLayout *inside_;
    QLabel *headline_;
    QLabel *line_;
    QVBoxLayout *above_;
    EffectList *effects_;
    QHBoxLayout *middle_ = nullptr;
    QVBoxLayout *beside_;
    QVBoxLayout *below_;
    InlineQuestion *refused_;
    QLabel *losses_;
    TypeToConfirm *confirm_;
    OperationProgress *progress_;
    QLabel *note_;
    QPushButton *show_;
    QPushButton *cancel_;
    QPushButton *action_;
    bool ownHeadline_ = false;
    bool ownPrompt_ = false;
    QString expected_; ///< the name that has to be typed
};

} // namespace howdah::ui
