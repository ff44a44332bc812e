#pragma once

#include "core/project/project.h"

namespace howdah {

[[nodiscard]] bool hasVirtualIp(const Project &project);

/// "keepalived_prod.service", on every load balancer.
[[nodiscard]] QString keepalivedUnit(const Project &project);
[[nodiscard]] QString keepalivedConfig(const Project &project);

/// The check script, the unit file and the configuration of the cluster's keepalived.
struct KeepalivedFiles {
    explicit KeepalivedFiles(const Project &project);

    QString check;
    QString unit;
    QString config;
    [[nodiscard]] QStringList all() const { return {check, unit, config}; }
};

/// 1 to 255: haproxy.virtual_router_id, or a number that is derived from the project's id.
[[nodiscard]] int virtualRouterId(const Project &project);

} // namespace howdah
