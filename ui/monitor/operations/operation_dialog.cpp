#include "ui/monitor/operations/operation_dialog.h"

#include "core/workflow/operation/operation_workflow.h"

#include <QPushButton>

namespace howdah::ui {

OperationDialog::OperationDialog(Workspace &workspace, const Texts &texts, QWidget *parent)
    : WorkflowDialog(workspace, texts, Source::Monitor, parent)
{}

OperationDialog::OperationDialog(Workspace &workspace, Operation operation, const QString &actionText, QWidget *parent)
    : WorkflowDialog(workspace, {QString(actionText).remove(u'&'), QStringLiteral("maintenance.md"), actionText},
                     Source::Monitor, parent),
      operation_(std::move(operation)),
      isExplainedByTitle_(true)
{
    OperationDialog::replan();
}

void OperationDialog::setOperation(const Operation &operation, const QString &actionText)
{
    operation_ = operation;
    actionButton()->setText(actionText);
    OperationDialog::replan();
}

void OperationDialog::replan()
{
    ComparedPlan current = planFromMonitor(
        workspace(), std::make_shared<OperationWorkflow>(decided(operation_, workspace().monitor.status())));
    if (isExplainedByTitle_)
        setExplanation(current.forecast.title);
    setPlan(std::move(current));
}

Run *OperationDialog::start(ComparedPlan /*plan*/, const Consent &consent)
{
    return &OperationRun::launch(workspace(), operation_, consent);
}

} // namespace howdah::ui
