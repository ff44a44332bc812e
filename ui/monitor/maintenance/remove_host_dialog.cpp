#include "ui/monitor/maintenance/remove_host_dialog.h"

#include "core/workflow/removal/remove_host_workflow.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFormLayout>
#include <QSignalBlocker>

namespace howdah::ui {

RemoveHostDialog::RemoveHostDialog(Workspace &workspace, const RemovalOrder &order, QWidget *parent)
    : DeploymentDialog(workspace,
                       {tr("Remove host"), QStringLiteral("scaling.md"), tr("&Remove host"),
                        tr("Stops the host's services, deploys the project without it, and then saves the project. "
                           "Other pending changes of the project are deployed too.")},
                       {}, parent),
      host_(new QComboBox),
      etcd_(new QComboBox),
      unreachable_(new QCheckBox(tr("The host is &lost: remove it without stopping its services")))
{
    QString selected = order.host;
    for (const Host &host : workspace.document.project().hosts) {
        QStringList roles;
        for (const Role role : host.roles)
            roles << name(role);
        host_->addItem(QStringLiteral("%1 (%2)").arg(host.name, roles.join(QStringLiteral(", "))), host.name);
        if (order.host.isEmpty() && host.has(Role::Postgres) && host.name != workspace.monitor.lastLeader())
            selected = host.name;
    }
    host_->setCurrentIndex(std::max(0, host_->findData(selected)));
    host_->setAccessibleName(tr("Host"));
    etcd_->setAccessibleName(tr("etcd role"));
    inputs()->addRow(tr("Ho&st"), host_);
    inputs()->addRow(tr("&etcd role"), etcd_);
    inputs()->addRow(unreachable_);
    offerEtcdChoices();
    etcd_->setCurrentIndex(std::max(0, etcd_->findData(order.keepsEtcd ? order.host : order.etcdTo)));
    unreachable_->setChecked(order.isUnreachable);

    connect(host_, &QComboBox::currentIndexChanged, this, [this] {
        const QSignalBlocker blocker(unreachable_);
        unreachable_->setChecked(false);
        offerEtcdChoices();
        replan();
    });
    connect(etcd_, &QComboBox::currentIndexChanged, this, &RemoveHostDialog::replan);
    connect(unreachable_, &QCheckBox::toggled, this, &RemoveHostDialog::replan);
    refresh();
}

void RemoveHostDialog::offerEtcdChoices()
{
    const Project &project = this->project();
    const QString leaving = host_->currentData().toString();
    const QSignalBlocker blocker(etcd_);
    etcd_->clear();
    if (!projectAfter(project, {leaving})) {
        if (projectAfter(project, {.host = leaving, .keepsEtcd = true}))
            etcd_->addItem(tr("Keep %1 as an etcd member only").arg(leaving), leaving);
        for (const Host &other : project.hosts) {
            if (projectAfter(project, {leaving, other.name}))
                etcd_->addItem(tr("Move it to %1").arg(other.name), other.name);
        }
    }
    inputs()->setRowVisible(etcd_, etcd_->count() > 0);
}

void RemoveHostDialog::describe(OperationPreview &preview)
{
    DeploymentDialog::describe(preview);
    const std::optional<ComparedPlan> &shown = plan();
    const bool isMissing = shown && shown->isComplete() && !shown->facts.contains(order().host);
    inputs()->setRowVisible(unreachable_, unreachable_->isChecked() || isMissing);
}

RemovalOrder RemoveHostDialog::order() const
{
    const QString host = host_->currentData().toString();
    const QString etcd = etcd_->currentData().toString();
    const bool keepsEtcd = !etcd.isEmpty() && etcd == host;
    return {host, keepsEtcd ? QString() : etcd, keepsEtcd, unreachable_->isChecked()};
}

std::shared_ptr<Workflow> RemoveHostDialog::makeWorkflow() const
{
    return std::make_shared<RemoveHostWorkflow>(order(), workspace().vault.store());
}

std::function<Result<PlanInputs>()> RemoveHostDialog::planInputs() const
{
    return storedInputs();
}

std::optional<Error> RemoveHostDialog::refusal() const
{
    if (const Result<Project> after = projectAfter(workspace().document.project(), order()); !after)
        return after.error();
    if (workspace().vault.status() == SecretVault::Status::Open)
        return std::nullopt;
    return Error{ErrorKind::Blocked, tr("The secret store is not open"),
                 tr("Wait, answer the keychain's prompt, or unlock the secret store."), workspace().vault.error().what};
}

} // namespace howdah::ui
