#pragma once

#include "app/howdahctl/commands/asked_cluster.h"
#include "app/howdahctl/output/history_text.h"

namespace howdah::ctl {

/// For a command that only needs the causes of the last failovers, whose entries are read first.
inline constexpr std::chrono::seconds shortJournalRead{3};

/// `limit` applies to the systemd journal of each host.
[[nodiscard]] IncidentEvidence readIncidentEvidence(const Session &session, const Survey &found,
                                                    std::chrono::seconds limit);

/// Those of the last 30 days, as text.
void printIncidents(const Asked &asked);

[[nodiscard]] int showIncidents(const CommonOptions &common);
[[nodiscard]] int acknowledgeLosses(const CommonOptions &common);

} // namespace howdah::ctl
