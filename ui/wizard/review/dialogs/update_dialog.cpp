#include "ui/wizard/review/dialogs/update_dialog.h"

#include "core/base/moment.h"
#include "core/workflow/runner.h"
#include "core/workflow/update/update.h"
#include "core/workflow/update/update_workflow.h"
#include "ui/theme/tokens.h"
#include "ui/widgets/text.h"
#include "ui/wizard/review/dialogs/step_browser.h"

#include <QCheckBox>
#include <QHeaderView>
#include <QLineEdit>
#include <QPushButton>
#include <QTabWidget>
#include <QTreeWidget>
#include <QVBoxLayout>

namespace howdah::ui {

UpdateDialog::UpdateDialog(Workspace &workspace, QWidget *parent)
    : DeploymentDialog(workspace,
                       {tr("Update %1").arg(workspace.document.project().cluster),
                        tr("Rolling update: each host must be healthy again before the next one is updated."),
                        {},
                        tr("All hosts are running the latest packages")},
                       parent),
      versions_(new QTreeWidget),
      system_(new QCheckBox(workspace.document.project().os.allowReboot
                                ? tr("Also update all &system packages, and reboot if required")
                                : tr("Also update all &system packages (reboots are not allowed)"))),
      from_(new QLineEdit),
      until_(new QLineEdit),
      reading_(textLabel())
{
    setProperty("helpTopic", QStringLiteral("updates.md"));
    if (const std::shared_ptr<const ComparedPlan> last = workspace.deployment.compared()) {
        const auto *update = dynamic_cast<const UpdateWorkflow *>(last->workflow.get());
        system_->setChecked(update != nullptr && update->includesSystem());
    }
    versions_->setHeaderLabels({tr("Package"), tr("Installed"), tr("Available"), tr("Hosts")});
    versions_->setRootIsDecorated(false);
    versions_->setAccessibleName(tr("Versions"));
    versions_->header()->setSectionResizeMode(QHeaderView::Stretch);
    tabs()->setCurrentIndex(tabs()->insertTab(0, versions_, tr("Versions")));
    options()->addWidget(system_);
    options()->addLayout(makeTimes());
    options()->addWidget(reading_);

    connect(system_, &QCheckBox::toggled, this, &UpdateDialog::replan);
    connect(this, &DeploymentDialog::planChanged, this, &UpdateDialog::showVersions);
    showWindow();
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
        connect(field, &QLineEdit::textChanged, this, &UpdateDialog::showWindow);
    };
    add(tr("&Begin at"), from_, tr("now, or e.g. 02:00"));
    add(tr("Start &no host after"), until_, tr("no limit, or e.g. 04:00"));
    return row;
}

std::shared_ptr<Workflow> UpdateDialog::makeWorkflow() const
{
    return std::make_shared<UpdateWorkflow>(system_->isChecked(), !from_->text().trimmed().isEmpty());
}

UpdateDialog::Summary UpdateDialog::summary(const ComparedPlan &plan) const
{
    return {tr("Update order: %1").arg(hostsInTurn(plan.plan).join(QStringLiteral(", "))),
            tr("If the leader must restart, a switchover runs first and interrupts writes for a few seconds.")};
}

Result<MaintenanceWindow> UpdateDialog::typedWindow() const
{
    return MaintenanceWindow::read(from_->text(), until_->text(), QDateTime::currentDateTime());
}

bool UpdateDialog::hasValidInput() const
{
    return typedWindow().has_value();
}

void UpdateDialog::complete(ComparedPlan &plan) const
{
    plan.workflow = makeWorkflow();
    plan.window = typedWindow().value_or(MaintenanceWindow());
    if (plan.window.from.isValid())
        plan.transports.clear(); // no connection is kept for hours
}

void UpdateDialog::replan()
{
    if (!shown() || !shown()->isComplete())
        return;
    const std::shared_ptr<Workflow> workflow = makeWorkflow();
    const Snapshot &snapshot = *shown();
    setPlan(ComparedPlan{planWorkflow(*workflow, snapshot), workflow, shown()->transports});
}

void UpdateDialog::showVersions()
{
    versions_->clear();
    if (!shown())
        return;
    for (const PackageUpdate &update : packageUpdates(shown()->project, shown()->facts))
        new QTreeWidgetItem(versions_, {update.package, update.from.isEmpty() ? tr("interrupted") : update.from,
                                        update.to, update.hosts.join(QStringLiteral(", "))});
    if (versions_->topLevelItemCount() == 0 && !shown()->plan.steps.empty()) // only restarts
        tabs()->setCurrentIndex(1);
}

void UpdateDialog::showWindow()
{
    const Result<MaintenanceWindow> window = typedWindow();
    QStringList read;
    if (!window)
        read << window.error().what + QLatin1Char('.') << window.error().hint;
    if (window && window->from.isValid())
        read << tr("From %1.").arg(momentText(window->from));
    if (window && window->until.isValid())
        read << tr("Until %1.").arg(momentText(window->until));
    if (window && window->from.isValid())
        read << tr("Keep Howdah running and this computer awake.");
    reading_->setText(read.join(QLatin1Char(' ')));
    QPalette colors = palette();
    colors.setColor(QPalette::WindowText,
                    window ? tokensOf(palette()).muted : tokensOf(palette()).of(Tone::Problem).text);
    reading_->setPalette(colors);
    runButton()->setText(from_->text().trimmed().isEmpty() ? tr("&Update now") : tr("Sched&ule update"));
    refresh();
}

} // namespace howdah::ui
