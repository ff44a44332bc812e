#pragma once

#include "core/facts/facts.h"

#include <QJsonArray>

namespace howdah::ctl {

/// `history` is Patroni's.
[[nodiscard]] QStringList historyLines(const QJsonArray &history, const QString &cluster, const ClusterFacts &facts,
                                       bool listsLosses);
/// An object for each timeline that a promotion has ended.
[[nodiscard]] QJsonArray lossesJson(const QJsonArray &history, const QString &cluster, const ClusterFacts &facts);

} // namespace howdah::ctl
