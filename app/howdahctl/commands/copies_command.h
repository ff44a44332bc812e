#pragma once

#include "app/howdahctl/arguments.h"

namespace howdah::ctl {

/// `copies`. Must outlive the parsing; its callback leaves the exit code in `code`.
class CopiesCommand {
public:
    CopiesCommand(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code);

private:
    QString name_; ///< of the copy to open, close or remove
    int hours_;
};

} // namespace howdah::ctl
