#pragma once

#include "ui/document/workspace.h"

#include <QWidget>

#include <map>

namespace howdah::ui {

class HistoryKeeper;
class MonitorTab;

/// Overview, Events, Charts, Activity and Logs. A tab is created when it is first opened, and polls only while it is on the screen.
class MonitorTabs final : public QWidget {
    Q_OBJECT

public:
    enum Tab { Overview, Events, Charts, Activity, Logs };

    /// `figures` and `viewSwitch` are shown above `overview`.
    MonitorTabs(Workspace &workspace, QWidget *overview, QWidget *figures, QWidget *viewSwitch,
                QWidget *parent = nullptr);

    [[nodiscard]] Tab current() const { return current_; }
    void setCurrent(Tab tab);
    void showLogs(const QString &host, const QDateTime &until = {}, const QDateTime &from = {}); ///< "" = all hosts
    /// Activity shows this host if it is a database host, and otherwise follows the leader.
    void setSelectedHost(const QString &host);
    void setReadOnly(bool readOnly);
    /// A layout would take the height of wrapped text as a minimum, and squeeze the Operations panel.
    [[nodiscard]] bool hasHeightForWidth() const override { return false; }

Q_SIGNALS:
    void currentChanged();
    void memberChosen(const QString &member); ///< on the Activity tab

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    MonitorTab *pageOf(Tab tab);
    void followProject();
    void showCurrent();

    Workspace &workspace_;
    HistoryKeeper *history_;
    Tab current_ = Overview;
    QWidget *overview_;
    std::map<Tab, MonitorTab *> pages_;
    Project project_; ///< that the pages were created for
    QString selected_;
    bool readOnly_ = false;
    bool onScreen_ = false; ///< unlike isVisible(), false while the window is minimized
};

} // namespace howdah::ui
