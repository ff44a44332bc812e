#include "app/howdahctl/commands/recovery_run.h"
#include "app/howdahctl/exit_code.h"
#include "app/howdahctl/terminal/console.h"

#include "core/recovery/restore_picture.h"

namespace howdah::ctl {

int runRestore(const CommonOptions &common, const RestoreOrder &order, const QString &confirm)
{
    Result<Session> session = Session::open(common, Purpose::Tend, false);
    if (!session)
        return report(session.error());
    const Project &project = session->project();
    const Result<Survey> found = session->look();
    if (!found)
        return report(found.error());
    if (const std::optional<Error> silence = session->silence(*found))
        return report(*silence);
    return carryOut(*session, *found, restorePicture(project, found->facts, order, QDateTime::currentDateTimeUtc()),
                    confirm, QStringLiteral("restores cluster %1").arg(project.cluster));
}

} // namespace howdah::ctl
