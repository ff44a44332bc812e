#pragma once

#include "core/cluster/tables/vacuum_verdict.h"
#include "ui/document/background.h"

#include <QWidget>

class QComboBox;
class QLabel;
class QPushButton;
class QTreeWidget;

namespace howdah {
struct VacuumOrder;
}

namespace howdah::ui {

class SummaryHead;
class TroubleLine;
class ViewSwitch;
class Workspace;

/// Whether vacuum keeps up in one database, with its tables and indexes. It reads when it is first shown and on request. It takes the leader
/// from the workspace's monitor, and waits until that has heard from the hosts.
class TableHealthView : public QWidget {
    Q_OBJECT

public:
    explicit TableHealthView(Workspace &workspace, QWidget *parent = nullptr);

    void refresh();

protected:
    void showEvent(QShowEvent *event) override;

private:
    void readIfWanted();
    void showReading(const TableReading &reading);
    void display(std::optional<TableHealth> health, const QString &placeholder);
    void showFindings(const std::vector<VacuumFinding> &findings);
    void vacuum(const VacuumOrder &order);
    void showListing();

    Workspace &workspace_;
    std::optional<TableHealth> health_;
    bool isWanted_ = true; ///< a reading is due; the result of one that is still running is dropped
    QComboBox *database_;
    ViewSwitch *switch_;
    QPushButton *refresh_;
    QPushButton *vacuum_;
    SummaryHead *head_;
    QWidget *findings_;
    TroubleLine *trouble_;
    QTreeWidget *list_;
    QLabel *empty_;
    QLabel *note_;
    Background work_; // last: its thread ends first
};

} // namespace howdah::ui
