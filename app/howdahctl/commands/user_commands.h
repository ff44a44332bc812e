#pragma once

#include "app/howdahctl/arguments.h"
#include "app/howdahctl/session.h"

#include "core/workflow/deploy/secret_changes.h"

namespace howdah::ctl {

/// `users` and `reach`. Must outlive the parsing; their callbacks leave the exit code in `code`.
class UserCommands {
public:
    UserCommands(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code);

private:
    QString repaired_;
    QString adopted_;
    bool showsRules_ = false;
    QString login_;
    QString database_;
    QString address_;
};

/// For `rotate --user`: edits the session's project, and sets `changes` so that the deployment saves it. Returns what to do afterward.
[[nodiscard]] Result<QString> prepareUserRotation(Session &session, const DeployOptions &options,
                                                  SecretChanges &changes);

} // namespace howdah::ctl
