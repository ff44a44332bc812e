#pragma once

#include "core/run/journal/journal_folder.h"
#include "ui/run/run_view.h"
#include "ui/widgets/state.h"

#include <QFrame>

class QComboBox;

namespace howdah::ui {

/// The running and past runs of a cluster: those of this window, and those that have a run log on this computer. Hidden until it is opened.
class OperationsPanel final : public QFrame {
    Q_OBJECT

public:
    explicit OperationsPanel(Workspace &workspace, QWidget *parent = nullptr);

    /// Null = the newest that is running, otherwise the newest.
    void open(Run *run = nullptr);
    /// Closes the panel if it shows only a success, which must not stand beside a newer problem.
    void hideSuccess();
    [[nodiscard]] bool showsLogs() const;
    [[nodiscard]] bool showsSnippets() const;
    [[nodiscard]] RunView *view() const { return view_; }

Q_SIGNALS:
    void succeeded(const QString &line); ///< the panel has closed, or shows the next run
    void shapeChanged();                 ///< it or its logs were opened or closed, or it shows another run

private:
    struct Entry {
        QPointer<Run> run; ///< null for a run log
        RunLogFile file;
        std::optional<State> fault{}; ///< of a past run
    };

    [[nodiscard]] static std::vector<Entry> recentRunLogs(const QString &cluster);
    void closePanel();
    void closeAfterSuccess();
    void fill();
    void showChosen();

    Workspace &workspace_;
    std::vector<Entry> entries_; ///< newest first
    std::vector<Entry> files_;
    QString loaded_; ///< the run log in past_
    Run past_;
    QComboBox *choice_;
    RunView *view_;
    QPushButton *logs_;
    QPushButton *runLog_;
    Background listing_;
    Background reading_; // last: the threads end first
};

} // namespace howdah::ui
