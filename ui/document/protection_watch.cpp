#include "ui/document/protection_watch.h"

#include "ui/document/workspace.h"

#include <utility>

namespace howdah::ui {

ProtectionWatch::ProtectionWatch(const Workspace &workspace) : workspace_(workspace)
{
    connect(&workspace.document, &ProjectDocument::changed, this, &ProtectionWatch::refresh);
    connect(&workspace.monitor, &ClusterMonitor::changed, this, &ProtectionWatch::refresh);
    connect(&workspace.knowledge, &HostKnowledge::changed, this, &ProtectionWatch::refresh); // a test of the bucket
}

void ProtectionWatch::refresh()
{
    const Project &project = workspace_.document.project();
    const ClusterMonitor &monitor = workspace_.monitor;
    ProtectionInput input{project, localEvidence(project), QDateTime::currentDateTimeUtc()};
    if (monitor.project().id == project.id && monitor.hasHeardAll()
        && (monitor.isWatching() || workspace_.hasServed())) {
        input.status = &monitor.status();
        input.alerts = monitor.alerts();
    }
    if (const Protection before = std::exchange(current_, protectionOf(input)); before != current_)
        Q_EMIT changed();
}

} // namespace howdah::ui
