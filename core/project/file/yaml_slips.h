#pragma once

#include "core/project/file/yaml_value.h"

#include <QByteArrayList>

#include <optional>

namespace howdah {

/// What people did when a YAML file cannot be read, where the parser's own words name something else.
struct YamlSlip {
    YamlPosition position;
    QString what;
    QString hint;
};

/// A blank that only looks like one, where YAML wants a real one: at the beginning of a line or beside a key's colon. The parser takes it
/// for a letter of the key.
[[nodiscard]] std::optional<YamlSlip> blankLookAlike(const QByteArrayList &lines);

/// Why the parser stopped in this line (from 0). `atToken`: it did not know what begins there.
[[nodiscard]] std::optional<YamlSlip> slipAt(const QByteArrayList &lines, int line, bool atToken);

/// Why the parser sees a second document begin in this line (from 1), where no "---" stands before it.
[[nodiscard]] std::optional<YamlSlip> unmarkedDocument(const QByteArrayList &lines, YamlPosition second);

} // namespace howdah
