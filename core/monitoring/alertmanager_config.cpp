#include "core/monitoring/alertmanager_config.h"

#include "core/base/redactor.h"
#include "core/monitoring/alert_catalog.h"
#include "core/project/file/yaml_parser.h"
#include "core/project/network_address.h"
#include "core/render/yaml.h"

#include <QRegularExpression>

namespace howdah {

namespace {

/// The keys of alertmanager.yml that hold a receiver's settings and its secret.
struct ReceiverKeys {
    const char *configs;
    const char *secret;
};

ReceiverKeys receiverKeys(Receiver receiver)
{
    switch (receiver) {
    case Receiver::Email: return {"email_configs", "auth_password"};
    case Receiver::Slack: return {"slack_configs", "api_url"};
    case Receiver::PagerDuty: return {"pagerduty_configs", "routing_key"};
    case Receiver::Webhook:
    case Receiver::Heartbeat: break;
    }
    return {"webhook_configs", "url"};
}

/// Go templates. They contain no text from the project, and each notification has exactly one alert.
namespace notification_template {

const QString cluster = QStringLiteral("{{ or .CommonLabels.cluster .CommonAnnotations.cluster }}");
const QString host = QStringLiteral(R"({{ or .CommonLabels.host .CommonAnnotations.host "whole cluster" }})");
const QString monitor = QStringLiteral("{{ .CommonLabels.monitor }}");
const QString state =
    QStringLiteral(R"({{ if eq .Status "firing" }}{{ .CommonLabels.severity | toUpper }}{{ else }}RESOLVED{{ end }})");
const QString heading = QStringLiteral("[%1] %2, %3: ").arg(state, cluster, host);
const QString alert = QStringLiteral("{{ .CommonLabels.alertname }}");
const QString summary = QStringLiteral("{{ .CommonAnnotations.summary }}");
const QString nextStep = QStringLiteral("{{ .CommonAnnotations.next_step }}");

/// `problem` and `next` are templates for the two annotations.
QString body(const QString &problem, const QString &next)
{
    return QStringLiteral(
               "Cluster: %1\nHost: %2\nProblem: %3\n"
               R"({{ if eq .Status "firing" }}Next step: %4{{ else }}This problem is resolved.{{ end }})"
               "\n\nAlert %5, since "
               R"({{ range .Alerts }}{{ .StartsAt.UTC.Format "2006-01-02 15:04:05" }}{{ end }} UTC, reported by %6)")
        .arg(cluster, host, problem, next, alert, monitor);
}

/// Slack would read <…> as a link or a mention.
QString escapedForSlack(QString action)
{
    return action.replace(
        QLatin1String(" }}"),
        QLatin1String(R"( | reReplaceAll "&" "&amp;" | reReplaceAll "<" "&lt;" | reReplaceAll ">" "&gt;" }})"));
}

} // namespace notification_template

YamlNode::Map emailSettings(const EmailReceiver &email, const QString &monitor)
{
    using namespace notification_template;
    // Port 465 has implicit TLS. With require_tls, Alertmanager would expect STARTTLS on top of it.
    YamlNode::Map settings{{"to", email.to.join(QStringLiteral(", "))},
                           {"from", email.from},
                           {"smarthost", QStringLiteral("%1:%2").arg(inUrl(email.server), QString::number(email.port))},
                           {"hello", monitor},
                           {"require_tls", email.tls && email.port != 465},
                           {"headers", YamlNode::Map{{"Subject", QString(heading + summary)}}},
                           {"html", ""},
                           {"text", body(summary, nextStep)}};
    if (!email.user.isEmpty())
        settings.emplace_back("auth_username", email.user);
    return settings;
}

/// The default templates link to Alertmanager and Prometheus, which listen only on loopback, so all of them are replaced.
YamlNode::Map receiverSettings(Receiver receiver, const Project &project, const QString &monitorHost)
{
    using namespace notification_template;
    switch (receiver) {
    case Receiver::Email: return emailSettings(project.monitoring.email, monitorHost);
    case Receiver::Slack:
        return {{"username", "Howdah"},
                {"color", R"({{ if eq .Status "resolved" }}good{{ else if eq .CommonLabels.severity "problem" }})"
                          "danger{{ else }}warning{{ end }}"},
                {"title", QString(heading + alert)},
                {"title_link", ""},
                {"fallback", QString(heading + escapedForSlack(summary))},
                {"text", body(escapedForSlack(summary), escapedForSlack(nextStep))}};
    case Receiver::PagerDuty:
        return {{"client", "Howdah"},
                {"client_url", ""},
                {"description", QString(heading + summary + QLatin1String(" Next step: ") + nextStep)},
                {"severity", "critical"},
                {"group", cluster},
                {"component", host},
                {"class", alert},
                {"details", YamlNode::Map{{"firing", body(summary, nextStep)}, {"resolved", ""}}}};
    case Receiver::Webhook:
    case Receiver::Heartbeat: break;
    }
    return {};
}

YamlNode::Map receiverEntry(Receiver receiver, const Project &project, const QString &monitor,
                            const QMap<QString, Secret> &secrets)
{
    const ReceiverKeys keys = receiverKeys(receiver);
    YamlNode::Map settings = receiverSettings(receiver, project, monitor);
    // A resolved heartbeat means that Prometheus has stopped, which must not look like a sign of life.
    settings.emplace_back("send_resolved", receiver != Receiver::Heartbeat);
    if (receiver != Receiver::Email || !project.monitoring.email.user.isEmpty())
        settings.emplace_back(keys.secret, QString::fromUtf8(secrets.value(receiverSecretName(receiver)).reveal()));
    return {{"name", name(receiver)}, {keys.configs, YamlNode::List{YamlNode(settings)}}};
}

YamlNode labelMatcher(const char *label, const QString &value)
{
    return YamlNode::List{YamlNode(QStringLiteral("%1=\"%2\"").arg(QLatin1String(label), value))};
}

/// Each receiver has its own routes, and so its own retries: one that fails does not delay another.
YamlNode::List alertRoutes(const std::vector<Receiver> &receivers)
{
    YamlNode::List routes;
    for (const Receiver receiver : receivers)
        routes.emplace_back(YamlNode::Map{{"matchers", labelMatcher(testReceiverLabel, name(receiver))},
                                          {"receiver", name(receiver)},
                                          {"group_wait", "0s"},
                                          {"group_interval", QStringLiteral("%1s").arg(testAlertSeconds)}});
    const auto addRoute = [&](Receiver receiver, const char *severity, const char *repeat) {
        routes.emplace_back(YamlNode::Map{{"matchers", labelMatcher("severity", QLatin1String(severity))},
                                          {"receiver", name(receiver)},
                                          {"repeat_interval", repeat},
                                          {"continue", true}});
    };
    for (const Receiver receiver : receivers) {
        if (receiver == Receiver::Heartbeat) {
            // A repetition is sent at the first group interval after repeat_interval, so this is once a minute.
            addRoute(receiver, heartbeatAlert, "45s");
            continue;
        }
        addRoute(receiver, "problem", "4h");
        if (receiver != Receiver::PagerDuty)
            addRoute(receiver, "warning", "24h");
    }
    return routes;
}

} // namespace

Secret alertmanagerConfig(const Project &project, const QString &monitor, const QMap<QString, Secret> &secrets)
{
    const std::vector<Receiver> receivers = receiversOf(project.monitoring);
    YamlNode::List entries{YamlNode(YamlNode::Map{{"name", "none"}})};
    for (const Receiver receiver : receivers)
        entries.emplace_back(receiverEntry(receiver, project, monitor, secrets));
    const YamlNode::Map route{{"receiver", "none"},
                              {"group_by", YamlNode::List{YamlNode("...")}},
                              {"group_wait", "10s"},
                              {"group_interval", "30s"},
                              {"routes", alertRoutes(receivers)}};
    // A warning continues to fire when it becomes a problem.
    const YamlNode::Map inhibition{
        {"source_matchers", labelMatcher("severity", QStringLiteral("problem"))},
        {"target_matchers", labelMatcher("severity", QStringLiteral("warning"))},
        {"equal", YamlNode::List{YamlNode("alertname"), YamlNode("host"), YamlNode("mountpoint"), YamlNode("resource"),
                                 YamlNode("database"), YamlNode("repo"), YamlNode("sequence"), YamlNode("setting")}}};
    return Secret(QByteArray(
        "# Written by Howdah. Changes are overwritten by the next deployment.\n"
        + emitYaml(
            {{"route", route}, {"inhibit_rules", YamlNode::List{YamlNode(inhibition)}}, {"receivers", entries}})));
}

QMap<QString, Secret> secretsInAlertmanagerConfig(const Secret &config)
{
    const YamlValue document = parseYaml(config.reveal(), QString()).value_or(YamlValue());
    const YamlValue *entries = document.find(QStringLiteral("receivers"));
    QMap<QString, Secret> secrets;
    if (entries == nullptr)
        return secrets;
    for (const YamlValue &entry : entries->items) {
        for (const Receiver receiver :
             {Receiver::Email, Receiver::Webhook, Receiver::Slack, Receiver::PagerDuty, Receiver::Heartbeat}) {
            const ReceiverKeys keys = receiverKeys(receiver);
            const YamlValue *entryName = entry.find(QStringLiteral("name"));
            const YamlValue *configs = entry.find(QLatin1String(keys.configs));
            if (entryName == nullptr || entryName->text != name(receiver) || configs == nullptr
                || configs->items.empty())
                continue;
            const YamlValue *value = configs->items.front().find(QLatin1String(keys.secret));
            if (value != nullptr && !receiverSecretError(receiverSecretName(receiver), Secret(value->text)))
                secrets.insert(receiverSecretName(receiver), Secret(value->text));
        }
    }
    return secrets;
}

QString maskAlertmanagerConfig(QString text)
{
    static const QRegularExpression secretLine(
        QStringLiteral(R"(^([ \t+\-]*\w*(?:url|routing_key|password): )(?!""$).*$)"),
        QRegularExpression::MultilineOption);
    return text.replace(secretLine, QStringLiteral("\\1") + QString::fromUtf8(Redactor::mask));
}

} // namespace howdah
