#pragma once

#include "ui/document/workspace.h"
#include "ui/widgets/page.h"
#include "ui/wizard/hosts/host_list.h"

#include <QPointer>

class QPushButton;

namespace howdah::ui {

class AccessForm;
class AutomaticCheck;
class ChangedKeyCard;
class DetailsCard;
class Fold;
class HostTable;
class Popover;
class QuestionStack;
class ReachCard;

/// The cluster name, the hosts and their roles, how they are reached, and what the check found. Changes nothing on any host.
class HostsPage final : public Page {
    Q_OBJECT

public:
    explicit HostsPage(Workspace &workspace, QWidget *parent = nullptr);
    ~HostsPage() override;

    /// What Check hosts does; the window offers it elsewhere too. Stops a check that is running.
    void toggleCheck();

Q_SIGNALS:
    void importRequested(); ///< an Ansible inventory: the window asks for the file

protected:
    void showEvent(QShowEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    enum class Shown { Host, Cell };

    void buildHead();
    void buildBody();
    void followProject();
    void followCheck();
    void followReach();
    void addHost();
    void addHosts(const std::vector<ListedHost> &hosts);
    void pasteHosts();
    void openPasteDialog(const QString &text);
    void openOptions(int row);
    void openAccess(const QString &name); ///< the user and key that this host uses
    void showDetails();
    void showFirstProblem();
    void fitTable();
    [[nodiscard]] int rowOf(const QString &name) const; ///< -1 if there is no such host

    Workspace &workspace_;
    AutomaticCheck *automatic_;
    AccessForm *access_;
    HostTable *table_;
    QuestionStack *questions_;
    ChangedKeyCard *changedKey_;
    ReachCard *reach_;
    Fold *reachFold_;
    bool wasBlocked_ = false;
    DetailsCard *details_;
    QPushButton *check_;
    QPointer<Popover> form_;
    Shown shown_ = Shown::Host;
    std::size_t hosts_ = 0;
};

} // namespace howdah::ui
