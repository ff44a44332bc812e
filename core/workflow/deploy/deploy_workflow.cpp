#include "core/workflow/deploy/deploy_workflow.h"

#include "core/workflow/deploy/disks_to_wipe.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

WorkflowInfo DeployWorkflow::info(const Project &project) const
{
    const QString title = changes_.rotateAuthority     ? WorkflowText::tr("CA rotation")
                          : changes_.renewCertificates ? WorkflowText::tr("Certificate renewal")
                          : changes_.rotate.isEmpty()  ? QString()
                                                       : WorkflowText::tr("Password rotation");
    return {QStringLiteral("deploy"),
            QStringLiteral("deploys cluster %1").arg(project.cluster),
            WorkflowInfo::Locks::AllHosts,
            true,
            false,
            title};
}

SurveyOptions DeployWorkflow::surveyOptions() const
{
    return {.timeSync = false};
}

Result<Survey> DeployWorkflow::survey(ClusterSession &session, const std::stop_token &stop) const
{
    return requireAllHosts(session.project(), session.surveyWhenStable(surveyOptions(), stop));
}

Result<> DeployWorkflow::decide(Snapshot &snapshot, ClusterSession &session, const std::stop_token &stop)
{
    const Result<QString> next = applySecretChanges(changes_, snapshot, session);
    if (!next)
        return fail(next.error());
    nextStep_ = *next;
    Survey found{snapshot.facts, session.transports(), {}};
    lookIntoDisksToWipe(snapshot.project, found, stop);
    snapshot.facts = std::move(found.facts);
    return {};
}

Plan DeployWorkflow::plan(const Snapshot &snapshot) const
{
    return howdah::plan(snapshot.project, snapshot.facts, snapshot.inputs);
}

/// The next deployment completes an interrupted one with the same secrets.
Result<> DeployWorkflow::beforeRun(const Prepared &prepared)
{
    return storeSecretChanges(changes_, prepared, *store_);
}

Result<> DeployWorkflow::converged(const Prepared &prepared)
{
    if (Result<> finished = finishRotation(prepared, *store_); !finished)
        return finished;
    return removeSourceSecrets(prepared, *store_);
}

} // namespace howdah
