#pragma once

#include "ui/monitor/operations/operation_run.h"

#include <QDateTime>
#include <QPointer>
#include <QTimer>

namespace howdah::ui {

/// Ends a pause of automatic failover at the time that was promised, and tries again each minute until it is so. Only while the cluster is
/// watched: what is not seen is not changed. The promise is kept in the settings of the program, so that the next window that watches the
/// cluster goes on with it; one that is overdue by then is left to the person. So is a cluster with a second writable member.
class PauseKeeper final : public QObject {
    Q_OBJECT

public:
    explicit PauseKeeper(Workspace &workspace, QObject *parent = nullptr);

    void resumeAfter(std::chrono::milliseconds time);
    void resumeNow();
    void forget();
    [[nodiscard]] QDateTime resumesAt() const { return resumesAt_; } ///< UTC; invalid = nothing was promised

Q_SIGNALS:
    void changed();
    void resumed(const QString &text); ///< how it ended

private:
    void resume();
    void takeUp();

    Workspace &workspace_;
    QPointer<Run> run_;
    QTimer timer_;
    QDateTime resumesAt_;
    QString project_;      ///< id of the one whose cluster is paused
    bool wasSeen_ = false; ///< the pause, in the cluster
};

} // namespace howdah::ui
