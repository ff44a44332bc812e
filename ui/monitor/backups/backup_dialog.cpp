#include "ui/monitor/backups/backup_dialog.h"

#include "core/project/repositories.h"
#include "core/workflow/backup/backup_workflow.h"
#include "core/workflow/runner.h"
#include "ui/document/questions/question_stack.h"
#include "ui/monitor/operations/effect_list.h"
#include "ui/monitor/operations/operation_progress.h"
#include "ui/monitor/operations/plan_dialog.h"
#include "ui/theme/fonts.h"
#include "ui/widgets/text.h"

#include <QComboBox>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QPushButton>
#include <QStackedWidget>
#include <QVBoxLayout>

namespace howdah::ui {

BackupDialog::BackupDialog(Workspace &workspace, QWidget *parent)
    : QDialog(parent),
      workspace_(workspace),
      run_(workspace),
      stack_(new QStackedWidget),
      type_(new QComboBox),
      repository_(new QComboBox),
      progress_(new OperationProgress(run_)),
      commands_(PlanDialog::button([this] { return preview(); })),
      cancel_(new QPushButton(tr("Cancel"))),
      action_(new QPushButton(tr("Back &up")))
{
    setProperty("helpTopic", QStringLiteral("backups.md"));
    setWindowModality(Qt::WindowModal);
    setAttribute(Qt::WA_DeleteOnClose);
    setMinimumWidth(560);
    setWindowTitle(tr("Backup: %1").arg(workspace.monitor.project().cluster));
    type_->addItem(tr("Full: the entire database cluster"), QStringLiteral("full"));
    type_->addItem(tr("Differential: changes since the last full backup"), QStringLiteral("diff"));
    type_->setAccessibleName(tr("Backup type"));
    action_->setProperty("changesHosts", true);
    auto *ask = new QWidget;
    auto *column = new QVBoxLayout(ask);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(10);
    QLabel *title = textLabel(tr("Back up %1 now").arg(workspace.monitor.project().cluster));
    title->setFont(nameFont());
    column->addWidget(title);
    for (const Repository &repository : repositoriesOf(workspace.monitor.project()))
        repository_->addItem(
            QStringLiteral("%1: %2").arg(QString::number(repository.number), locationText(repository)));
    repository_->setAccessibleName(tr("Repository"));
    auto *form = new QFormLayout;
    form->addRow(tr("T&ype"), type_);
    form->addRow(tr("&Repository"), repository_);
    column->addLayout(form);
    form->setRowVisible(repository_, repository_->count() > 1);
    auto *effects = new EffectList;
    effects->setEffects({tr("The data directory of %1 is copied to the repository. Clients are not interrupted.")
                             .arg(workspace.monitor.status().leader),
                         tr("Backups beyond the retention limit are then expired."),
                         tr("The backup continues on the host if you close this dialog or the app.")});
    column->addWidget(effects);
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
    connect(action_, &QPushButton::clicked, this, &BackupDialog::carryOut);
}

Prepared BackupDialog::preview() const
{
    return planWorkflow(BackupWorkflow(type_->currentData().toString(), repository_->currentIndex() == 1 ? 2 : 1),
                        monitorSnapshot(workspace_));
}

void BackupDialog::carryOut()
{
    commands_->hide();
    action_->hide();
    cancel_->setText(tr("Close"));
    progress_->begin(tr("Backing up %1").arg(workspace_.monitor.project().cluster), OperationProgress::Logs::Shown);
    stack_->setCurrentIndex(1);
    run_.backUp(type_->currentData().toString(), repository_->currentIndex() == 1 ? 2 : 1);
}

void BackupDialog::reject()
{
    run_.closeFor(*this);
}

} // namespace howdah::ui
