#include "tests/unit/ui/wizard_alerting/scenes.h"

#include "core/project/monitoring/monitoring.h"
#include "tests/support/ui/form_checks.h"
#include "ui/wizard/alerting/alerting_dialogs.h"
#include "ui/wizard/alerting/alerting_page.h"
#include "ui/wizard/alerting/test_alert_run.h"

namespace howdah::test {

namespace {

std::vector<TestAlertResult> rejectedPassword()
{
    const Error rejected{ErrorKind::Auth, "the SMTP server rejected the password of user alerts",
                         "Correct the user name or the password.", "535 5.7.8 Authentication credentials invalid"};
    return {{"lb1", Receiver::Email, true, rejected}, {"lb1", Receiver::Heartbeat, true, {}}};
}

Scene alertingScene(const QString &name, const Project &project,
                    const std::function<void(ui::AlertingPage &)> &prepare = {})
{
    return {name, [=](std::shared_ptr<void> &keep) -> QWidget * {
                const std::shared_ptr<ui::Workspace> workspace = workspaceFor(project);
                storeReceiverSecrets(*workspace);
                keep = workspace;
                auto *page = new ui::AlertingPage(*workspace);
                if (prepare)
                    prepare(*page);
                return page;
            }};
}

void showAdvanced(ui::AlertingPage &page)
{
    openAllFolds(page);
    for (QScrollBar *bar : page.findChildren<QScrollBar *>())
        QObject::connect(
            bar, &QScrollBar::rangeChanged, bar, [bar] { bar->setValue(bar->maximum()); }, Qt::QueuedConnection);
}

Project withMonitoring(Project project, const std::function<void(MonitoringSettings &)> &change)
{
    project.monitoring.isDeclined = false;
    change(project.monitoring);
    return project;
}

QWidget *testAlertDialog(std::shared_ptr<void> &keep)
{
    struct Parts {
        std::unique_ptr<ui::Workspace> workspace = workspaceFor(projectWithAlerting());
        ui::TestAlertRun run{*workspace};
    };
    const auto parts = std::make_shared<Parts>();
    keep = parts;
    parts->run.show(rejectedPassword());
    return new ui::TestAlertDialog(*parts->workspace, parts->run);
}

QWidget *exportDialog(std::shared_ptr<void> &keep)
{
    const std::shared_ptr<ui::Workspace> workspace = workspaceFor(sampleProject());
    keep = workspace;
    return new ui::MonitoringExportDialog(*workspace);
}

} // namespace

Project projectWithAlerting()
{
    return withMonitoring(sampleProject(), [](MonitoringSettings &monitoring) {
        monitoring.prometheus = true;
        monitoring.email = {{"dba@example.net"}, "alerts@example.net", "smtp.example.net", 587, "alerts", true};
        monitoring.heartbeat = true;
    });
}

void storeReceiverSecrets(ui::Workspace &workspace)
{
    const Secret url(QByteArray("https://hooks.example.net/a"));
    workspace.vault.set(Secrets{{secret_name::smtpPassword, Secret(QByteArray("sample"))},
                                {secret_name::webhookUrl, url},
                                {secret_name::slackUrl, url},
                                {secret_name::pagerDutyKey, Secret(QByteArray(32, 'a'))},
                                {secret_name::heartbeatUrl, url}});
    EXPECT_TRUE(waitUntil([&] { return workspace.vault.status() == ui::SecretVault::Status::Open; }));
}

std::vector<Scene> alertingScenes()
{
    const auto deploy = [](MonitoringSettings &monitoring) { monitoring.prometheus = true; };
    const auto scrape = [](MonitoringSettings &monitoring) { monitoring.scrapers = QStringList{"192.0.2.50"}; };
    Project everything = twelveHosts();
    everything.monitoring = withMonitoring(projectWithAlerting(), scrape).monitoring;
    everything.monitoring.webhook = everything.monitoring.slack = everything.monitoring.pagerDuty = true;
    Project foreign = sampleProject();
    foreign.patroni.foreign.unit = "patroni.service";
    return {
        alertingScene("alerting-unanswered", withMonitoring(sampleProject(), [](MonitoringSettings &) {})),
        alertingScene("alerting-off", sampleProject()),
        alertingScene("alerting-chosen", withMonitoring(sampleProject(), deploy)),
        alertingScene("alerting-tested", projectWithAlerting(),
                      [](ui::AlertingPage &page) { page.testAlert().show(rejectedPassword()); }),
        alertingScene("alerting-own", withMonitoring(sampleProject(), scrape)),
        alertingScene("alerting-everything", everything),
        alertingScene("alerting-advanced", everything, &showAdvanced),
        alertingScene("alerting-foreign", foreign),
        {"alerting-test-dialog", &testAlertDialog},
        {"alerting-export-dialog", &exportDialog},
    };
}

} // namespace howdah::test
