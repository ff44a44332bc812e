#pragma once

namespace howdah {

/// Every alert has the labels `cluster` and `severity` (problem, warning or heartbeat), and the annotations `summary` and `next_step`.
/// It has the label `host` if it concerns one host. Further labels (mountpoint, slot, repo …) tell several alerts of one name apart.
/// A warning continues to fire beside the problem of the same name; Alertmanager inhibits it.

/// Always fires, with the severity "heartbeat".
inline constexpr auto heartbeatAlert = "heartbeat";

/// The alerts of a planned operation resolve within this time of its end. A switchover or rolling restart of normal length triggers none: the
/// "failover" rule fires only if the previous leader was unreachable, or cut off from etcd, while it was the leader.
inline constexpr int plannedAlertsLingerSeconds = 90;

} // namespace howdah
