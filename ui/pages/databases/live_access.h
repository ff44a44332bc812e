#pragma once

#include "core/workflow/users/access_report.h"
#include "ui/document/workspace.h"

namespace howdah::ui {

/// The users and rules of the running cluster, read on request.
class LiveAccess final : public QObject {
    Q_OBJECT

public:
    struct Reading {
        AccessReport report;
        ClusterFacts facts;
        QDateTime when;
    };

    explicit LiveAccess(Workspace &workspace, QObject *parent = nullptr);

    /// Does nothing for a cluster that has not been deployed. While a reading is under way, another one follows it.
    void read();
    [[nodiscard]] bool isReading() const { return work_.isRunning(); }
    /// Absent until the first reading has ended, and again once the hosts have been changed.
    [[nodiscard]] const std::optional<Reading> &reading() const { return reading_; }
    void setReading(std::optional<Reading> reading);

Q_SIGNALS:
    void changed();

private:
    Workspace &workspace_;
    std::optional<Reading> reading_;
    bool isOutdated_ = false; ///< the reading that is under way
    bool readsAgain_ = false;
    Background work_; // last: its thread ends first
};

} // namespace howdah::ui
