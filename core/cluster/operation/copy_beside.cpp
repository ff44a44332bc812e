#include "core/cluster/operation/copy_beside.h"

#include "core/cluster/cluster_text.h"
#include "core/tools/host_script.h"

namespace howdah {

using namespace std::chrono_literals;

Command copyBesideOldData(const QString &data, const QString &unit, qint64 atLeast)
{
    return Command::script(hostScript("copy_beside.sh"), {data, unit, QString::number(atLeast / 1024)})
        .within(30min)
        .shownAs(
            ClusterText::tr("systemctl stop %1 && mv %2 %2.before-copy-<time> && systemctl start %1").arg(unit, data));
}

} // namespace howdah
