#pragma once

#include "app/howdahctl/session.h"

#include "core/facts/postgres/unmet_settings.h"
#include "core/plan/plan.h"
#include "core/run/engine/executor.h"

namespace howdah::ctl {

/// What `deploy` and `update` have in common: a plan that is carried out, with its journal and its progress on the terminal.
[[nodiscard]] Result<RunReport> carryOut(const Session &session, const Plan &wanted, const PlanInputs &inputs,
                                         const Transports &transports, const Consent &consent,
                                         const DeployOptions &options, const ExecutorOptions &limits = {});

/// Tells of a run that did not come to its end, and that `command` goes on; returns the exit code.
int unfinished(const RunReport &done, std::size_t steps, const QString &command);

/// The cluster's own answers, and a write and a read through every load balancer; returns the exit code.
int prove(const Session &session, const Survey &found, const SettingsSeen &settings);

} // namespace howdah::ctl
