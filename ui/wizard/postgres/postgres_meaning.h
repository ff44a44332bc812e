#pragma once

#include "ui/widgets/forms/meaning_card.h"
#include "ui/wizard/postgres/member_size.h"

namespace howdah::ui {

/// What the PostgreSQL page's settings come to. Pure.
[[nodiscard]] std::vector<Meaning> postgresMeanings(const Project &project, const std::optional<MemberSize> &size);

} // namespace howdah::ui
