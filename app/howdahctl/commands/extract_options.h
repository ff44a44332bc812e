#pragma once

#include "app/howdahctl/arguments.h"

namespace howdah::ctl {

/// The options of `restore` that recover one table or database. Must outlive the parsing.
class ExtractOptions {
public:
    /// After the options that they exclude.
    void addTo(CLI::App *restore, Arguments &arguments);
    [[nodiscard]] bool isGiven() const { return databaseOption_->count() > 0; }
    /// Returns the exit code.
    [[nodiscard]] int run(const CommonOptions &common, const RestoreOrder &restore) const;

private:
    CLI::Option *databaseOption_ = nullptr;
    CLI::Option *tableOption_ = nullptr;
    QString database_;
    QString table_;
    QString newName_;
    QString file_;
};

} // namespace howdah::ctl
