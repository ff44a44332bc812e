#pragma once

#include "ui/document/workspace.h"

namespace howdah::ui {

/// Asks the hosts and their package sources what there is to update, in the background: now, and once more when an update that was agreed to is due.
class UpdateLook final : public QObject {
    Q_OBJECT

public:
    explicit UpdateLook(Workspace &workspace, QObject *parent = nullptr) : QObject(parent), workspace_(workspace) {}

    /// Neither while it is running.
    void start();
    /// Waits for the window of `agreed`. What is found then has an error where it would bring other versions.
    void startWhenDue(const ComparedPlan &agreed);
    [[nodiscard]] bool isRunning() const { return work_.isRunning(); }
    void requestStop() { work_.requestStop(); }

Q_SIGNALS:
    void waiting(const QString &what);
    /// Without a plan yet: that depends on what is wished.
    void found(const howdah::ui::ComparedPlan &hosts);

private:
    [[nodiscard]] ComparedPlan look(const Project &project, const Secrets &secrets, const std::stop_token &stop);

    Workspace &workspace_;
    const Access access_ = workspace_.access();
    Background work_; // last: its thread ends first
};

} // namespace howdah::ui
