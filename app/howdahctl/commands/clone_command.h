#pragma once

#include "app/howdahctl/commands/restore_command.h"
#include "core/secrets/secret_store.h"

namespace howdah::ctl {

/// Must outlive the parsing; its callback leaves the exit code in `code`.
class CloneCommand {
public:
    CloneCommand(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code);

private:
    [[nodiscard]] Result<> run() const;
    [[nodiscard]] Result<Secrets> readSourceSecrets(const Project &source) const;

    const CommonOptions &common_;
    TargetOptions target_;
    QString sourceFile_;
    QString sourceSecretsFile_;
    int repository_ = 1;
};

} // namespace howdah::ctl
