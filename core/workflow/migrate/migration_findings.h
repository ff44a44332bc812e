#pragma once

#include "core/base/error.h"
#include "core/workflow/differences.h"

#include <QJsonObject>

#include <vector>

namespace howdah {

/// What core/programs/howdah/migrate/check.py has found.
struct MigrationFinding {
    QString kind;
    bool blocks = true;
    Error error{};
};

/// The line of JSON with which a program of a migration ends; empty if it has none.
[[nodiscard]] QJsonObject migrationResultIn(const QByteArray &output);
/// `member` is named in the findings that are about one host.
[[nodiscard]] std::vector<MigrationFinding> migrationFindings(const QJsonObject &result, const QString &member);
[[nodiscard]] QString acceptanceHint(const Difference &difference);
/// For `howdahctl migrate -o json`.
[[nodiscard]] QJsonObject migrationResultJson(const std::vector<MigrationFinding> &findings, const QJsonObject &result,
                                              bool isDone);

} // namespace howdah
