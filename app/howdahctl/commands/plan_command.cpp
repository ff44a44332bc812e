#include "app/howdahctl/command_line.h"
#include "app/howdahctl/exit_code.h"
#include "app/howdahctl/output/json_result.h"
#include "app/howdahctl/output/plan_text.h"
#include "app/howdahctl/output/status_text.h"
#include "app/howdahctl/session.h"
#include "app/howdahctl/terminal/console.h"

#include "core/plan/recipes/etcd/former_certificates.h"
#include "core/workflow/deploy/deployment_switchovers.h"
#include "core/workflow/deploy/disks_to_wipe.h"
#include "core/workflow/trials.h"

#include <QJsonDocument>

namespace howdah::ctl {

int runPlan(const CommonOptions &common, const PlanOptions &options)
{
    Result<Session> session = Session::open(common, Purpose::Deploy);
    if (!session)
        return report(session.error());
    Result<PlanInputs> inputs = session->planInputs();
    if (!inputs)
        return report(inputs.error());
    Result<Survey> found = requireHostsInService(session->project(), session->ask(false));
    if (!found)
        return report(found.error());

    lookIntoDisksToWipe(session->project(), *found, session->stop());
    if (const Result<> revoked = revokeFormerCertificates(session->project(), found->facts, inputs->secrets,
                                                          QDateTime::currentDateTimeUtc());
        !revoked)
        return report(revoked.error());
    Plan wanted = plan(session->project(), found->facts, *inputs, withSwitchovers());
    tryPlan(wanted, found->transports, Redactor(inputs->secrets), session->stop());
    const PlanDetail detail = common.full ? PlanDetail::Full : options.diff ? PlanDetail::Commands : PlanDetail::Steps;
    if (common.json)
        setJsonResult(deploymentJson(session->project(), found->facts, wanted), QJsonDocument::Indented);
    else
        print((deploymentText(session->project(), found->facts, wanted, detail)
               + settingsText(settingsSeen(found->facts)))
                  .trimmed());
    if (!wanted.blocked.empty()) {
        setJsonError(wanted.blocked.front());
        return BlockedPlan;
    }
    return options.check && !wanted.isEmpty() ? Pending : Success;
}

} // namespace howdah::ctl
