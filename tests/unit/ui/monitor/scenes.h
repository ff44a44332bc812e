#pragma once

#include "core/project/project.h"
#include "tests/support/ui/scene.h"

namespace howdah::test {

/// The Monitor page as a DBA meets it.
[[nodiscard]] std::vector<Scene> monitorScenes();
/// Its dialogs, which have a size of their own.
[[nodiscard]] std::vector<Scene> monitorDialogScenes();
/// The dialogs whose run is a deployment.
[[nodiscard]] std::vector<Scene> maintenanceScenes();
/// Add replica and Replace host.
[[nodiscard]] std::vector<Scene> scalingScenes();

class LiveSample;
[[nodiscard]] Project monitoredProject();
void replicaIsBehind(LiveSample &sample);
void hasNoLeader(LiveSample &sample);
/// With a pooler, and a virtual IP on two load balancers.
[[nodiscard]] Project pooledProject();
/// They run, and the first load balancer holds the address.
void runsEndpoints(LiveSample &sample);
/// Five members and two load balancers.
[[nodiscard]] Project fiveMembers();

} // namespace howdah::test
