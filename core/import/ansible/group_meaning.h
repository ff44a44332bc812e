#pragma once

#include "core/project/project.h"

namespace howdah::importing {

/// What the name of a group of an inventory says about its hosts.
struct GroupMeaning {
    bool postgres = false; ///< speaks of PostgreSQL: "pghosts"
    bool leader = false;   ///< "master"
    bool replica = false;
    bool etcd = false;
    bool haproxy = false;
    bool balancer = false; ///< with haproxy: by another name
    bool foreign = false;  ///< speaks of other software: "redis_master", "kube_control_plane"
    QString cluster;       ///< what is left of the name: "prod" of "prod_master"

    [[nodiscard]] bool isMember() const { return postgres || leader || replica; }
};

[[nodiscard]] GroupMeaning meaningOf(const QString &group);

} // namespace howdah::importing
