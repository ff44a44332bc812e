#pragma once

#include "core/import/project_values.h"

namespace howdah::importing {

/// Where Ansible's variables go, by the playbook that they were written for: everything but the hosts, whose devices are left to importInventory.

struct FoundDisk {
    QString mountPoint;
    QString device; ///< "" = mounted already
};

struct FoundSettings {
    std::vector<FoundDisk> disks;
    bool etcdOnBalancers = false;
    bool withoutBalancers = false; ///< the inventory may name some, and they are switched off
};

/// The pg-patroni-backrest playbook: postgresql_cluster, disk_list. A mistake ends the import, as there is little else in these files.
[[nodiscard]] Result<FoundSettings> takePlaybook(const VariableView &variables, Gathered &gathered);

/// autobase, once postgresql_cluster. `otherwise`: the cluster's name where the variables have none; "" = autobase's own.
[[nodiscard]] FoundSettings takeAutobase(const VariableView &view, const QString &otherwise, Gathered &gathered);

} // namespace howdah::importing
