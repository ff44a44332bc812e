#include "ui/monitor/backups/restore_test_dialog.h"

#include "core/project/repositories.h"
#include "core/workflow/restore/test/verify_workflow.h"
#include "core/workflow/runner.h"
#include "ui/document/questions/question_stack.h"
#include "ui/monitor/operations/effect_list.h"
#include "ui/monitor/operations/operation_progress.h"
#include "ui/monitor/operations/plan_dialog.h"
#include "ui/theme/fonts.h"
#include "ui/widgets/text.h"

#include <QComboBox>
#include <QHBoxLayout>
#include <QPushButton>
#include <QStackedWidget>
#include <QVBoxLayout>

namespace howdah::ui {

RestoreTestDialog::RestoreTestDialog(Workspace &workspace, QWidget *parent)
    : QDialog(parent),
      workspace_(workspace),
      run_(workspace),
      stack_(new QStackedWidget),
      repository_(new QComboBox),
      effects_(new EffectList),
      progress_(new OperationProgress(run_)),
      commands_(PlanDialog::button([this] { return preview(); })),
      cancel_(new QPushButton(tr("Cancel"))),
      action_(new QPushButton(tr("&Test restore")))
{
    const Project &project = workspace.monitor.project();
    setProperty("helpTopic", QStringLiteral("restore-tests.md"));
    setWindowModality(Qt::WindowModal);
    setAttribute(Qt::WA_DeleteOnClose);
    setMinimumWidth(560);
    setWindowTitle(tr("Restore test: %1").arg(project.cluster));
    action_->setProperty("changesHosts", true);
    auto *ask = new QWidget;
    auto *column = new QVBoxLayout(ask);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(10);
    QLabel *title = textLabel(tr("Test the newest backup of %1").arg(project.cluster));
    title->setFont(nameFont());
    column->addWidget(title);
    repository_->setAccessibleName(tr("Repository"));
    repository_->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    repository_->addItem(tr("Both repositories"), 0);
    for (const Repository &repository : repositoriesOf(project))
        repository_->addItem(tr("Repository %1: %2").arg(QString::number(repository.number), locationText(repository)),
                             repository.number);
    column->addWidget(repository_);
    repository_->setVisible(repositoriesOf(project).size() > 1);
    column->addWidget(effects_);
    column->addStretch(1);
    stack_->addWidget(ask);
    stack_->addWidget(progress_);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(18, 14, 18, 12);
    layout->setSpacing(12);
    layout->addWidget(new QuestionStack(workspace.interaction));
    layout->addWidget(stack_, 1);
    auto *footer = new QHBoxLayout;
    footer->addWidget(commands_);
    footer->addStretch(1);
    footer->addWidget(cancel_);
    footer->addWidget(action_);
    layout->addLayout(footer);
    action_->setDefault(true);
    connect(cancel_, &QPushButton::clicked, this, &QDialog::reject);
    connect(action_, &QPushButton::clicked, this, &RestoreTestDialog::carryOut);
    connect(&workspace.monitor, &ClusterMonitor::changed, this, &RestoreTestDialog::showEffects);
    showEffects();
}

Prepared RestoreTestDialog::preview() const
{
    return planWorkflow(VerifyWorkflow(repository_->currentData().toInt()), monitorSnapshot(workspace_));
}

void RestoreTestDialog::showEffects()
{
    if (stack_->currentIndex() != 0)
        return;
    const OperationForecast forecast = preview().forecast;
    effects_->setEffects(forecast.refused ? QStringList{tr("The test cannot start: %1").arg(forecast.refused->what)}
                                          : forecast.effects);
    action_->setEnabled(!forecast.refused);
}

void RestoreTestDialog::carryOut()
{
    commands_->hide();
    action_->hide();
    cancel_->setText(tr("Close"));
    progress_->begin(tr("Testing the backup of %1").arg(workspace_.monitor.project().cluster),
                     OperationProgress::Logs::Shown);
    stack_->setCurrentIndex(1);
    run_.testRestore(repository_->currentData().toInt());
}

void RestoreTestDialog::reject()
{
    run_.closeFor(*this);
}

} // namespace howdah::ui
