#pragma once

#include <QJsonObject>

namespace howdah::test {

/// A configuration file as Patroni reads it.
[[nodiscard]] QJsonObject yamlObject(const QByteArray &yaml);

/// What Patroni does with a PATCH.
[[nodiscard]] QJsonObject merged(QJsonObject base, const QJsonObject &patch);

} // namespace howdah::test
