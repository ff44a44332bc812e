#pragma once

#include "core/cluster/discovery/running_cluster.h"
#include "ui/document/background.h"
#include "ui/document/workspace.h"

#include <QDialog>

class QLabel;
class QLineEdit;
class QPushButton;
class QSpinBox;
class QStackedWidget;

namespace howdah::ui {

class InlineQuestion;
class PathField;
class SummaryView;

/// Makes a project of what runs already and Howdah did not deploy, by asking it over SSH. Nothing is changed anywhere. Opened with open().
class ConnectDialog final : public QDialog {
    Q_OBJECT

public:
    enum class Aim {
        Watch,   ///< a cluster of Patroni: one member is asked for all of them
        TakeOver ///< a PostgreSQL, alone or with its standbys
    };

    /// Uses the workspace's way to the hosts and its questions; not its document.
    explicit ConnectDialog(Workspace &workspace, QWidget *parent = nullptr, Aim aim = Aim::Watch);

    void done(int result) override;

Q_SIGNALS:
    void connected(const howdah::Project &project); ///< never saved; the dialog is closed

private:
    enum class Phase { Asking, Running, Found };

    [[nodiscard]] QWidget *makeForm();
    void go();
    void start();
    void lookForBalancers();
    void setPhase(Phase phase);
    void showResult(const Result<RunningCluster> &result);
    [[nodiscard]] HostAddress hostAddress() const;

    Workspace &workspace_;
    const bool takesOver_;
    QLineEdit *address_;
    QLineEdit *user_;
    QSpinBox *port_;
    PathField *key_;
    QLineEdit *jump_;
    QSpinBox *service_; ///< the port of Patroni's REST API, or of PostgreSQL
    QStackedWidget *result_;
    QLabel *hint_;
    InlineQuestion *failure_;
    InlineQuestion *balancers_;
    SummaryView *summary_;
    QPushButton *go_;
    Phase phase_ = Phase::Asking;
    RunningCluster found_; ///< last
    Background work_;      // last: its thread ends first
};

} // namespace howdah::ui
