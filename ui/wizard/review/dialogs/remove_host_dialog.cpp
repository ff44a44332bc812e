#include "ui/wizard/review/dialogs/remove_host_dialog.h"

#include "core/cluster/status/cluster_status.h"
#include "core/workflow/removal/remove_host_workflow.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QSignalBlocker>

namespace howdah::ui {

RemoveHostDialog::RemoveHostDialog(Workspace &workspace, const RemovalOrder &order, QWidget *parent)
    : DeploymentDialog(workspace,
                       {tr("Remove a host from %1").arg(workspace.document.project().cluster),
                        tr("Stops the host's services, deploys the project without it, and then saves the project. "
                           "Other pending changes of the project are deployed too."),
                        tr("&Remove host"),
                        {}},
                       parent),
      form_(new QFormLayout),
      host_(new QComboBox),
      etcd_(new QComboBox),
      unreachable_(new QCheckBox(tr("The host is &lost: remove it without stopping its services"))),
      switchover_(new QPushButton(tr("&Switchover…")))
{
    setProperty("helpTopic", QStringLiteral("scaling.md"));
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
    switchover_->setAutoDefault(false);
    auto *label = new QLabel(tr("&Host"));
    label->setBuddy(host_);
    auto *row = new QHBoxLayout;
    row->addWidget(host_, 1);
    row->addWidget(switchover_);
    form_->addRow(label, row);
    form_->addRow(tr("&etcd role"), etcd_);
    options()->addLayout(form_);
    options()->addWidget(unreachable_);
    offerEtcdChoices();
    etcd_->setCurrentIndex(std::max(0, etcd_->findData(order.keepsEtcd ? order.host : order.etcdTo)));
    unreachable_->setChecked(order.isUnreachable);

    connect(host_, &QComboBox::currentIndexChanged, this, [this] {
        const QSignalBlocker blocker(unreachable_);
        unreachable_->setChecked(false);
        offerEtcdChoices();
        setPlan(std::nullopt);
    });
    connect(etcd_, &QComboBox::currentIndexChanged, this, [this] { setPlan(std::nullopt); });
    connect(unreachable_, &QCheckBox::toggled, this, [this] { setPlan(std::nullopt); });
    connect(switchover_, &QPushButton::clicked, this, [this] {
        reject();
        Q_EMIT switchoverRequested();
    });
    connect(this, &DeploymentDialog::planChanged, this, &RemoveHostDialog::followPlan);
    refresh();
    followPlan();
}

void RemoveHostDialog::offerEtcdChoices()
{
    const Project &project = workspace().document.project();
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
    form_->setRowVisible(etcd_, etcd_->count() > 0);
}

void RemoveHostDialog::followPlan()
{
    const std::optional<ComparedPlan> &plan = shown();
    const bool isKnown = plan && plan->isComplete();
    const QString host = order().host;
    unreachable_->setVisible(unreachable_->isChecked() || (isKnown && !plan->facts.contains(host)));
    switchover_->setVisible(isKnown && plan->facts.contains(host)
                            && clusterStatus(plan->project, plan->facts).leader == host);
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

std::function<Result<PlanInputs>()> RemoveHostDialog::inputs() const
{
    return storedInputs();
}

std::optional<Error> RemoveHostDialog::obstacle() const
{
    if (const Result<Project> after = projectAfter(workspace().document.project(), order()); !after)
        return after.error();
    if (workspace().vault.status() == SecretVault::Status::Open)
        return std::nullopt;
    return Error{ErrorKind::Blocked, tr("The secret store is not open"),
                 tr("Wait, answer the keychain's prompt, or unlock the secret store."), workspace().vault.error().what};
}

RemoveHostDialog::Summary RemoveHostDialog::summary(const ComparedPlan &plan) const
{
    return {plan.forecast.title, plan.forecast.effects.join(QLatin1Char('\n'))};
}

} // namespace howdah::ui
