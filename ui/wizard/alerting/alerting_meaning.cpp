#include "ui/wizard/alerting/alerting_meaning.h"

#include <QCoreApplication>

namespace howdah::ui {

namespace {

struct AlertingText {
    Q_DECLARE_TR_FUNCTIONS(howdah::ui::AlertingMeaning)
};

} // namespace

std::vector<Meaning> alertingMeanings(const Project &project, const QStringList &hosts, bool own)
{
    const MonitoringSettings &monitoring = project.monitoring;
    if (project.isForeign())
        return {{AlertingText::tr("Not available for this cluster"),
                 AlertingText::tr("Howdah did not set up this cluster, and installs nothing on its hosts. Adopt the "
                                  "cluster, or run howdahctl status --nagios from your monitoring system."),
                 State::Off}};
    if (!monitoring.prometheus && !own)
        return {
            {AlertingText::tr("Without alerting"),
             AlertingText::tr("A lost replica, a failed backup or a full disk goes unnoticed while Howdah is closed."),
             {},
             true},
            {AlertingText::tr("Without a monitoring system"),
             AlertingText::tr("Let Howdah deploy Prometheus and Alertmanager. They notify you by e-mail, webhook, "
                              "Slack or PagerDuty.")},
            {AlertingText::tr("With your own Prometheus"),
             AlertingText::tr("The hosts provide metrics, and Howdah exports alert rules and a dashboard.")}};
    std::vector<Meaning> meanings;
    if (!hosts.isEmpty()) {
        meanings.push_back(
            {AlertingText::tr("Prometheus and Alertmanager run on %1").arg(hosts.join(QStringLiteral(", "))),
             hosts.size() == 1
                 ? AlertingText::tr("If this host fails, no alerts are sent. Only a heartbeat reports that.")
                 : AlertingText::tr("Each host works independently, so you receive each alert from all of them."),
             {},
             true});
        meanings.push_back({AlertingText::tr("Disk use is limited"),
                            AlertingText::tr("Metrics are deleted after %n day(s), or when they exceed %1 MB.", nullptr,
                                             monitoring.retainDays)
                                .arg(monitoring.retainMegabytes)});
    }
    if (own)
        meanings.push_back({AlertingText::tr("Your Prometheus scrapes the hosts"),
                            AlertingText::tr("Deploy to open the metrics ports to the scrapers. Then export the "
                                             "configuration, and add it to your Prometheus and Grafana."),
                            {},
                            true});
    return meanings;
}

} // namespace howdah::ui
