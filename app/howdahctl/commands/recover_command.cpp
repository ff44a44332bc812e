#include "app/howdahctl/commands/recovery_run.h"
#include "app/howdahctl/exit_code.h"
#include "app/howdahctl/terminal/console.h"

namespace howdah::ctl {

int runRecover(const CommonOptions &common, const QString &confirm)
{
    Result<Session> session = Session::open(common, Purpose::Tend, false);
    if (!session)
        return report(session.error());
    const Project &project = session->project();
    const Result<Survey> found = session->lookForRecovery();
    if (!found)
        return report(found.error());
    return carryOut(*session, *found, recoveryPicture(project, recoveryLook(project, found->facts, found->failures)),
                    confirm, QStringLiteral("recovers cluster %1").arg(project.cluster));
}

} // namespace howdah::ctl
