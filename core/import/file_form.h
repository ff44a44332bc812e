#pragma once

#include "core/base/result.h"
#include "core/import/foreign_file.h"
#include "core/project/file/yaml_value.h"

namespace howdah::importing {

/// What a file is, by its content: names say little, and people give the files in any order.
enum class FileForm {
    Empty,
    IniInventory,
    YamlInventory,
    VariableFile,    ///< of Ansible
    Patroni,         ///< patroni.yml
    PatroniSettings, ///< what `patronictl show-config` prints
    MemberTable,     ///< what `patronictl list` prints
    MemberList,      ///< the same as JSON or YAML
    Pgbackrest       ///< pgbackrest.conf
};

struct RecognizedFile {
    ForeignFile file;
    FileForm form = FileForm::Empty;
    YamlValue document; ///< of what is YAML
};

/// Errors: it is of a kind that nobody can import, or cannot be read as what it seems to be.
[[nodiscard]] Result<RecognizedFile> recognize(ForeignFile file);

} // namespace howdah::importing
