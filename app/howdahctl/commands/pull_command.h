#pragma once

#include "app/howdahctl/arguments.h"

#include "core/workflow/pull/pull.h"

namespace howdah::ctl {

/// `pull`. It holds the parsed arguments, so it must outlive the parsing.
class PullCommand {
public:
    PullCommand(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code);

private:
    [[nodiscard]] int create() const;
    [[nodiscard]] int merge() const;

    CommonOptions &common_;
    PullSource source_;
    bool keepsFormerDefaults_ = false;
};

} // namespace howdah::ctl
