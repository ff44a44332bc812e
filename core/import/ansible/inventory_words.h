#pragma once

#include "core/base/result.h"
#include "core/project/file/yaml_value.h"

#include <QStringList>

#include <vector>

namespace howdah::importing {

struct InventoryWord {
    QString text; ///< without its quotes
    int column = 0;
};

/// A host line by words, with quotes, backslashes and comments as Ansible (Python's shlex) takes them. Error: an open quote.
[[nodiscard]] Result<std::vector<InventoryWord>> splitInventoryLine(const QString &line);

/// The right side of a line in `[group:vars]`: without quotes around it and without a comment after it.
[[nodiscard]] QString inventoryValue(const QString &text);

/// The value of a variable in an INI file, which may be a list or a map as Python writes them.
[[nodiscard]] YamlValue inventoryVariable(const QString &text, YamlPosition position);

struct HostPattern {
    QStringList names;
    QString port; ///< "" = none is named
};

/// No inventory that people write names more; one that a program makes is the wrong file.
inline constexpr int mostInventoryHosts = 50000;

/// `pg[1:3]`, `pg[01:10:2]`, `db-[a:c].example:2222`, `[2001:db8::1]:22` → the names. Errors: a range that runs backwards, too many names.
[[nodiscard]] Result<HostPattern> expandHostPattern(const QString &pattern);

} // namespace howdah::importing
