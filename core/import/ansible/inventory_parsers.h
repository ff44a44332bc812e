#pragma once

#include "core/base/result.h"
#include "core/import/ansible/inventory.h"
#include "core/import/foreign_file.h"
#include "core/import/key_ledger.h"

namespace howdah::importing {

/// An inventory in INI form, read as Ansible reads it. Errors are ErrorKind::Usage with "FILE:LINE:COLUMN: ".
[[nodiscard]] Result<Inventory> parseIniInventory(const ForeignFile &file, KeyLedger &keys);

/// The same of a document in YAML, which the caller has tracked.
[[nodiscard]] Result<Inventory> parseYamlInventory(const YamlValue &document, const QString &fileName);

} // namespace howdah::importing
