#include "ui/monitor/maintenance/deployment_dialog.h"

#include "core/record/local_origin.h"

#include <utility>

namespace howdah::ui {

DeploymentDialog::DeploymentDialog(Workspace &workspace, const Texts &texts, QString nothingToDo, QWidget *parent)
    : WorkflowDialog(workspace, texts, Source::Hosts, parent), nothingToDo_(std::move(nothingToDo))
{
    connect(&workspace.vault, &SecretVault::statusChanged, this, [this] {
        if (isVisible() && !plan() && !isPlanning())
            replan();
        else
            refresh();
    });
}

std::function<Result<PlanInputs>()> DeploymentDialog::storedInputs() const
{
    return [store = workspace().vault.store(), planned = project(),
            file = workspace().document.path()]() -> Result<PlanInputs> {
        Result<Secrets> stored = store->load(planned.id);
        if (!stored)
            return fail(stored.error());
        Result<PlanInputs> read = readPlanInputs(planned, std::move(*stored));
        if (read)
            read->origin = originOf(planned.id, file);
        return read;
    };
}

void DeploymentDialog::replan()
{
    if (refusal() || !missingInput().isEmpty())
        setPlan(std::nullopt);
    else
        preview(makeWorkflow());
}

void DeploymentDialog::describe(OperationPreview &preview)
{
    if (const std::optional<Error> why = refusal())
        preview.refusal = why;
    preview.obstacle = missingInput();
    const std::optional<ComparedPlan> &shown = plan();
    if (shown && !preview.refusal && !preview.forecast)
        preview.status = nothingToDo_;
    if (!shown || !preview.forecast)
        return;
    QStringList &warnings = preview.forecast->warnings;
    if (shown->workflow)
        warnings += shown->workflow->reductions(*shown);
    QStringList restarts;
    bool disconnects = false; // a reload of HAProxy keeps its sessions
    for (const howdah::Step &step : shown->plan.steps) {
        preview.steps << step.host + QStringLiteral(": ") + step.title;
        restarts << step.restarts();
        disconnects = disconnects || (!step.restarts().isEmpty() && !step.id.endsWith(u"/haproxy"));
    }
    for (const Note &note : shown->plan.notes())
        warnings << note.what;
    warnings.removeDuplicates();
    restarts.removeDuplicates();
    preview.facts.push_back({tr("Restarts"), restarts.join(QStringLiteral(", "))});
    if (preview.forecast->downtime.isEmpty() && disconnects)
        preview.forecast->downtime = tr("The clients of a service are disconnected when it restarts");
    preview.forecast->danger = std::max(1, preview.forecast->danger); // Enter in a field must not start it
}

Run *DeploymentDialog::start(ComparedPlan plan, const Consent &consent)
{
    Q_EMIT agreed(std::make_shared<ComparedPlan>(std::move(plan)), consent);
    return nullptr;
}

} // namespace howdah::ui
