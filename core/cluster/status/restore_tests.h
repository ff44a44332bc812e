#pragma once

#include "core/cluster/status/cluster_status.h"

#include <QJsonArray>

namespace howdah {

/// Reads the record that a member keeps for one repository (howdah.restore_test.record). It is untrusted
/// input: a run that is malformed, or that finished well after `now`, is left out. `now` may be invalid.
[[nodiscard]] RestoreTestStatus parseRestoreTestRecord(const QByteArray &json, const QDateTime &now = {},
                                                       const QString &location = {});

/// For each repository, the latest runs that any member has recorded. Pure.
[[nodiscard]] std::vector<RestoreTestStatus> restoreTestsOf(const Project &project, const ClusterFacts &facts);

/// A member on which a test is running; "" = none.
[[nodiscard]] QString runningRestoreTest(const Project &project, const ClusterFacts &facts);

[[nodiscard]] QString name(RestoreTestResult result); ///< as in JSON: "passed"
[[nodiscard]] QJsonObject toJson(const RestoreTestRun &run);
[[nodiscard]] QJsonArray toJson(const std::vector<RestoreTestStatus> &tests);

/// What a run that passed has verified: "backup … restored on pg2 in 40 s; checks: pg_amcheck, custom SQL".
[[nodiscard]] QString restoreTestSummary(const RestoreTestRun &run);
/// Why a run did not pass, without the host's own text: "the backup is damaged".
[[nodiscard]] QString restoreTestCause(const RestoreTestRun &run);
/// What to do about it.
[[nodiscard]] QString restoreTestAdvice(const RestoreTestRun &run);

} // namespace howdah
