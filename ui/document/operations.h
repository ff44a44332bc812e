#pragma once

#include "ui/document/run.h"

#include <QStringList>

namespace howdah::ui {

/// The window's runs on a live cluster, apart from its Deployment. They outlive the dialogs that start them.
class Operations final : public QObject {
    Q_OBJECT

public:
    using QObject::QObject;

    /// Takes a run that has just been started. The oldest finished ones are dropped; their run logs remain.
    void add(std::unique_ptr<Run> run);
    [[nodiscard]] const std::vector<std::unique_ptr<Run>> &runs() const { return runs_; } ///< oldest first
    /// Of those that are running.
    [[nodiscard]] QStringList titles() const;
    /// Asks all of them to end at their next good place.
    void requestStop();
    /// Not while one is running.
    void clear();

Q_SIGNALS:
    void changed();
    void ended();                             ///< nothing is under way any more
    void showRequested(howdah::ui::Run *run); ///< the user has started it

private:
    std::vector<std::unique_ptr<Run>> runs_;
};

} // namespace howdah::ui
