#pragma once

#include "core/workflow/pull/deployment_history.h"
#include "ui/document/workspace.h"

#include <QDialog>

class QLabel;
class QPushButton;
class QTreeWidget;

namespace howdah::ui {

class InlineQuestion;

/// The revisions in the deployment record with their changed values, newest first. It needs no running member.
class HistoryDialog final : public QDialog {
    Q_OBJECT

public:
    explicit HistoryDialog(Workspace &workspace, QWidget *parent = nullptr);

    /// The revision that is selected once the record is read; 0 = the one before the latest.
    void prefer(int revision) { preferred_ = revision; }
    /// Reads the record in the background.
    void reload();
    void setHistory(const Result<DeploymentHistory> &history);
    void reject() override;

Q_SIGNALS:
    /// The dialog has closed, and the project is still unchanged.
    void revertChosen(const howdah::Revert &revert);

private:
    void addRevision(const Revision &revision);
    [[nodiscard]] int selectedRevision() const;    ///< to return to; 0 = none
    [[nodiscard]] QString selectedSetting() const; ///< "" = a whole revision
    void showSelected();
    void showProblem(const Error &error);
    void revert();

    Workspace &workspace_;
    std::optional<DeploymentHistory> history_;
    int preferred_ = 0;
    QLabel *status_;
    QTreeWidget *table_;
    InlineQuestion *problem_;
    QPushButton *reload_;
    QPushButton *revert_;
    Background reading_; // last: its thread ends first
};

} // namespace howdah::ui
