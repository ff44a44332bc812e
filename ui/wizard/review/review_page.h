#pragma once

#include "core/plan/summary/plan_summary.h"
#include "ui/document/run_history.h"
#include "ui/document/workspace.h"
#include "ui/widgets/page.h"
#include "ui/wizard/review/deploy_gate.h"

#include <QTimer>

class QLabel;
class QLineEdit;
class QPushButton;
class QSortFilterProxyModel;
class QTabWidget;
class QTreeView;

namespace howdah::ui {

class Card;
class EmptyText;
class GateList;
class InlineQuestion;
class NewDefaultsCard;
class StaleFilesCard;
class ItemView;
class PlanModel;
class PlanSummaryView;

/// The summary of a deployment, its files and commands, and the button that starts it.
class ReviewPage final : public Page {
    Q_OBJECT

public:
    explicit ReviewPage(Workspace &workspace, QWidget *parent = nullptr);

    [[nodiscard]] bool canDeploy() const { return gate_.open; }
    [[nodiscard]] QString deployReason() const { return gate_.reason; }
    /// The one way to deploy. Whoever holds the page may put it where the way goes on.
    [[nodiscard]] QPushButton *deployButton() const { return deploy_; }
    void compare();
    void exportPlan();
    /// As the button does: emits one of the first two signals.
    void deploy();

Q_SIGNALS:
    void confirmationRequested();
    /// For a plan without steps, which is only verified.
    void verificationRequested(std::shared_ptr<const howdah::ui::ComparedPlan> compared);
    /// The page of the deployment that is going on is wanted.
    void runRequested();

protected:
    void showEvent(QShowEvent *event) override;

private:
    void makeHead();
    [[nodiscard]] QWidget *makeSummaryTab();
    [[nodiscard]] QWidget *makeProtectionCard();
    [[nodiscard]] QWidget *makeFilesTab();
    [[nodiscard]] QWidget *makeTree();
    void makeShortcuts();
    void refresh();
    void showPlan();
    void refreshButtons();
    void refreshSummary();
    void refreshNotice();
    void showItems();
    [[nodiscard]] QString progressText() const;
    [[nodiscard]] QString cannotCompare() const;
    [[nodiscard]] QString whyNoPlan() const; ///< "" = there is one

    Workspace &workspace_;
    DeployGate gate_;
    std::shared_ptr<const ComparedPlan> shown_;
    PlanSummary summary_;                  ///< of shown_
    std::vector<SummarySection> sections_; ///< those of `summary_` that the page shows
    QDateTime comparingSince_;

    QPushButton *compare_;
    QPushButton *export_;
    QPushButton *deploy_;
    InlineQuestion *running_;
    InlineQuestion *notice_;
    StaleFilesCard *staleFiles_;
    NewDefaultsCard *newDefaults_;
    QTabWidget *tabs_;
    QLineEdit *filter_;
    QTreeView *tree_;
    EmptyText *nothing_ = nullptr; ///< in the tree
    Card *notes_ = nullptr;
    PlanModel *plan_;
    QSortFilterProxyModel *filtered_;
    ItemView *first_;
    ItemView *second_;
    PlanSummaryView *summaryView_;
    GateList *list_;
    QLabel *reason_;
    QTimer age_;
    RunHistory history_;
};

} // namespace howdah::ui
