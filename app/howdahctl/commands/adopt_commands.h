#pragma once

#include "app/howdahctl/arguments.h"

#include "core/adopt/adoption.h"

namespace howdah::ctl {

/// `adopt` and `give-back`. It holds what their arguments are read into, and so outlives the parsing.
class AdoptCommands {
public:
    AdoptCommands(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code);

private:
    [[nodiscard]] int adopt() const;
    [[nodiscard]] int giveBack() const;

    CommonOptions &common_;
    AdoptionWish wish_;
    QString output_;
};

} // namespace howdah::ctl
