#include "ui/document/fixed_setting.h"

#include "ui/document/workspace.h"

#include <QCoreApplication>
#include <QWidget>

namespace howdah::ui {

void fixOnceDeployed(QWidget &editor, Workspace &workspace)
{
    const auto follow = [&editor, &workspace, ownTip = editor.toolTip()] {
        const std::shared_ptr<const ComparedPlan> compared = workspace.comparison.latest();
        const bool isRemoved = workspace.deployment.info().name == u"decommission";
        const bool isFixed = !workspace.monitor.lastLeader().isEmpty() && !isRemoved
                             && !workspace.document.hasProblems() && (!compared || compared->plan.blocked.empty());
        editor.setEnabled(!isFixed);
        editor.setToolTip(isFixed ? QCoreApplication::translate("howdah::ui::FixedSetting",
                                                                "A deployment cannot change this in a running cluster")
                                  : ownTip);
    };
    QObject::connect(&workspace.monitor, &ClusterMonitor::changed, &editor, follow);
    QObject::connect(&workspace.comparison, &Comparison::changed, &editor, follow);
    QObject::connect(&workspace, &Workspace::wasReset, &editor, follow);
    follow();
}

} // namespace howdah::ui
