#include "app/howdahctl/exit_code.h"
#include "app/howdahctl/session.h"
#include "app/howdahctl/terminal/console.h"

#include "core/history/audit_report.h"

namespace howdah::ctl {

int runReport(const CommonOptions &common, int days)
{
    const Result<Session> session = Session::open(common, Purpose::Tend, false);
    if (!session)
        return report(session.error());
    const AuditEvidence evidence =
        gatherEvidence(session->project(), days, session->connect(), common.knownHostsFile, session->stop());
    if (session->stop().stop_requested())
        return Interrupted;
    for (const Error &error : evidence.failures)
        tell(QStringLiteral("howdahctl: %1").arg(error.what));
    print(reportHtml(auditReport(evidence)).trimmed());
    return evidence.failures.isEmpty() ? Success : ConnectError;
}

} // namespace howdah::ctl
