#pragma once

#include "core/workflow/workflow.h"

namespace howdah {

/// The answer to "may this host go down now?"
struct HostVerdict {
    enum class Answer {
        Yes,
        AfterTakeOut, ///< it is the leader
        No
    };
    Answer answer = Answer::Yes;
    std::vector<Condition> conditions; ///< strictest first; a warning alone does not make it a no
};

/// `snapshot` has the facts of surveyServices(). Pure. Error: the project has no such host, or it has not answered.
[[nodiscard]] Result<HostVerdict> mayGoDown(const Snapshot &snapshot, const QString &host);

} // namespace howdah
