#include "core/cluster/operation/stop_member.h"

#include "core/tools/host_script.h"

namespace howdah {

Command stopMemberCommand(const QString &patroniUnit, int port)
{
    return Command::script(hostScript("stop_server.sh"), {patroniUnit, QString::number(port)})
        .within(std::chrono::minutes(7))
        .shownAs(QStringLiteral("systemctl stop %1; fast shutdown of PostgreSQL").arg(patroniUnit));
}

} // namespace howdah
