#include "ui/monitor/backups/recovery_dialog.h"

#include "core/workflow/restore/recovery_workflow.h"
#include "ui/document/sentence.h"
#include "ui/monitor/backups/found_list.h"

#include <QFormLayout>

#include <utility>

namespace howdah::ui {

QStringList stepsOf(const RecoveryPicture &picture)
{
    QStringList steps;
    for (const RecoveryStep &step : picture.steps)
        steps << RecoveryDialog::tr("%1: %2").arg(step.title, step.reason);
    return steps;
}

RecoveryDialog::RecoveryDialog(Workspace &workspace, QWidget *parent)
    : WorkflowDialog(workspace, {tr("Recover"), QStringLiteral("recovery.md"), tr("&Recover")}, Source::Hosts, parent),
      found_(new FoundList)
{
    inputs()->addRow(found_);
}

void RecoveryDialog::replan()
{
    picture_ = {};
    preview(std::make_shared<RecoveryWorkflow>());
}

void RecoveryDialog::planned(ComparedPlan plan)
{
    if (!plan.error && plan.facts.isEmpty() && !plan.failures.isEmpty())
        plan.error = plan.failures.first();
    RecoveryPicture picture;
    if (plan.error)
        picture.summary = tr("Could not inspect any host.");
    else
        picture = RecoveryWorkflow().picture(plan);
    setPicture(std::move(picture), std::move(plan));
}

void RecoveryDialog::setPicture(RecoveryPicture picture, ComparedPlan plan)
{
    picture_ = std::move(picture);
    setPlan(std::move(plan));
}

void RecoveryDialog::describe(OperationPreview &preview)
{
    const bool isSaidByRefusal = preview.refusal && preview.refusal->what == picture_.summary;
    setExplanation(isSaidByRefusal ? QString() : sentence(project(), picture_.summary));
    found_->setFound(picture_.found);
    preview.steps = stepsOf(picture_);
    if (plan() && !preview.forecast) // what was found matters even if nothing can be run
        preview.status = sentence(project(), picture_.forecast.effects.join(u'\n'));
}

} // namespace howdah::ui
