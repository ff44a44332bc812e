#include "ui/wizard/alerting/alerting_page.h"

#include "core/monitoring/receivers.h"
#include "core/project/file/customized_keys.h"
#include "core/project/monitoring/monitoring.h"
#include "ui/document/field_bindings.h"
#include "ui/document/finding_messages.h"
#include "ui/document/secrets/secret_field.h"
#include "ui/theme/icons.h"
#include "ui/widgets/forms/file_field.h"
#include "ui/wizard/alerting/alerting_choice.h"
#include "ui/wizard/alerting/alerting_dialogs.h"
#include "ui/wizard/alerting/alerting_meaning.h"
#include "ui/wizard/alerting/test_alert_view.h"

#include <QCoreApplication>
#include <QPushButton>
#include <QVBoxLayout>

namespace howdah::ui {

namespace {

QString monitoringKey(const char *name)
{
    return QStringLiteral("monitoring.") + QLatin1String(name);
}

QLineEdit *exampleLine(const char *example)
{
    auto *line = new QLineEdit;
    line->setPlaceholderText(AlertingPage::tr("e.g. %1").arg(QLatin1String(example)));
    return line;
}

QSpinBox *numberField(int maximum, const QString &suffix = {})
{
    auto *box = new QSpinBox;
    box->setRange(0, maximum);
    box->setSuffix(suffix);
    box->setMaximumWidth(suffix.isEmpty() ? 110 : 160);
    return box;
}

} // namespace

AlertingPage::AlertingPage(Workspace &workspace, QWidget *parent)
    : FormPage(tr("Alerting"), tr("Be notified of problems while Howdah is closed."), parent),
      workspace_(workspace),
      bindings_(new FieldBindings(workspace.document, this)),
      testAlert_(new TestAlertRun(workspace, this)),
      choice_(new AlertingChoice(workspace)),
      meaning_(new MeaningCard(tr("What this means"))),
      testCard_(new Card(tr("Test alert"))),
      hosts_(new QLineEdit)
{
    addChoice();
    receivers_ = addForm(tr("Receivers"), tr("passwords, URLs and keys are stored with the secrets"));
    addEmail();
    addOtherReceivers();
    addAdvanced();
    addThresholds();
    testCard_->body()->addWidget(new TestAlertView(workspace.document, *testAlert_));
    addSide(testCard_);
    addSide(meaning_);
    connect(&workspace.document, &ProjectDocument::changed, this, &AlertingPage::follow);
    connect(&workspace.vault, &SecretVault::changed, this, &AlertingPage::showMessages);
    connect(choice_, &QComboBox::currentIndexChanged, this, &AlertingPage::follow);
    follow();
}

/// `access` reaches the value in the monitoring settings.
template <typename Editor, typename Access>
Editor *AlertingPage::add(Form *form, const char *key, const QString &label, Editor *editor, Access access,
                          const QString &help)
{
    form->addField(monitoringKey(key), label, editor, help);
    bindings_->bind(
        editor, monitoringKey(key),
        tr("Change alerting: %1").arg(label), [access](auto &project) -> auto & { return access(project.monitoring); });
    return editor;
}

void AlertingPage::addSecret(const char *name, const QString &label)
{
    receivers_->addField(QLatin1String(name), label, new SecretField(workspace_.vault, QLatin1String(name)));
}

void AlertingPage::addChoice()
{
    source_ = addForm({});
    source_->addField(monitoringKey("prometheus"), tr("A&lerting"), choice_);
    QLineEdit *scrapers = exampleLine("192.0.2.50, 192.0.2.64/28");
    source_->addField(monitoringKey("scrapers"), tr("Scrapers"), scrapers,
                      tr("The IP addresses or networks of your Prometheus servers."));
    bindings_->bindWords(
        scrapers, monitoringKey("scrapers"), tr("Change alerting: %1").arg(tr("Scrapers")),
        [](auto &project) -> auto & { return project.monitoring.scrapers; });
    choice_->setScrapersField(scrapers);
    auto *exportButton = new QPushButton(icon(QStringLiteral("document-export")), tr("E&xport configuration…"));
    connect(exportButton, &QPushButton::clicked, this, &AlertingPage::openExport);
    auto *row = new QWidget;
    auto *layout = new QHBoxLayout(row);
    layout->setContentsMargins(0, 4, 0, 0);
    layout->addStretch(1);
    layout->addWidget(exportButton);
    source_->addWideField(monitoringKey("export"), row);
}

void AlertingPage::addEmail()
{
    QLineEdit *to = exampleLine("dba@example.net, oncall@example.net");
    receivers_->addField(monitoringKey("email.to"), tr("E-mail to"), to);
    bindings_->bindWords(
        to, monitoringKey("email.to"), tr("Change alerting: %1").arg(tr("E-mail to")),
        [](auto &project) -> auto & { return project.monitoring.email.to; });
    add(
        receivers_, "email.from", tr("Sender"), exampleLine("alerts@example.net"),
        [](auto &it) -> auto & { return it.email.from; });
    add(
        receivers_, "email.server", tr("SMTP server"), exampleLine("smtp.example.net"),
        [](auto &it) -> auto & { return it.email.server; });
    add(
        receivers_, "email.port", tr("SMTP port"), numberField(99999),
        [](auto &it) -> auto & { return it.email.port; });
    add(
        receivers_, "email.tls", tr("SMTP encryption"), new QCheckBox(tr("Require TLS")),
        [](auto &it) -> auto & { return it.email.tls; }, tr("STARTTLS, or implicit TLS on port 465."));
    add(
        receivers_, "email.user", tr("SMTP user"), new QLineEdit, [](auto &it) -> auto & { return it.email.user; })
        ->setPlaceholderText(tr("Empty if the server requires no login"));
    addSecret(secret_name::smtpPassword, tr("SMTP password"));
}

void AlertingPage::addOtherReceivers()
{
    add(
        receivers_, "webhook", tr("Webhook"), new QCheckBox(tr("Post alerts to a URL")),
        [](auto &it) -> auto & { return it.webhook; });
    addSecret(secret_name::webhookUrl, tr("Webhook URL"));
    add(
        receivers_, "slack", QStringLiteral("Slack"), new QCheckBox(tr("Post alerts to a channel")),
        [](auto &it) -> auto & { return it.slack; });
    addSecret(secret_name::slackUrl, tr("Slack webhook URL"));
    add(
        receivers_, "pagerduty", QStringLiteral("PagerDuty"), new QCheckBox(tr("Page the person on call")),
        [](auto &it) -> auto & { return it.pagerDuty; });
    addSecret(secret_name::pagerDutyKey, tr("Integration key"));
    add(
        receivers_, "heartbeat", tr("Heartbeat"), new QCheckBox(tr("Call a URL every minute while monitoring works")),
        [](auto &it) -> auto & { return it.heartbeat; });
    addSecret(secret_name::heartbeatUrl, tr("Heartbeat URL"));
}

void AlertingPage::addAdvanced()
{
    server_ = advanced(tr("Hosts and retention"));
    hosts_->setPlaceholderText(tr("Default: the load balancers, or two other hosts"));
    server_->addField(monitoringKey("hosts"), tr("Monitoring hosts"), hosts_,
                      tr("The names of the hosts that run Prometheus and Alertmanager."));
    bindings_->bindWords(
        hosts_, monitoringKey("hosts"), tr("Change alerting: %1").arg(tr("Monitoring hosts")),
        [](auto &project) -> auto & { return project.monitoring.hosts; });
    add(
        server_, "retain_days", tr("Keep metrics for"), numberField(99999, tr(" days")),
        [](auto &it) -> auto & { return it.retainDays; });
    add(
        server_, "retain_mb", tr("Metrics size limit"), numberField(99999999, QStringLiteral(" MB")),
        [](auto &it) -> auto & { return it.retainMegabytes; });

    tls_ = advanced(tr("TLS for receivers"));
    auto *ca = new FileField(tr("Custom CA certificate"), tr("Certificates (*.pem *.crt *.cer);;All files (*)"));
    ca->edit()->setPlaceholderText(tr("Optional PEM file"));
    tls_->addField(monitoringKey("ca_file"), tr("Receiver CA"), ca, tr("Verifies the SMTP server and the webhook."));
    bindings_->bind(
        ca->edit(), monitoringKey("ca_file"), tr("Choose the CA certificate"),
        [](auto &project) -> auto & { return project.monitoring.caFile; });

    ports_ = advanced(tr("Ports"));
    const auto addPort = [this](const char *key, const QString &label, int MonitoringPorts::*port) {
        add(
            ports_, key, label, numberField(99999), [port](auto &it) -> auto & { return it.ports.*port; });
    };
    addPort("ports.node", tr("node_exporter port"), &MonitoringPorts::node);
    addPort("ports.etcd", tr("etcd metrics port"), &MonitoringPorts::etcd);
    addPort("ports.haproxy", tr("HAProxy metrics port"), &MonitoringPorts::haproxy);
    addPort("ports.prometheus", tr("Prometheus port"), &MonitoringPorts::prometheus);
    addPort("ports.alertmanager", tr("Alertmanager port"), &MonitoringPorts::alertmanager);
}

void AlertingPage::addThresholds()
{
    Form *form = advanced(tr("Thresholds"));
    for (const AlertThreshold &threshold : alertThresholds()) {
        const QString key = QStringLiteral("thresholds.") + QLatin1String(threshold.key);
        const QString label = QCoreApplication::translate("howdah::Alerts", threshold.label);
        auto *box = new QSpinBox;
        box->setRange(threshold.minimum, threshold.maximum);
        box->setGroupSeparatorShown(true);
        box->setMaximumWidth(160);
        form->addField(key, label, box);
        bindings_->bind(
            box, key, tr("Change alerting: %1").arg(label), [value = threshold.value](auto &project) -> auto & {
                return project.thresholds.*value;
            });
    }
}

void AlertingPage::follow()
{
    showFields();
    showMessages();
    meaning_->setMeanings(
        alertingMeanings(workspace_.document.project(), testAlert_->hosts(), choice_->usesOwnPrometheus()));
}

void AlertingPage::showFields()
{
    const MonitoringSettings &monitoring = workspace_.document.project().monitoring;
    const bool own = choice_->usesOwnPrometheus();
    const bool deploys = monitoring.prometheus;
    // A project file may have receivers without Prometheus. They stay visible, so that they can be removed.
    const bool notifies = deploys || hasReceiver(monitoring) || monitoring.heartbeat;
    const bool mails = !monitoring.email.to.isEmpty();
    const auto show = [](Form *form, bool visible, std::initializer_list<const char *> keys) {
        for (const char *key : keys)
            form->setFieldVisible(monitoringKey(key), visible);
    };
    show(source_, own, {"scrapers", "export"});
    show(receivers_, notifies, {"email.to", "webhook", "slack", "pagerduty", "heartbeat"});
    show(receivers_, mails, {"email.from", "email.server", "email.port", "email.tls", "email.user"});
    show(server_, deploys, {"hosts", "retain_days", "retain_mb"});
    show(tls_, deploys, {"ca_file"});
    show(ports_, deploys || own, {"ports.node", "ports.etcd", "ports.haproxy"});
    show(ports_, deploys, {"ports.prometheus", "ports.alertmanager"});
    for (const auto &[name, visible] : {std::pair{secret_name::smtpPassword, mails && !monitoring.email.user.isEmpty()},
                                        {secret_name::webhookUrl, monitoring.webhook},
                                        {secret_name::slackUrl, monitoring.slack},
                                        {secret_name::pagerDutyKey, monitoring.pagerDuty},
                                        {secret_name::heartbeatUrl, monitoring.heartbeat}})
        receivers_->setFieldVisible(QLatin1String(name), visible);
    receivers_->parentWidget()->setVisible(notifies);
    testCard_->setVisible(deploys);
    setTopicVisible(ports_, deploys || own);
    setTopicVisible(server_, deploys);
    setTopicVisible(tls_, deploys);
}

void AlertingPage::showMessages()
{
    const Project &project = workspace_.document.project();
    const QString noScraper = tr("Your Prometheus cannot read the metrics until you enter its address.");
    std::vector<Finding> findings = workspace_.document.openFindings();
    for (Finding &finding : findings) {
        if (finding.rule == QLatin1String("alerting-off"))
            finding.hint = tr("Let Howdah deploy Prometheus, or remove the receivers.");
        if (finding.rule == QLatin1String(alertingUnansweredRule) && choice_->usesOwnPrometheus())
            finding = {finding.severity, finding.rule, monitoringKey("scrapers"), noScraper, {}};
    }
    for (const RequiredSecret &secret : monitoringSecrets(project)) {
        if (!workspace_.vault.has(secret.name))
            continue;
        if (const auto error = receiverSecretError(secret.name, workspace_.vault.secrets().value(secret.name)))
            findings.push_back({Severity::Problem, {}, secret.name, error->what, error->hint});
    }
    if (choice_->usesOwnPrometheus() && project.monitoring.scrapers.isEmpty() && project.monitoring.prometheus)
        findings.push_back({Severity::Warning, {}, monitoringKey("scrapers"), noScraper, {}});
    setFieldStates(messagesOf(project, findings), customizedKeys(project));
}

void AlertingPage::openTestAlert()
{
    if (testDialog_.isNull()) {
        testDialog_ = new TestAlertDialog(workspace_, *testAlert_, this);
        testDialog_->setAttribute(Qt::WA_DeleteOnClose);
    }
    testDialog_->show();
    testDialog_->raise();
    testDialog_->activateWindow();
}

void AlertingPage::openExport()
{
    auto *dialog = new MonitoringExportDialog(workspace_, this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->open();
}

} // namespace howdah::ui
