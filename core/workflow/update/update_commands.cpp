#include "core/workflow/update/update_commands.h"

#include "core/plan/plan_text.h"
#include "core/plan/recipes/unread_settings.h"
#include "core/tools/host_script.h"

namespace howdah {

using namespace std::chrono_literals;

Command startAnew(const QString &verb, const QString &unit)
{
    return Command::script(hostScript("restart_service.sh"),
                           {verb, unit, UnreadSettings::markOf(unit, UnreadSettings::Of::Program)})
        .within(300s)
        .shownAs(PlanText::tr("systemctl %1 %2, unless the host has rebooted since the update").arg(verb, unit));
}

Command updateExtensions(const PlanContext &context, const Host &host)
{
    return Command::script(hostScript("update_extensions.sh"),
                           {context.platformOf(host).binDir + QStringLiteral("/psql"),
                            QString::number(context.project.postgres.port)})
        .as(QStringLiteral("postgres"))
        .within(3600s)
        .shownAs(PlanText::tr("if this member is the leader: ALTER EXTENSION … UPDATE in every database"));
}

} // namespace howdah
