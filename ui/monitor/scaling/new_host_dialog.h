#pragma once

#include "ui/monitor/operations/operation_frame.h"
#include "ui/monitor/scaling/scaling_checks.h"
#include "ui/widgets/state.h"

class QComboBox;
class QLabel;
class QLineEdit;
class QPushButton;

namespace howdah::ui {

class NewHostDisks;
class StateIcon;

/// Add replica and Replace host: asks for the new host, checks it, and makes one undoable edit of the project. It changes no host; the
/// deployment after Review does.
class NewHostDialog final : public OperationFrame {
    Q_OBJECT

public:
    enum class Task { AddReplica, ReplaceHost };

    /// `selected`: the host that is selected in Monitor.
    NewHostDialog(Workspace &workspace, Task task, const QString &selected = {}, QWidget *parent = nullptr);

    /// The result of a check: the facts of the new host and, for the size of its disks, of another member.
    void showFacts(const Result<ClusterFacts> &facts);
    void reject() override;

Q_SIGNALS:
    void reviewRequested(); ///< after the edit
    /// Instead, for a replaced host that is reachable: the edit only added the new host, and Remove host does the rest.
    void replacementRequested(const QString &host, const QString &successor);
    void switchoverRequested();

private:
    void fillForm(Task task, const QString &selected);
    void suggestHost();
    void forgetCheck();
    void checkHost();
    void refresh();
    void showStatus(State state, const QString &text);
    void showError(const Error &error);
    void confirmed(const Consent &consent) override;
    [[nodiscard]] const Project &project() const { return workspace().document.project(); }
    [[nodiscard]] QString replaced() const; ///< empty for Add replica
    [[nodiscard]] Host enteredHost() const; ///< without devices

    QComboBox *replaced_ = nullptr;
    QLineEdit *name_;
    QLineEdit *address_;
    QLineEdit *clusterAddress_ = nullptr; ///< only if the project uses cluster addresses
    QLineEdit *user_;
    NewHostDisks *disks_ = nullptr;
    QPushButton *check_;
    StateIcon *state_;
    QLabel *status_;
    QPushButton *switchover_;
    std::optional<HostFacts> facts_; ///< of the entered host, after a successful check
    int input_ = 0;                  ///< counts edits; the result of a check of older input is dropped
    bool checkAgain_ = false;        ///< requested while a cancelled check was ending
    int checkedInput_ = 0;
    Background work_; // last: its thread ends first
};

} // namespace howdah::ui
