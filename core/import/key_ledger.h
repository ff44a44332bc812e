#pragma once

#include "core/project/file/yaml_value.h"

#include <QStringList>

namespace howdah::importing {

/// Accounts for every key of the input files. A key is reported unless an importer has marked its value, so an importer marks a value only when
/// the project represents it or another note explains it.
class KeyLedger {
public:
    /// Call before the value is copied or read. `path`: its name in notes; "" for a whole document.
    void track(const QString &file, YamlValue &value, const QString &path = {});

    /// Names every unmarked key with its line, and never its value, which may be a secret.
    [[nodiscard]] QStringList notes() const;

private:
    struct Tracked {
        QString file;
        QString path;
        YamlValue value;
    };
    std::vector<Tracked> tracked_;
};

/// Marks the value and everything below it.
void markImported(const YamlValue &value);

/// Marks the values of `copy` that are equal to a marked value at the same path in `original`.
void markRepeated(const YamlValue &original, const YamlValue &copy);

/// Sets the line of a value that was parsed from a part of one line.
void moveToLine(YamlValue &value, int line);

} // namespace howdah::importing
