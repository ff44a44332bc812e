#pragma once

#include "ui/document/background.h"
#include "ui/run/run_timeline.h"
#include "ui/widgets/viewers/log_view.h"

#include <QWidget>

class QAbstractButton;
class QButtonGroup;
class QCheckBox;
class QGridLayout;
class QLabel;
class QLineEdit;
class QStackedWidget;
class QTabWidget;

namespace howdah::ui {

class HostLog;

/// The logs of all hosts of a run: in a grid, in tabs, or merged by time; with one search, one filter, and saving for all of them.
class LogArea final : public QWidget {
    Q_OBJECT

public:
    enum class Mode { Grid, Tabs, Merged };

    explicit LogArea(QWidget *parent = nullptr);

    /// Empties everything and makes a log a host.
    void setHosts(const QStringList &hosts);
    void append(const QString &host, std::span<const LogLine> lines);
    void refresh(const RunTimeline &timeline);

    /// The default is Grid. Tabs take its place while a pane would have fewer than 60 columns or six lines.
    void setMode(Mode mode);
    [[nodiscard]] Mode mode() const { return mode_; } ///< as shown
    [[nodiscard]] HostLog *log(const QString &host) const;
    [[nodiscard]] LogView *merged() const { return merged_; }
    /// The height at which a tab shows twelve lines, and a grid of two rows fits.
    [[nodiscard]] int comfortableHeight() const;
    void showHost(const QString &host);
    /// Goes to the first line of a step, by the text that its start has.
    void showStep(const QString &host, const QString &startText);
    void saveAs(); ///< asks for a file
    void focusSearch();
    void findNext(bool backwards);

    void writeTo(const QString &path); ///< in the background; the bar says how it went

protected:
    void resizeEvent(QResizeEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    [[nodiscard]] int gridColumns() const; ///< 0 = the grid does not fit
    [[nodiscard]] bool hasNarrowPanes() const;
    void arrange();
    void fillGrid(int columns);
    void fillTabs();
    void updateTab(HostLog *log);
    [[nodiscard]] std::vector<LogView *> views() const; ///< of the mode, in reading order
    [[nodiscard]] LogView *currentView() const;
    void searchEnded(bool found);

    std::vector<HostLog *> logs_;
    LogView *merged_;
    QButtonGroup *modes_;
    QLineEdit *search_;
    QCheckBox *filter_;
    QCheckBox *wrap_;
    QLabel *note_;
    QGridLayout *grid_;
    QTabWidget *tabs_;
    QStackedWidget *stack_;
    Mode mode_ = Mode::Tabs;
    Mode chosen_ = Mode::Grid;
    int columns_ = 0; ///< of the grid; 0 = the logs are not in it
    HostLog *firstFailed_ = nullptr;
    LogView *searching_ = nullptr;
    int searchTries_ = 0;
    bool backwards_ = false;
    Background saving_; // last: its thread ends first
};

} // namespace howdah::ui
