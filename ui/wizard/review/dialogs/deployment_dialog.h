#pragma once

#include "ui/document/workspace.h"

#include <QDialog>

class QTabWidget;
class QVBoxLayout;

namespace howdah::ui {

class InlineQuestion;
class StepBrowser;

/// Previews a workflow that runs on the Deploy page, and asks whether to run it. It changes neither a host nor a stored secret.
class DeploymentDialog : public QDialog {
    Q_OBJECT

public:
    [[nodiscard]] virtual std::shared_ptr<Workflow> makeWorkflow() const = 0;
    /// Gathers facts and plans, in the background. Does nothing while it is doing so, or while there is an obstacle.
    void preview(const std::shared_ptr<Workflow> &workflow);
    /// Shows the result of preview(); absent = none.
    void setPlan(std::optional<ComparedPlan> plan);
    void reject() override;
    /// For the plan that the user has agreed to. By default it covers no loss.
    [[nodiscard]] virtual Consent consentTo(const ComparedPlan & /*plan*/) const { return {}; }

Q_SIGNALS:
    void agreed(std::shared_ptr<const howdah::ui::ComparedPlan> plan);
    void planChanged();

protected:
    struct Texts {
        QString title;
        QString explanation;
        QString run;         ///< the button
        QString nothingToDo; ///< for an empty plan
    };
    struct Summary {
        QString headline;
        QString detail{};
    };

    DeploymentDialog(Workspace &workspace, const Texts &texts, QWidget *parent);

    /// Of a plan that has steps and is not blocked.
    [[nodiscard]] virtual Summary summary(const ComparedPlan &plan) const = 0;
    /// Is called in the background. By default the secrets are only needed to mask them in logs.
    [[nodiscard]] virtual std::function<Result<PlanInputs>()> inputs() const;
    /// Why nothing can be previewed or run.
    [[nodiscard]] virtual std::optional<Error> obstacle() const { return std::nullopt; }
    [[nodiscard]] virtual bool hasValidInput() const { return true; }
    /// Applies the input that does not change the plan. Called when the user agrees.
    virtual void complete(ComparedPlan & /*plan*/) const {}
    void refresh();
    /// The inputs of a deployment. The secrets come from the store, because another program may have changed it since the vault read it.
    [[nodiscard]] std::function<Result<PlanInputs>()> storedInputs() const;

    [[nodiscard]] Workspace &workspace() const { return workspace_; }
    [[nodiscard]] const std::optional<ComparedPlan> &shown() const { return shown_; }
    [[nodiscard]] QTabWidget *tabs() const { return tabs_; } ///< the last one has the steps
    [[nodiscard]] QVBoxLayout *options() const { return options_; }
    [[nodiscard]] QPushButton *runButton() const { return run_; }

private:
    void showVerdict();
    [[nodiscard]] bool canRun() const;
    void agree();

    Workspace &workspace_;
    const QString nothingToDo_;
    InlineQuestion *verdict_;
    QTabWidget *tabs_;
    StepBrowser *steps_;
    QVBoxLayout *options_;
    QPushButton *preview_;
    QPushButton *run_;
    QString notice_; ///< what the preview is waiting for
    std::optional<ComparedPlan> shown_;
    Background work_; // last: its thread ends first
};

} // namespace howdah::ui
