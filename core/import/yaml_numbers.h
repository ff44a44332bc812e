#pragma once

#include "core/project/file/yaml_value.h"

namespace howdah::importing {

/// Patroni and Ansible read YAML 1.1. Rewrites its unquoted integers (0600, 0x1F, 0b11, 1_000, 1:30) in decimal. The octal value of a file mode
/// keeps its form, which has the same meaning in PostgreSQL.
void resolveYamlNumbers(YamlValue &value);

} // namespace howdah::importing
