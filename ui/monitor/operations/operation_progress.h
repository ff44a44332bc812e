#pragma once

#include "ui/monitor/inspector/fact_grid.h"
#include "ui/monitor/operations/operation_run.h"
#include "ui/run/failure_card.h"

#include <QTimer>
#include <QWidget>

class QLabel;
class QProgressBar;
class QScrollArea;

namespace howdah::ui {

class InlineQuestion;
class RunLogs;
class StateIcon;

/// A run in its dialog: the steps with their start times, the logs of the hosts, and the result or the diagnosis of a failure.
class OperationProgress final : public QWidget {
    Q_OBJECT

public:
    enum class Logs { Folded, Shown };

    explicit OperationProgress(OperationRun &run, QWidget *parent = nullptr);

    /// Clears the view for a run that is about to start.
    void begin(const QString &title, Logs logs);
    /// Names the host of each step, for a plan whose titles do not.
    void showHosts() { showsHosts_ = true; }

private:
    void take(const std::vector<RunEvent> &events);
    void addRow(const QString &text, bool isWait = false);
    void showTransfer(const std::optional<TransferProgress> &progress, const QString &text = {});
    void showEnd();
    void showResult(const OperationEnd &end);
    void tick();
    void askForRoom();
    void showNewest();

    OperationRun &run_;
    std::vector<FactRow> rows_;
    bool showsHosts_ = false;
    bool endsWithWait_ = false;     ///< the next row replaces the last one
    std::optional<Failure> failed_; ///< the step that failed last
    StateIcon *icon_;
    QLabel *title_;
    QLabel *clock_;
    QProgressBar *transfer_;
    QLabel *transferText_;
    FactGrid *list_;
    InlineQuestion *end_;
    FailureCard *failure_;
    RunLogs *logs_;
    QScrollArea *scroll_ = nullptr;
    bool follows_ = true; ///< until the reader scrolls back
    QTimer timer_;
};

} // namespace howdah::ui
