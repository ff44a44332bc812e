#pragma once

#include "app/howdahctl/arguments.h"
#include "app/howdahctl/commands/extract_options.h"

#include "core/workflow/restore/recover/recovery_picture.h"

namespace howdah::ctl {

/// The options that select a recovery target. Must outlive the parsing.
class TargetOptions {
public:
    TargetOptions() = default;
    Q_DISABLE_COPY_MOVE(TargetOptions)

    void addTo(CLI::App *command, Arguments &arguments);
    /// Requires the option --table.
    void addBeforeDrop(CLI::App *command);
    [[nodiscard]] bool isGiven() const; ///< any of the options
    /// A usage error unless exactly one valid target was given.
    [[nodiscard]] Result<RecoveryTarget> target() const;

private:
    std::vector<std::pair<const CLI::Option *, TargetKind>> options_;
    QString text_;
    bool exclusive_ = false;
};

/// Must outlive the parsing; its callback leaves the exit code in `code`.
class RestoreCommand {
public:
    RestoreCommand(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code);

private:
    TargetOptions target_;
    ExtractOptions extract_;
    RestoreOrder order_;
};

} // namespace howdah::ctl
