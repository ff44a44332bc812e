#pragma once

#include "core/facts/live/health_facts.h"
#include "core/facts/sections.h"

#include <QJsonValue>

namespace howdah {

/// The value of risks_sql.
[[nodiscard]] ServerRisks parseRisks(const QJsonValue &risks);

/// The output of check_databases.sh and check_repository.sh; absent if they did not run on a primary.
[[nodiscard]] std::optional<HealthFacts> parseHealth(const Sections &sections);

} // namespace howdah
