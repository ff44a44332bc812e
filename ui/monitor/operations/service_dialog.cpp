#include "ui/monitor/operations/service_dialog.h"

#include "core/workflow/operation/operation_handler.h"

#include <QComboBox>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QRadioButton>

namespace howdah::ui {

ServiceDialog::ServiceDialog(Workspace &workspace, const QString &host, QWidget *parent)
    : OperationDialog(
        workspace,
        {tr("Services"), QStringLiteral("maintenance.md"), {}, tr("Starts or stops a service on %1.").arg(host)},
        parent),
      host_(host),
      service_(new QComboBox),
      stop_(new QRadioButton(tr("St&op"))),
      start_(new QRadioButton(tr("St&art")))
{
    const ClusterMonitor &monitor = workspace.monitor;
    if (const Host *found = monitor.project().findHost(host); found != nullptr)
        services_ = servicesOn(monitor.project(), *found);
    for (const ClusterService *service : services_)
        service_->addItem(titleOf(*service));
    QFormLayout *form = inputs();
    form->addRow(tr("Ser&vice"), service_);
    auto *orders = new QHBoxLayout;
    orders->addWidget(stop_);
    orders->addWidget(start_);
    orders->addStretch(1);
    form->addRow(tr("Action"), orders);
    const auto runs = [&](ServiceId service) {
        return forecast(ServiceOrder{host, service, true}, monitor.project(), monitor.status()).refused.has_value();
    };
    const bool first = services_.empty() || runs(services_.front()->id);
    (first ? stop_ : start_)->setChecked(true);
    connect(service_, &QComboBox::currentIndexChanged, this, &ServiceDialog::update);
    connect(stop_, &QRadioButton::toggled, this, &ServiceDialog::update);
    update();
}

void ServiceDialog::update()
{
    const int index = service_->currentIndex();
    const ServiceId service = index < 0 ? ServiceId::Patroni : services_[static_cast<std::size_t>(index)]->id;
    const bool starts = start_->isChecked();
    setOperation(ServiceOrder{host_, service, starts}, starts ? tr("&Start") : tr("&Stop"));
}

} // namespace howdah::ui
