#pragma once

#include "core/workflow/pull/pull.h"
#include "ui/document/background.h"
#include "ui/document/workspace.h"

#include <QDialog>

class QCheckBox;
class QLabel;
class QLineEdit;
class QPushButton;
class QSpinBox;
class QStackedWidget;

namespace howdah::ui {

class InlineQuestion;
class PathField;
class SummaryView;

/// Creates a project from a running cluster or server, over SSH. No host is changed. Opened with open().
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
    /// The dialog is closed. The receiver opens the unsaved project in the workspace, whose vault then gets the requested secrets.
    void connected(const howdah::Project &project);

private:
    enum class Phase { Asking, Running, Found };

    [[nodiscard]] QWidget *makeForm();
    void go();
    void start();
    void lookForBalancers();
    void setPhase(Phase phase);
    void showResult(const Result<Pulled> &result);
    [[nodiscard]] HostAddress hostAddress() const;

    Workspace &workspace_;
    const bool takesOver_;
    QLineEdit *address_;
    QLineEdit *user_;
    QSpinBox *port_;
    PathField *key_;
    QLineEdit *jump_;
    QSpinBox *service_; ///< the port of Patroni's REST API, or of PostgreSQL
    QCheckBox *withSecrets_;
    QStackedWidget *result_;
    QLabel *hint_;
    InlineQuestion *failure_;
    InlineQuestion *balancers_;
    SummaryView *summary_;
    QPushButton *go_;
    Phase phase_ = Phase::Asking;
    Pulled found_;    ///< last
    Background work_; // last: its thread ends first
};

} // namespace howdah::ui
