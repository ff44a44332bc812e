// What the main window reports in its title, project bar and status bar.

#include "ui/window/main_window.h"

#include "ui/document/files/recent_projects.h"
#include "ui/monitor/monitor_page.h"
#include "ui/widgets/text.h"
#include "ui/window/main_menu.h"
#include "ui/window/notifier.h"
#include "ui/window/production_mark.h"
#include "ui/window/project_bar.h"
#include "ui/window/project_files.h"
#include "ui/window/status_line.h"
#include "ui/window/window_words.h"
#include "ui/wizard/setup_view.h"

#include <QAction>
#include <QStackedWidget>

namespace howdah::ui {

void MainWindow::connectWork()
{
    connect(files_, &ProjectFiles::opened, this, &MainWindow::showProject);
    connect(files_, &ProjectFiles::saved, this, [this] {
        status_->say(State::Ok, tr("Saved %1").arg(workspace_->document.path()));
        updateTitles();
    });
    connect(&workspace_->document, &ProjectDocument::changed, this, &MainWindow::updateTitles);
    connect(&workspace_->document, &ProjectDocument::pathChanged, this, &MainWindow::updateTitles);
    connect(&workspace_->document, &ProjectDocument::modifiedChanged, this, &MainWindow::updateTitles);
    connect(&workspace_->vault, &SecretVault::statusChanged, this, &MainWindow::maybeCompare);
    connect(setup_, &SetupView::stepChanged, this, &MainWindow::maybeCompare);
    // Queued, so that the rest of the action that caused the signal comes first.
    connect(stack_, &QStackedWidget::currentChanged, this, &MainWindow::maybeCompare, Qt::QueuedConnection);
    connect(&workspace_->document, &ProjectDocument::changed, this, &MainWindow::maybeCompare, Qt::QueuedConnection);
    connect(&workspace_->check, &HostCheck::finished, this, &MainWindow::maybeCompare, Qt::QueuedConnection);
    connect(&workspace_->comparison, &Comparison::changed, this, &MainWindow::maybeCompare, Qt::QueuedConnection);
    connect(setup_, &SetupView::stepChanged, this, &MainWindow::placeNotices);
    connect(&workspace_->operations, &Operations::changed, this,
            [this] { status_->setWork(workLine(workspace_->operations.titles())); });
    connect(&workspace_->operations, &Operations::showRequested, this, [this] { status_->say(State::Off, {}); });
    connect(&workspace_->check, &HostCheck::finished, this, [this](int answered, int hosts, qint64 milliseconds) {
        status_->say(
            answered == hosts ? State::Ok : State::Warning,
            tr("Check finished in %3: read %1 of %2 hosts").arg(answered).arg(hosts).arg(durationText(milliseconds)));
    });
    connect(&workspace_->deployment, &Deployment::finished, this, [this] {
        const StepStatus status = statusOf(Step::Deploy, *workspace_);
        const QString text = QStringLiteral("%1: %2").arg(workspace_->document.title(), status.line);
        updateTitles(); // before Monitor takes over the project bar
        if (hasProject() && (workspace_->hasServed() || status.state == State::Ok)) {
            monitor_->start();
            workspace_->monitor.lookAgain();
        }
        status_->say(status.state, text);
        notifier_->tell(tr("Deployment"), text, status.state == State::Problem);
    });
    connect(&workspace_->deployment, &Deployment::started, this, &MainWindow::updateTitles);
    connect(&workspace_->deployment, &Deployment::events, this, &MainWindow::showDeployed);
}

void MainWindow::showDeployed()
{
    if (!hasProject() || stack_->currentWidget() != setup_ || workspace_->monitor.isWatching())
        return;
    const StepStatus deployed = statusOf(Step::Deploy, *workspace_);
    projectBar_->setProject(workspace_->document.title(), deployed.state, deployed.line);
}

void MainWindow::markProduction()
{
    const RecentProject *entry = hasProject() ? recent_.find(workspace_->document.path()) : nullptr;
    const bool isProduction = entry != nullptr && entry->isProduction;
    menu_->production().setChecked(isProduction);
    menu_->production().setEnabled(entry != nullptr); // the mark is kept with the project's file name
    projectBar_->setProduction(isProduction);
    production_->setOn(isProduction);
}

void MainWindow::updateTitles()
{
    if (!hasProject())
        return;
    const ProjectDocument &document = workspace_->document;
    setWindowTitle(QStringLiteral("%1[*] — Howdah").arg(document.title()));
    setWindowModified(document.isModified());
    markProduction();
    showDeployed();
}

} // namespace howdah::ui
