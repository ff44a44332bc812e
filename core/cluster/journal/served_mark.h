#pragma once

#include <QString>

namespace howdah {

// A file beside a cluster's journal on this computer: a run of the command line has left it with a leader, or Connect has found it running.
// So the window knows, before any host has answered, that the project is no mere design. Without the file it only begins on another page.

void markAsServed(const QString &projectId);
[[nodiscard]] bool isMarkedAsServed(const QString &projectId);

} // namespace howdah
