#include "core/workflow/temporary/temporary_change.h"

#include "core/tools/host_script.h"
#include "core/workflow/workflow_text.h"

namespace howdah {

Command startTemporaryChange(const TemporaryChange &change, const char *script, const QStringList &words)
{
    const qint64 start = change.start.isValid() ? change.start.toSecsSinceEpoch() : 0;
    return Command::script(hostScript("start_temporary_change.sh"),
                           QStringList{change.unit, QString::number(change.limit.count()), QString::number(start)}
                               + words)
        .withInput(hostScript(script).toUtf8())
        .within(std::chrono::seconds(200));
}

Command stopTemporaryChanges(const QStringList &units)
{
    return Command::script(hostScript("stop_temporary_changes.sh"), units)
        .within(std::chrono::seconds(200))
        .shownAs(QStringLiteral("systemctl stop ") + units.join(QLatin1Char(' ')));
}

Command raiseSynchronousCount(const TemporaryChange &change, const QString &cluster, int replicas)
{
    return startTemporaryChange(change, "add_synchronous_standbys.sh",
                                {cluster, QString::number(replicas), QString::number(change.limit.count())})
        .shownAs(WorkflowText::tr("set synchronous_node_count to %1 for at most %2 s")
                     .arg(replicas)
                     .arg(change.limit.count()));
}

} // namespace howdah
