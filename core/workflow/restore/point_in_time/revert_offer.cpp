#include "core/workflow/restore/point_in_time/revert_offer.h"

#include "core/base/task_table.h"
#include "core/facts/member/member_comparison.h"
#include "core/record/revert_limits.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

Advice revertOffer(const Project &project, const ClusterFacts &facts, const QDateTime &target)
{
    const std::optional<ClusterRecord> record = recordIn(facts, project.cluster).record;
    if (!record || !target.isValid())
        return {};
    int number = 0;
    QStringList keys;
    for (const Revision &revision : record->revisions) {
        // The record has whole seconds.
        if (revision.when.toSecsSinceEpoch() < target.toSecsSinceEpoch() && keys.isEmpty()) {
            number = revision.number;
            continue;
        }
        for (const RecordedChange &change : revision.settings) {
            if (!limitOfKey(change.key))
                keys << shortLine(change.key);
        }
    }
    keys.removeDuplicates();
    if (number == 0 || keys.isEmpty())
        return {};
    return withCommand(
        WorkflowText::tr("The project has changed since the recovery target (%1), and the next deployment would apply "
                         "that again. To prevent it, revert the project to revision %2.")
            .arg(shortList(keys))
            .arg(number),
        taskCommand(TaskId::Revert, "PROJECT --to %1", QString::number(number)));
}

} // namespace howdah
