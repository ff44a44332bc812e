#pragma once

#include "app/howdahctl/arguments.h"

#include "core/base/result.h"
#include "core/base/secret.h"

namespace howdah {
struct Kit;
} // namespace howdah

namespace howdah::ctl {

/// `save-kit`, `open-kit`, `check-kit` and `runbook`. Must outlive the parsing; its callbacks leave the exit code in `code`.
class KitCommands {
public:
    KitCommands(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code);

private:
    void addOpen(CLI::App &app, Arguments &arguments, int &code);
    [[nodiscard]] Result<Secret> passphrase(bool isNew) const;
    [[nodiscard]] Result<> save() const;
    [[nodiscard]] Result<> open() const;
    [[nodiscard]] Result<Kit> rebuilt(const Kit &kit) const;

    CommonOptions &common_;
    QString kitFile_;
    QString passphraseFile_;
    bool rebuild_ = false;
    int repository_ = 1;
    std::vector<std::string> hosts_;
    std::vector<std::string> devices_;
    QString sshUser_;
    QString sshKey_;
    QString jumpHost_;
};

} // namespace howdah::ctl
