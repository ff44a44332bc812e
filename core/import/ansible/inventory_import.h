#pragma once

#include "core/import/ansible/host_variables.h"
#include "core/import/gathered.h"

#include <map>

namespace howdah::importing {

/// Everything that is known of a cluster in an inventory.
struct InventorySource {
    const Inventory &inventory;
    HostVariables &variables;
    QString cluster; ///< that was asked for; "" = the only one
};

/// The hosts of a project, by their numbers in the inventory, with what they run.
using HostRoles = std::map<int, std::set<Role>>;

/// A name from the variables of a host; "" = that of the inventory will do.
using NameOfHost = QString (*)(const ValueReader &variables);

/// Makes the project's hosts, with their addresses and access.
[[nodiscard]] Result<> makeHosts(const InventorySource &source, const HostRoles &roles, NameOfHost nameOf,
                                 Gathered &gathered);

/// The project's name of a host that makeHosts() has made.
[[nodiscard]] QString nameOfMade(const HostRoles &roles, int host, const Project &project);

/// Takes the secrets among the variables, and notes the groups that were left out.
void noteTheRest(const InventorySource &source, const HostRoles &roles, const VariableView &variables,
                 Gathered &gathered);

/// The pg-patroni-backrest playbook, autobase, or an inventory with groups alone. Returns what it was, for people.
[[nodiscard]] Result<QString> importAnsible(const InventorySource &source, const QStringList &variableFiles,
                                            Gathered &gathered);

[[nodiscard]] bool isPigsty(const Inventory &inventory);
[[nodiscard]] Result<QString> importPigsty(const InventorySource &source, Gathered &gathered);

} // namespace howdah::importing
