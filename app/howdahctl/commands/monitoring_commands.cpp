#include "app/howdahctl/commands/monitoring_commands.h"

#include "app/howdahctl/commands/test_alert_command.h"
#include "app/howdahctl/exit_code.h"
#include "app/howdahctl/session.h"
#include "app/howdahctl/terminal/console.h"

#include "core/monitoring/export.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace howdah::ctl {

namespace {

int runMonitoringExport(const CommonOptions &common, const QString &directory)
{
    const Result<Session> session = Session::open(common, Purpose::Tend, false);
    if (!session)
        return report(session.error());
    const Project &project = session->project();
    const Result<Secrets> secrets = project.security.tls ? session->knownSecrets() : Result<Secrets>(Secrets());
    if (!secrets)
        return report(secrets.error());
    const Result<QStringList> files = exportMonitoring(project, *secrets, directory);
    if (!files)
        return report(files.error());
    QJsonArray warnings;
    if (const QString warning = monitoringExportWarning(project); !warning.isEmpty()) {
        tell(QStringLiteral("warning: ") + warning);
        warnings.append(warning);
    }
    const QJsonObject json{{QStringLiteral("cluster"), project.cluster},
                           {QStringLiteral("files"), QJsonArray::fromStringList(*files)},
                           {QStringLiteral("warnings"), warnings}};
    print(common.json ? QString::fromUtf8(QJsonDocument(json).toJson()).trimmed()
                      : QStringLiteral("Wrote:\n  %1\nAdd the scrape configuration and the rules to Prometheus, and "
                                       "import the dashboard into Grafana.")
                            .arg(files->join(QLatin1String("\n  "))));
    return Success;
}

} // namespace

MonitoringCommands::MonitoringCommands(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code)
    : group_(app.add_subcommand("monitoring", "Work with Prometheus metrics and alert notifications"))
{
    group_->require_subcommand(1);
    CLI::App *command = group_->add_subcommand(
        "export", "Write the scrape configuration, alert rules and a Grafana dashboard for your own Prometheus");
    arguments.text(command, "project", common.projectFile, "Project file", projectKind)->required();
    arguments.text(command, "directory", directory_, "Directory to write to; created if it is missing", fileKind)
        ->required();
    arguments.text(command, "--secrets", common.secretsFile,
                   "Secrets file to use instead of the keychain (JSON with mode 0600, or encrypted by the desktop app)",
                   fileKind);
    command->add_flag("--no-input", common.noInput, "Never prompt; fail if input is required");
    Arguments::output(command, common);
    command->footer("Contacts no host, and writes no secret. Replaces the files of an earlier export, but no other "
                    "file.\nExport again after you change the hosts, ports, schedules or the CA.");
    command->callback([this, &common, &code] { code = runMonitoringExport(common, directory_); });
    addTestAlertCommand(*group_, arguments, common, code);
}

} // namespace howdah::ctl
