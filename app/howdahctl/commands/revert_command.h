#pragma once

#include "app/howdahctl/session.h"

namespace howdah::ctl {

/// Reverts the session's project, and lists what that does. `save` then writes the project file. Returns an exit code if
/// there is nothing to deploy.
[[nodiscard]] std::optional<int> prepareRevert(Session &session, int revision, const QString &setting,
                                               std::function<Result<>()> &save);

/// `history --revisions`.
int showRevisions(const CommonOptions &common);
/// The revisions as text, over the connections of `known`. Prints nothing if the hosts have no record.
void printRevisions(const Session &session, const Transports &known);

} // namespace howdah::ctl
