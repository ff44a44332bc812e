#include "core/plan/recipes/patroni/slot_commands.h"

#include "core/plan/context.h"
#include "core/plan/plan_text.h"
#include "core/project/availability/withheld_slots.h"
#include "core/tools/host_script.h"
#include "core/tools/tool_calls.h"

#include <QJsonDocument>

namespace howdah {

Command withholdSlots(const Project &project)
{
    return Command::script(hostScript("withhold_slots.sh"),
                           {ClusterPaths(project.cluster).patroniConfig(), project.cluster})
        .as(QStringLiteral("postgres"))
        .within(std::chrono::seconds(90))
        .shownAs(PlanText::tr("patronictl edit-config (moves the logical slots from slots to withheld_slots)"));
}

Command releaseSlots(const Project &project, const std::vector<LogicalSlot> &logicalSlots)
{
    return patronictlCall(ClusterPaths(project.cluster).patroniConfig(),
                          {QStringLiteral("edit-config"), QStringLiteral("--apply"), QStringLiteral("-"),
                           QStringLiteral("--force"), QStringLiteral("--quiet"), project.cluster})
        .withInput(QJsonDocument(releasingPatch(logicalSlots)).toJson(QJsonDocument::Compact));
}

} // namespace howdah
