#pragma once

#include "app/howdahctl/arguments.h"

#include "core/workflow/migrate/migration_order.h"

namespace howdah::ctl {

/// Must outlive the parsing; its callback leaves the exit code in `code`.
class MigrateCommand {
public:
    MigrateCommand(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code);

private:
    [[nodiscard]] int run();

    const CommonOptions &common_;
    MigrationOrder order_;
    bool hasNewPassword_ = false;
    QString action_;
    QString comparison_;
    std::vector<std::string> databases_;
    std::vector<std::string> accepted_;
};

} // namespace howdah::ctl
