#pragma once

#include "core/project/project.h"
#include "tests/support/ui/scene.h"

namespace howdah::test {

/// The Monitor page as a DBA meets it.
[[nodiscard]] std::vector<Scene> monitorScenes();
/// Its dialogs, which have a size of their own.
[[nodiscard]] std::vector<Scene> monitorDialogScenes();
/// Add replica and Replace host.
[[nodiscard]] std::vector<Scene> scalingScenes();

class LiveSample;
[[nodiscard]] Project monitoredProject();
void replicaIsBehind(LiveSample &sample);
void hasNoLeader(LiveSample &sample);
/// Five members and two load balancers.
[[nodiscard]] Project fiveMembers();

} // namespace howdah::test
