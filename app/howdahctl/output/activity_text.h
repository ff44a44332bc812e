#pragma once

#include "core/cluster/activity/activity.h"
#include "core/cluster/activity/top_queries.h"

#include <QJsonObject>

namespace howdah::ctl {

/// What the sessions of a member do: who blocks whom, then what runs for longest.
[[nodiscard]] QString activityText(const QString &member, const Activity &activity);
[[nodiscard]] QJsonObject toJson(const QString &member, const Activity &activity);
[[nodiscard]] QString queriesText(const QString &member, const TopQueries &top);
/// "4711 app@shop from 10.1.0.5, idle in transaction for 12 min: UPDATE …"
[[nodiscard]] QString sessionText(const ServerSession &session);

} // namespace howdah::ctl
