#include "core/workflow/deploy/disks_to_wipe.h"

#include "core/facts/host/look_inside.h"

namespace howdah {

void lookIntoDisksToWipe(const Project &project, Survey &found, const std::stop_token &stop)
{
    for (HostFacts &facts : found.facts) {
        const std::shared_ptr<Transport> transport = found.transports.value(facts.host);
        for (BlockDevice &device : facts.devices) {
            if (!transport || !project.disks.mayWipe(facts.host, device.stableId) || !canLookInside(device))
                continue;
            const Result<DiskInside> inside = lookInside(facts.host, device, *transport, stop);
            device.inside = inside ? insideText(*inside) : QStringList{inside.error().what};
        }
    }
}

} // namespace howdah
