#include "ui/monitor/maintenance/host_dialogs.h"

#include "core/workflow/host/reboot_workflow.h"
#include "core/workflow/host/return_workflow.h"
#include "core/workflow/host/take_out_workflow.h"

#include <QCheckBox>
#include <QFormLayout>
#include <QGridLayout>

namespace howdah::ui {

TakeOutDialog::TakeOutDialog(Workspace &workspace, QString host, QWidget *parent)
    : WorkflowDialog(
        workspace,
        {tr("Take out of service"), QStringLiteral("maintenance.md"), tr("&Take out"),
         tr("Moves the leader and the clients away from %1, and keeps its services stopped until you return it.")
             .arg(host)},
        Source::Hosts, parent),
      host_(std::move(host))
{
    refresh();
}

void TakeOutDialog::replan()
{
    preview(std::make_shared<TakeOutWorkflow>(host_));
}

ReturnDialog::ReturnDialog(Workspace &workspace, QString host, QWidget *parent)
    : WorkflowDialog(workspace,
                     {tr("Return to service"), QStringLiteral("maintenance.md"), tr("&Return"),
                      tr("Starts the services of %1, and waits until they have caught up.").arg(host)},
                     Source::Hosts, parent),
      host_(std::move(host)),
      deploys_(new QCheckBox(tr("&Deploy what it has missed")))
{
    deploys_->setChecked(true);
    inputs()->addRow(deploys_);
    connect(deploys_, &QCheckBox::toggled, this, &ReturnDialog::replan);
    refresh();
}

void ReturnDialog::replan()
{
    preview(std::make_shared<ReturnWorkflow>(host_, !deploys_->isChecked()));
}

/// A store that cannot be read must not prevent the return.
std::function<Result<PlanInputs>()> ReturnDialog::planInputs() const
{
    return [store = workspace().vault.store(), id = project().id, known = workspace().vault.secrets()] {
        return PlanInputs{store ? store->load(id).value_or(known) : known, {}, {}};
    };
}

RebootDialog::RebootDialog(Workspace &workspace, const QStringList &hosts, QWidget *parent)
    : WorkflowDialog(workspace,
                     {tr("Rolling reboot"), QStringLiteral("maintenance.md"), tr("&Reboot"),
                      tr("Reboots one host at a time, after moving the leader and the clients away from it.")},
                     Source::Hosts, parent)
{
    constexpr int columns = 4;
    auto *grid = new QGridLayout;
    for (const Host &host : workspace.monitor.project().hosts) {
        auto *box = new QCheckBox(host.name);
        box->setChecked(hosts.isEmpty() ? !workspace.monitor.status().isOutOfService(host.name)
                                        : hosts.contains(host.name));
        box->setObjectName(host.name);
        connect(box, &QCheckBox::toggled, this, &RebootDialog::replanSoon);
        grid->addWidget(box, static_cast<int>(hosts_.size()) / columns, static_cast<int>(hosts_.size()) % columns);
        hosts_ << box;
    }
    inputs()->addRow(grid);
    refresh();
}

QStringList RebootDialog::selectedHosts() const
{
    QStringList names;
    for (const QCheckBox *box : hosts_) {
        if (box->isChecked())
            names << box->objectName();
    }
    return names;
}

void RebootDialog::replan()
{
    if (const QStringList hosts = selectedHosts(); hosts.isEmpty())
        setPlan(std::nullopt);
    else
        preview(std::make_shared<RebootWorkflow>(hosts));
}

void RebootDialog::describe(OperationPreview &preview)
{
    if (selectedHosts().isEmpty())
        preview.obstacle = tr("Select a host");
}

} // namespace howdah::ui
