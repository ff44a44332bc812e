#pragma once

#include "ui/document/workspace.h"
#include "ui/widgets/page.h"

class QLabel;
class QPushButton;
class QTableView;

namespace howdah::ui {

class BackupModel;
class EventLanes;
class RestoreTestBar;
class SummaryHead;

/// To which moments the cluster's backups lead back, and the backups themselves.
class BackupView final : public Page {
    Q_OBJECT

public:
    explicit BackupView(Workspace &workspace, QWidget *parent = nullptr);

    void setReadOnly(bool readOnly);
    void refresh();

Q_SIGNALS:
    void backupRequested();
    void testRequested();
    /// To what was chosen on the page, UTC; invalid = nothing was.
    void restoreRequested(const QDateTime &moment);
    void settingsRequested(); ///< schedule, retention, repository

private:
    void showSummary();
    void showChosen();
    [[nodiscard]] QDateTime chosenMoment() const;

    Workspace &workspace_;
    bool readOnly_ = false;
    QPushButton *backUp_;
    QPushButton *restore_;
    QPushButton *settings_;
    SummaryHead *head_;
    RestoreTestBar *tests_;
    QWidget *list_;
    EventLanes *lanes_;
    BackupModel *model_;
    QTableView *table_;
    QLabel *chosen_;
};

} // namespace howdah::ui
