#pragma once

#include "ui/run/run_timeline.h"

#include <QWidget>

class QPushButton;
class QVBoxLayout;

namespace howdah::ui {

class ElidedLabel;
class LogArea;

/// Deploy's per-host log panes for a dialog, which can be folded away, and the button that opens the run log. Hidden until a plan starts.
class RunLogs final : public QWidget {
    Q_OBJECT

public:
    explicit RunLogs(QWidget *parent = nullptr);

    void reset(bool folded);
    void setPlan(const Project &project, const Plan &plan);
    void append(const std::vector<RunEvent> &events);
    /// `error`: why the file is missing or incomplete.
    void setRunLog(const QString &path, const QString &error);
    void showStep(const QString &host, const QString &step);
    void saveAs();

    [[nodiscard]] bool isFolded() const;
    [[nodiscard]] const RunTimeline &timeline() const { return timeline_; }

Q_SIGNALS:
    void foldChanged();

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void applyFold();

    RunTimeline timeline_;
    QString runLog_;
    QVBoxLayout *layout_;
    QPushButton *unfold_;
    ElidedLabel *path_;
    QPushButton *open_;
    LogArea *panes_ = nullptr; ///< created for the first plan; most dialogs are closed without a run
};

} // namespace howdah::ui
