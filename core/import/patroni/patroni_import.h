#pragma once

#include "core/import/gathered.h"
#include "core/import/patroni/member_list.h"

namespace howdah::importing {

/// What is known of a cluster that Patroni runs.
struct PatroniSource {
    std::vector<VariableFile> configurations;  ///< patroni.yml, of one member or of several
    std::vector<VariableFile> dynamicSettings; ///< as `patronictl show-config` has them
    std::vector<ListedMember> members;
    QString cluster; ///< that was asked for; "" = the only one
};

[[nodiscard]] Result<QString> importPatroni(const PatroniSource &source, Gathered &gathered);

/// Everything but the members: of one configuration, and of the settings that all members have in common.
void takePatroniSettings(const ValueReader &configuration, const ValueReader &shared, Gathered &gathered);

} // namespace howdah::importing
