#include "ui/wizard/alerting/alerting_choice.h"

#include "core/project/monitoring/monitoring.h"
#include "ui/widgets/forms/finished_entry.h"

#include <utility>

namespace howdah::ui {

AlertingChoice::AlertingChoice(Workspace &workspace, QWidget *parent) : QComboBox(parent), document_(workspace.document)
{
    addItems({tr("None: only while Howdah is open"), tr("Howdah deploys Prometheus and Alertmanager"),
              tr("My own Prometheus"), tr("Both: deployed by Howdah, and my own")});
    setPlaceholderText(tr("Choose how you are notified"));
    setMaximumWidth(420);
    connect(this, &QComboBox::activated, this, &AlertingChoice::choose);
    connect(&document_, &ProjectDocument::changed, this, &AlertingChoice::follow);
    connect(&workspace, &Workspace::wasReset, this, [this] {
        lastDeployed_ = {};
        lastScrapers_.clear();
        showEntry(!shown_.scrapers.isEmpty());
    });
    follow();
}

void AlertingChoice::choose(int entry)
{
    const bool deploys = entry == Deployed || entry == Both;
    const bool own = entry == Own || entry == Both;
    const MonitoringSettings before = document_.project().monitoring;
    if (before.prometheus || hasReceiver(before) || before.heartbeat)
        lastDeployed_ = before;
    if (!before.scrapers.isEmpty())
        lastScrapers_ = before.scrapers;
    MonitoringSettings after = deploys ? lastDeployed_ : MonitoringSettings();
    after.prometheus = deploys;
    after.scrapers = own ? std::exchange(lastScrapers_, {}) : QStringList();
    after.ports = before.ports;
    after.isDeclined = entry == None;
    document_.edit(tr("Change alerting"), QStringLiteral("monitoring.prometheus"),
                   [&](Project &project) { project.monitoring = after; });
    showEntry(own);
}

void AlertingChoice::follow()
{
    const Project &project = document_.project();
    const bool isSame =
        project.monitoring.prometheus == shown_.prometheus && project.monitoring.scrapers == shown_.scrapers;
    const bool isTyping = scrapersField_ != nullptr && isBeingEdited(*scrapersField_);
    shown_ = project.monitoring;
    showEntry(!shown_.scrapers.isEmpty() || (usesOwnPrometheus() && (isSame || isTyping)));
    setEnabled(!project.isForeign() || exportsMetrics(project));
}

void AlertingChoice::showEntry(bool own)
{
    if (own)
        setCurrentIndex(shown_.prometheus ? Both : Own);
    else if (shown_.prometheus)
        setCurrentIndex(Deployed);
    else
        setCurrentIndex(shown_.isDeclined ? None : -1);
}

} // namespace howdah::ui
