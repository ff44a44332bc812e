#pragma once

#include "core/facts/live/live_facts.h"

namespace howdah {

/// The output of probe_links.py. Lines of another form are skipped.
[[nodiscard]] std::vector<LinkFact> parseLinks(const QByteArray &body);

} // namespace howdah
