#include "app/howdahctl/commands/asked_cluster.h"

#include "app/howdahctl/terminal/console.h"

namespace howdah::ctl {

Result<Asked> askCluster(const CommonOptions &common)
{
    Result<Session> session = Session::open(common, Purpose::Tend, false);
    if (!session)
        return fail(session.error());
    Result<Survey> found = requireAnyHost(session->project(), session->look());
    if (!found)
        return fail(found.error());
    for (const Error &error : found->failures)
        tell(QStringLiteral("howdahctl: %1").arg(error.what));
    ClusterStatus status = clusterStatus(session->project(), found->facts);
    return Asked{std::move(*session), std::move(*found), std::move(status)};
}

} // namespace howdah::ctl
