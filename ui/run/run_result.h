#pragma once

#include "ui/document/workspace.h"
#include "ui/run/failure_card.h"
#include "ui/run/run_timeline.h"
#include "ui/theme/tokens.h"

#include <QWidget>

namespace howdah::ui {

class ResultCard;

/// The failures of a run, and at its end the result with what can be done next. Hidden while there is neither.
class RunResult final : public QWidget {
    Q_OBJECT

public:
    explicit RunResult(Workspace &workspace, QWidget *parent = nullptr);

    void reset();
    /// `failures`: of the steps so far.
    void setRun(const Run &run, const RunTimeline &timeline, std::vector<Failure> failures);
    [[nodiscard]] FailureCard *failures() const { return failures_; }
    /// For a result that is shown outside Monitor.
    void offerMonitor() { offersMonitor_ = true; }

Q_SIGNALS:
    void resumeRequested();         ///< of the deployment: compare again, and run what is left
    void told(const QString &text); ///< what a button has done

private:
    void showFailures(const Run &run, std::vector<Failure> failures);
    void showEnd(const Run &run, const RunEnd &end, const RunTimeline &timeline);
    void showStopped(const Run &run, const RunEnd &end, const RunTimeline &timeline);
    void showVerified(const Run &run, const RunEnd &end);
    void showUnverified(const Project &project, const RunEnd &end);
    void show(Tone tone, const QString &headline, const Advice &detail);
    void offerResume(const QString &text);
    void offerReport();

    Workspace &workspace_;
    ResultCard *result_;
    FailureCard *failures_;
    bool offersMonitor_ = false;
    bool isAnnounced_ = false;
    bool isFinal_ = false; ///< the failures are those of a run that has ended
};

} // namespace howdah::ui
