#pragma once

#include "core/run/journal/time_left.h"
#include "ui/document/run_history.h"
#include "ui/run/run_result.h"

#include <QPointer>
#include <QTimer>

class QHBoxLayout;
class QProgressBar;
class QScrollArea;

namespace howdah::ui {

class LaneView;
class LogArea;
class StepBar;

/// A run as it happens or has happened: counts, a timeline for each host, failures, the result, and the logs of every host.
class RunView final : public QWidget {
    Q_OBJECT

public:
    explicit RunView(Workspace &workspace, QWidget *parent = nullptr);

    /// Null shows nothing.
    void setRun(Run *run);
    [[nodiscard]] Run *run() const { return run_; }
    /// The first line; the owner adds a title at its start, and buttons at its end.
    [[nodiscard]] QHBoxLayout *head() const { return head_; }
    [[nodiscard]] RunResult *result() const { return result_; }
    [[nodiscard]] LogArea *logs() const { return logs_; }
    void setLogsVisible(bool visible);
    /// For a low panel: only the hosts that have steps, and no timeline beside a result unless the logs are shown.
    void setBrief() { isBrief_ = true; }

Q_SIGNALS:
    void logsRequested(); ///< while they are hidden
    void finished();      ///< the run that is shown

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void begin();
    void take(const std::vector<RunEvent> &events);
    void refresh();
    void refreshHead();
    void shareHeight();
    void showStep(const QString &host, const QString &step);
    [[nodiscard]] QString clockText(qint64 now) const;
    void askToStop();

    Workspace &workspace_;
    QPointer<Run> run_;
    bool isBrief_ = false;
    TimeLeft left_;
    RunHistory history_;
    RunTimeline timeline_;
    std::vector<Failure> failures_;

    QHBoxLayout *head_;
    QLabel *progress_;
    QLabel *clock_;
    QPushButton *stop_;
    StepBar *bar_;
    QProgressBar *transfer_;
    RunResult *result_;
    LaneView *lanes_;
    QScrollArea *overview_ = nullptr;
    LogArea *logs_;
    QTimer tick_;
};

} // namespace howdah::ui
