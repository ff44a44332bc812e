#pragma once

#include "ui/document/workspace.h"

#include <QSet>
#include <QTimer>

class QWidget;

namespace howdah::ui {

/// Removes check results whose input has changed, and repeats the check once the user has stopped typing. It starts nothing until the
/// user has checked this project's hosts once, and it does not retry a refused login whose settings are unchanged.
class AutomaticCheck final : public QObject {
    Q_OBJECT

public:
    /// `page` is the Hosts page, and owns it.
    AutomaticCheck(Workspace &workspace, QWidget &page);

    /// The check that the user requested: it contacts every host.
    void checkAll();
    /// Checks all hosts if they have not been checked, and their addresses and logins are valid.
    void checkFirstTime();
    /// Call it when the page is shown.
    void resume();
    [[nodiscard]] bool isScheduled() const { return timer_.isActive(); }

private:
    void followProject();
    void removeStaleResults();
    void startIfReady();
    void start(const QMap<QString, Error> &skipped);

    Workspace &workspace_;
    QWidget &page_;
    QTimer timer_;
    Project previous_;
    QString checkedId_;          ///< of the project whose hosts the user has checked
    QSet<QString> changedHosts_; ///< added, or given another address or SSH settings, since the last check began
    bool corrected_ = false;     ///< a host was edited or added on the page, or the input of a problem has changed
};

} // namespace howdah::ui
