// The pages Databases and Parameters, and how their changes are applied.

#include "ui/window/main_window.h"

#include "ui/monitor/maintenance/repair_access_dialog.h"
#include "ui/monitor/monitor_actions.h"
#include "ui/monitor/monitor_page.h"
#include "ui/monitor/tables/table_health_view.h"
#include "ui/pages/apply_dialog.h"
#include "ui/pages/databases/users_page.h"
#include "ui/pages/history_dialog.h"
#include "ui/pages/parameters/parameters_page.h"
#include "ui/window/changes_bar.h"
#include "ui/window/flows/deploy_flow.h"
#include "ui/window/flows/new_logins.h"
#include "ui/window/flows/restart_flow.h"
#include "ui/window/flows/site_flow.h"
#include "ui/window/main_menu.h"
#include "ui/window/notice_area.h"
#include "ui/wizard/setup_view.h"

#include <QStackedWidget>

namespace howdah::ui {

void MainWindow::makeClusterPages()
{
    auto *users = new UsersPage(*workspace_);
    stack_->addWidget(users);
    tables_ = new TableHealthView(*workspace_);
    stack_->addWidget(tables_);
    setup_->setPage(Step::Databases, users);
    auto *parameters = new ParametersPage(*workspace_);
    stack_->addWidget(parameters);
    setup_->setPage(Step::Parameters, parameters);

    connect(setup_, &SetupView::pageRequested, this, [this](Step step) {
        showPlace(step == Step::Databases    ? Place::Databases
                  : step == Step::Parameters ? Place::Parameters
                                             : Place::SetUp);
    });
    // Howdah does not deploy to a cluster that it has not set up.
    connect(&workspace_->document, &ProjectDocument::changed, this, [this] {
        const bool isForeign = workspace_->document.project().isForeign();
        sidebar_->setOffered(Place::Databases, !isForeign);
        sidebar_->setOffered(Place::Parameters, !isForeign);
    });
    const MonitorActions &actions = monitor_->actions();
    connect(&actions, &MonitorActions::usersRequested, this, [this] { goTo(Step::Databases); });
    connect(&actions, &MonitorActions::parametersRequested, this, [this, parameters] {
        goTo(Step::Parameters);
        parameters->find({});
    });
    connect(users, &UsersPage::repairRequested, this, [this](const QString &subject) {
        auto *dialog = new RepairAccessDialog(*workspace_, subject, this);
        dialog->open();
        dialog->replan();
    });
    // Queued, so that the dialog of the change has closed.
    connect(users, &UsersPage::applyRequested, this, &MainWindow::applyChanges, Qt::QueuedConnection);
    connect(changes_, &ChangesBar::applyRequested, this, [this] { applyChanges(std::nullopt); });

    connect(changes_, &ChangesBar::refused, notices_, &NoticeArea::showError);
    connect(menu_, &MainMenu::historyChosen, this, [this] { showHistory(); });

    connect(restart_, &RestartFlow::dialogRequested, &actions, &MonitorActions::restartAll);
    connect(restart_, &RestartFlow::refused, notices_, &NoticeArea::showError);
    connect(&workspace_->deployment, &Run::finished, this, [this] { announceNewLogins(*workspace_, *notices_); });
}

bool MainWindow::showsClusterPage() const
{
    return stack_->currentWidget() == tables_ || stack_->currentWidget() == setup_->page(Step::Databases)
           || stack_->currentWidget() == setup_->page(Step::Parameters);
}

/// Before the first deployment, the changes stay in the project until Review.
void MainWindow::applyChanges(std::optional<int> undoIndex)
{
    if (!workspace_->hasServed())
        return;
    ApplyDialog &dialog = makeApplyDialog();
    if (undoIndex)
        dialog.undoOnCancel(*undoIndex);
    dialog.open();
    dialog.replan();
}

ApplyDialog &MainWindow::makeApplyDialog(bool isReviewed)
{
    auto *dialog = new ApplyDialog(*workspace_, centralWidget(), isReviewed);
    connect(dialog, &ApplyDialog::agreed, this, &MainWindow::deploy);
    connect(dialog, &ApplyDialog::reviewRequested, this, [this] { goTo(Step::Review); });
    return *dialog;
}

void MainWindow::showHistory(int revision)
{
    auto *history = new HistoryDialog(*workspace_, centralWidget());
    connect(history, &HistoryDialog::revertChosen, this, [this](const Revert &revert) {
        ApplyDialog &dialog = makeApplyDialog();
        dialog.propose(revert);
        dialog.open();
        dialog.replan();
    });
    history->prefer(revision);
    history->open();
    history->reload();
}

void MainWindow::deploy(const std::shared_ptr<const ComparedPlan> &compared, const Consent &consent, bool restart)
{
    saveBeforeDeploy([this, compared, consent, restart] {
        if (!sites_->updatePrimaryFirst(*compared, consent))
            flow_->deploy(compared, consent);
        if (restart && workspace_->deployment.isRunning())
            restart_->restartAfterDeployment();
    });
}

} // namespace howdah::ui
