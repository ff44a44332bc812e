#include "core/project/monitoring/monitoring.h"
#include "core/project/network_address.h"
#include "core/project/rules/rules.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah::rules {

namespace {

/// A plain address. Braces are excluded, because Alertmanager expands templates in these settings.
bool isEmailAddress(const QString &text)
{
    static const QRegularExpression form(QStringLiteral(R"(\A[A-Za-z0-9._%+'=/-]+@[A-Za-z0-9][A-Za-z0-9.-]*\z)"));
    return form.match(text).hasMatch();
}

void checkScrapers(const QStringList &scrapers, Findings &findings)
{
    for (qsizetype i = 0; i < scrapers.size(); ++i) {
        const QString field = QStringLiteral("monitoring.scrapers[%1]").arg(i);
        const std::optional<IpNetwork> network = parseIpNetwork(scrapers[i]);
        if (!network && !parseIpAddress(scrapers[i]))
            findings.problem("scraper-address", field,
                             Text::tr("scraper \"%1\" is not an IP address or network").arg(scrapers[i]),
                             Text::tr("Use the address of your Prometheus server, such as 192.0.2.50, or a network "
                                      "such as 192.0.2.0/24."));
        else if (network && network->prefix == 0)
            findings.warning("scraper-any", field,
                             Text::tr("scraper %1 lets every host read the metrics").arg(scrapers[i]),
                             Text::tr("List only the addresses of your Prometheus servers."));
    }
}

void checkEmailReceiver(const EmailReceiver &email, Findings &findings)
{
    const auto key = [](const char *name) { return QStringLiteral("monitoring.email.") + QLatin1String(name); };
    const auto checkAddress = [&](const QString &field, const QString &address) {
        if (!isEmailAddress(address))
            findings.problem("email-address", field, Text::tr("\"%1\" is not a valid e-mail address").arg(address),
                             Text::tr("Use an address without a display name, such as dba@example.net."));
    };
    for (qsizetype i = 0; i < email.to.size(); ++i)
        checkAddress(key("to") + QStringLiteral("[%1]").arg(i), email.to[i]);
    if (email.from.isEmpty())
        findings.problem("email-address", key("from"), Text::tr("alert e-mails have no sender"),
                         Text::tr("Enter a sender address that the SMTP server accepts."));
    else
        checkAddress(key("from"), email.from);
    if (!isHostName(email.server) && !parseIpAddress(email.server))
        findings.problem("smtp-server", key("server"),
                         email.server.isEmpty() ? Text::tr("alert e-mails have no SMTP server")
                                                : Text::tr("\"%1\" is not a valid SMTP server").arg(email.server),
                         Text::tr("Enter a host name or IP address without a port, such as smtp.example.net."));
    if (email.port < 1 || email.port > 65535)
        findings.problem("port-range", key("port"), Text::tr("%1 is not a valid port number").arg(email.port),
                         Text::tr("Use a port from 1 to 65535."));
    static const QRegularExpression control(QStringLiteral(R"([\x00-\x1f\x7f])"));
    if (email.user.contains(control))
        findings.problem("smtp-user", key("user"), Text::tr("the SMTP user name contains a control character"),
                         Text::tr("Enter the name on one line."));
    if (!email.user.isEmpty() && !email.tls)
        findings.problem("smtp-tls", key("tls"), Text::tr("the SMTP password would be sent without encryption"),
                         Text::tr("Enable TLS, or remove the user name if the server requires no login."));
}

void checkMetricsRetention(const MonitoringSettings &monitoring, Findings &findings)
{
    if (monitoring.retainDays < 1 || monitoring.retainDays > 3650)
        findings.problem("metrics-retention", QStringLiteral("monitoring.retain_days"),
                         Text::tr("metrics cannot be retained for %1 days").arg(monitoring.retainDays),
                         Text::tr("Use 1 to 3650 days."));
    if (monitoring.retainMegabytes < 256)
        findings.problem("metrics-retention", QStringLiteral("monitoring.retain_mb"),
                         Text::tr("%1 MB is too little disk space for metrics").arg(monitoring.retainMegabytes),
                         Text::tr("Use at least 256 MB."));
}

/// `status` would report the problem only together with the warning.
void checkThresholdOrder(const AlertLimits &limits, Findings &findings)
{
    const AlertLimits standard;
    for (const AlertThreshold &warning : alertThresholds()) {
        const QString key =
            QString::fromLatin1(warning.key).replace(QLatin1String("_warning"), QLatin1String("_problem"));
        const auto problem = std::ranges::find_if(
            alertThresholds(), [&](const AlertThreshold &one) { return key == QLatin1String(one.key); });
        const int order = standard.*warning.value < standard.*problem->value ? 1 : -1;
        if (order * limits.*warning.value > order * limits.*problem->value)
            findings.problem("threshold-order", QStringLiteral("thresholds.") + QLatin1String(warning.key),
                             Text::tr("this warning would be raised later than its problem, %1").arg(key),
                             Text::tr("Change both thresholds."));
    }
}

} // namespace

void checkMonitoring(const Project &project, Findings &findings)
{
    const MonitoringSettings &monitoring = project.monitoring;
    checkScrapers(monitoring.scrapers, findings);
    checkThresholdOrder(project.thresholds, findings);
    if (!monitoring.prometheus) {
        if (monitoring.scrapers.isEmpty() && !monitoring.isDeclined)
            findings.problem(
                alertingUnansweredRule, QStringLiteral("monitoring.prometheus"),
                Text::tr("the project does not say how you are notified of problems"),
                Text::tr("Set monitoring.prometheus to true and add a receiver, list your own Prometheus in "
                         "monitoring.scrapers, or set monitoring.alerting to none."));
        if (hasReceiver(monitoring) || monitoring.heartbeat)
            findings.warning("alerting-off", QStringLiteral("monitoring.prometheus"),
                             Text::tr("alert receivers are configured, but no Prometheus is deployed to notify them"),
                             Text::tr("Turn on monitoring.prometheus, or remove the receivers."));
        return;
    }
    for (qsizetype i = 0; i < monitoring.hosts.size(); ++i) {
        if (project.findHost(monitoring.hosts[i]) == nullptr)
            findings.problem("monitor-host", QStringLiteral("monitoring.hosts[%1]").arg(i),
                             Text::tr("monitoring host \"%1\" is not a host of the project").arg(monitoring.hosts[i]),
                             Text::tr("Use the name of a host, or leave the list empty to use the load balancers."));
    }
    checkMetricsRetention(monitoring, findings);
    if (!monitoring.email.to.isEmpty())
        checkEmailReceiver(monitoring.email, findings);
    if (!hasReceiver(monitoring))
        findings.problem("alert-receiver", QStringLiteral("monitoring.email.to"), Text::tr("alerts have no receiver"),
                         Text::tr("Add an e-mail address, a webhook, Slack or PagerDuty."));
    if (monitoring.pagerDuty && monitoring.email.to.isEmpty() && !monitoring.webhook && !monitoring.slack)
        findings.warning(
            "no-warning-receiver", QStringLiteral("monitoring.pagerduty"),
            Text::tr("PagerDuty gets only problems, so nobody is warned of a lost host or an overdue backup"),
            Text::tr("Add an e-mail address, a webhook or Slack."));
    if (!monitoring.heartbeat)
        findings.warning("no-heartbeat", QStringLiteral("monitoring.heartbeat"),
                         Text::tr("without a heartbeat, nobody is notified if monitoring itself stops"),
                         Text::tr("Add the URL of a heartbeat service, which notifies you when the calls stop."));
}

} // namespace howdah::rules
