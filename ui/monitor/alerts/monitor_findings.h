#pragma once

#include "ui/document/tasks.h"
#include "ui/monitor/topology/cluster_picture.h"

namespace howdah::ui {

/// What is to be told, worst first: the alerts of the cluster, and what can no longer be seen of it. Pure.
[[nodiscard]] std::vector<MonitorFinding> findingsOf(const ClusterPicture &picture, const ClusterMonitor &monitor);

/// The button of AlertKind::OperationInterrupted.
[[nodiscard]] QString resumeText(const Alert &alert);

/// Is the pause the cause of this alert? Patroni starts no stopped PostgreSQL while the cluster is paused.
[[nodiscard]] bool isResolvedByResume(const Alert &alert, const ClusterStatus &status);

/// The task that the advice names, if the alert has no more specific action than showing logs.
[[nodiscard]] std::optional<Task> taskFor(const Alert &alert);

} // namespace howdah::ui
