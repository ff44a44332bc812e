#include "ui/monitor/maintenance/update_dialog.h"

#include "core/base/moment.h"
#include "core/workflow/runner.h"
#include "core/workflow/update/update.h"
#include "core/workflow/update/update_workflow.h"
#include "ui/monitor/operations/step_browser.h"

#include <QCheckBox>
#include <QFormLayout>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QTreeWidget>

namespace howdah::ui {

UpdateDialog::UpdateDialog(Workspace &workspace, QWidget *parent)
    : DeploymentDialog(workspace,
                       {tr("Update packages"),
                        QStringLiteral("updates.md"),
                        {},
                        tr("Rolling update: each host must be healthy again before the next one is updated.")},
                       tr("All hosts are running the latest packages"), parent),
      versions_(new QTreeWidget),
      system_(new QCheckBox(workspace.document.project().os.allowReboot
                                ? tr("Also update all &system packages, and reboot if required")
                                : tr("Also update all &system packages (reboots are not allowed)"))),
      from_(new QLineEdit),
      until_(new QLineEdit)
{
    if (const std::shared_ptr<const ComparedPlan> last = workspace.deployment.compared()) {
        const auto *update = dynamic_cast<const UpdateWorkflow *>(last->workflow.get());
        system_->setChecked(update != nullptr && update->includesSystem());
    }
    versions_->setHeaderLabels({tr("Package"), tr("Installed"), tr("Available"), tr("Hosts")});
    versions_->setRootIsDecorated(false);
    versions_->setAccessibleName(tr("Versions"));
    versions_->header()->setSectionResizeMode(QHeaderView::Stretch);
    versions_->setFixedHeight(150);
    inputs()->addRow(versions_);
    inputs()->addRow(system_);
    inputs()->addRow(makeTimes());
    connect(system_, &QCheckBox::toggled, this, &UpdateDialog::replanFromFacts);
    refresh();
}

QLayout *UpdateDialog::makeTimes()
{
    auto *row = new QHBoxLayout;
    const auto add = [&](const QString &name, QLineEdit *field, const QString &empty) {
        auto *label = new QLabel(name);
        label->setBuddy(field);
        field->setAccessibleName(QString(name).remove(QLatin1Char('&')));
        field->setPlaceholderText(empty);
        row->addWidget(label);
        row->addWidget(field, 1);
        connect(field, &QLineEdit::textChanged, this, &UpdateDialog::refresh);
    };
    add(tr("&Begin at"), from_, tr("now, or e.g. 02:00"));
    add(tr("Start &no host after"), until_, tr("no limit, or e.g. 04:00"));
    return row;
}

std::shared_ptr<Workflow> UpdateDialog::makeWorkflow() const
{
    return std::make_shared<UpdateWorkflow>(system_->isChecked(), !from_->text().trimmed().isEmpty());
}

Result<MaintenanceWindow> UpdateDialog::typedWindow() const
{
    return MaintenanceWindow::read(from_->text(), until_->text(), QDateTime::currentDateTime());
}

Run *UpdateDialog::start(ComparedPlan plan, const Consent &consent)
{
    plan.workflow = makeWorkflow();
    plan.window = typedWindow().value_or(MaintenanceWindow());
    if (plan.window.from.isValid())
        plan.transports.clear(); // no connection is kept for hours
    return DeploymentDialog::start(std::move(plan), consent);
}

void UpdateDialog::replanFromFacts()
{
    const std::optional<ComparedPlan> &shown = plan();
    if (!shown || !shown->isComplete()) {
        replan();
        return;
    }
    const std::shared_ptr<Workflow> workflow = makeWorkflow();
    setPlan(ComparedPlan{planWorkflow(*workflow, static_cast<const Snapshot &>(*shown)), workflow, shown->transports});
}

void UpdateDialog::showVersions()
{
    versions_->clear();
    if (const std::optional<ComparedPlan> &shown = plan()) {
        for (const PackageUpdate &update : packageUpdates(shown->project, shown->facts))
            new QTreeWidgetItem(versions_, {update.package, update.from.isEmpty() ? tr("interrupted") : update.from,
                                            update.to, update.hosts.join(QStringLiteral(", "))});
    }
}

void UpdateDialog::describe(OperationPreview &preview)
{
    DeploymentDialog::describe(preview);
    showVersions();
    actionButton()->setText(from_->text().trimmed().isEmpty() ? tr("&Update now") : tr("Sched&ule update"));
    if (const std::optional<ComparedPlan> &shown = plan())
        preview.facts.push_back({tr("Order"), hostsInTurn(shown->plan).join(QStringLiteral(", "))});
    const Result<MaintenanceWindow> window = typedWindow();
    if (!window) {
        preview.obstacle = window.error().what + QStringLiteral(". ") + window.error().hint;
        return;
    }
    QStringList read;
    if (window->from.isValid())
        read << tr("From %1.").arg(momentText(window->from));
    if (window->until.isValid())
        read << tr("Until %1.").arg(momentText(window->until));
    preview.facts.push_back({tr("Time"), read.join(u' ')});
    if (window->from.isValid() && preview.forecast)
        preview.forecast->warn(tr("Keep Howdah running and this computer awake."));
}

} // namespace howdah::ui
