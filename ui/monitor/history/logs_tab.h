#pragma once

#include "core/history/log_watch.h"
#include "core/history/repeat_folder.h"
#include "ui/document/background.h"
#include "ui/document/workspace.h"
#include "ui/monitor/monitor_tab.h"
#include "ui/widgets/viewers/log_buffer.h"

#include <QTimer>

class QComboBox;
class QLabel;
class QLineEdit;
class QPushButton;

namespace howdah::ui {

class LogView;
class TroubleLine;

/// The systemd journals of the cluster's services, merged into one log that is followed live or read up to a given time.
class LogsTab final : public MonitorTab {
    Q_OBJECT

public:
    /// `host`: whose lines are shown at first; "" = all hosts'.
    LogsTab(Workspace &workspace, const QString &host, QWidget *parent = nullptr);

    /// Shows all services of this host; "" = of all hosts. Without `until`, it follows them. It scrolls to `from`.
    void showHost(const QString &host, const QDateTime &until = {}, const QDateTime &from = {});
    void read(); ///< anew, as the fields say
    void showNews(LogWatch::News news);

protected:
    void startPolling() override;
    void stopPolling() override;
    [[nodiscard]] const Background &worker() const override { return work_; }

private:
    [[nodiscard]] QLayout *makeChoices(const QString &host);
    [[nodiscard]] QLayout *makeSearch();
    void readTypedMoment();
    void scrollToTarget();
    void showLines(std::size_t first);

    Workspace &workspace_;
    const Project project_;
    QComboBox *host_;
    QComboBox *unit_;
    QLineEdit *moment_;
    QPushButton *earlier_;
    QLabel *status_;
    TroubleLine *trouble_;
    LogView *log_;
    QDateTime until_;        ///< invalid = now, and what comes
    QDateTime scrollTarget_; ///< for the end of the next read
    MergedLog merged_;
    RepeatFolder folder_;
    bool folds_ = true;
    qint64 midnight_ = 0;            ///< the end of the day of the last line that is shown
    QMap<quint8, LineLevel> levels_; ///< of each host's last line
    QTimer drain_;
    bool again_ = false;      ///< something else was chosen while hosts are read
    bool isComplete_ = false; ///< the lines up to until_ have been read, so they survive a visit to another tab
    std::unique_ptr<LogWatch> watch_;
    Background work_; // last: its thread ends first
};

} // namespace howdah::ui
