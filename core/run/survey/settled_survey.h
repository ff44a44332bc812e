#pragma once

#include "core/run/survey/survey.h"

namespace howdah {

/// As survey, for a run that changes hosts: asks again while a plan of the answers would be of half the cluster, until that is over or the
/// limit is. So it is while a cluster that exists has no leader, because its members have just been started or one was lost; and, for a third
/// of the limit, while a service runs that gave no answer, because its host is busy: a plan would take it for one that is not set up.
/// `waiting` is told once what is waited for, when that begins: "etcd on pg1 to answer".
[[nodiscard]] Survey settledSurvey(const Project &project, const TransportFactory &connect, const Transports &known,
                                   const SurveyOptions &options,
                                   const std::function<void(const QString &what)> &waiting, const std::stop_token &stop,
                                   std::chrono::seconds limit = std::chrono::seconds(60));

} // namespace howdah
