#include "ui/monitor/tables/vacuum_dialog.h"

#include <QComboBox>
#include <QFormLayout>

namespace howdah::ui {

VacuumDialog::VacuumDialog(Workspace &workspace, VacuumOrder order, QWidget *parent)
    : WorkflowDialog(workspace, {tr("Vacuum"), QStringLiteral("table-health.md#vacuum-a-table"), tr("&Start")},
                     Source::Monitor, parent),
      order_(std::move(order))
{
    auto *mode = new QComboBox;
    mode->addItems({tr("Vacuum and analyze"), tr("Vacuum, freeze and analyze"), tr("Analyze only")});
    mode->setCurrentIndex(static_cast<int>(order_.mode));
    inputs()->addRow(tr("&Action"), mode);
    connect(mode, &QComboBox::currentIndexChanged, this, [this](int chosen) {
        order_.mode = static_cast<VacuumOrder::Mode>(chosen);
        replan();
    });
    replan();
}

void VacuumDialog::replan()
{
    setPlan(planFromMonitor(workspace(), std::make_shared<VacuumWorkflow>(order_)));
}

void VacuumDialog::describe(OperationPreview &preview)
{
    preview.facts = {{tr("Database"), order_.database},
                     {tr("Tables"), order_.tables.isEmpty() ? tr("All") : order_.tables.join(u", ")}};
}

} // namespace howdah::ui
