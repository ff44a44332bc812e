#include "app/howdahctl/commands/kit_commands.h"

#include "app/howdahctl/exit_code.h"
#include "app/howdahctl/secrets_at_hand.h"
#include "app/howdahctl/session.h"
#include "app/howdahctl/terminal/console.h"
#include "app/howdahctl/terminal/terminal_interaction.h"

#include "core/base/moment.h"
#include "core/kit/install_kit.h"
#include "core/kit/kit_file.h"
#include "core/kit/kit_status.h"
#include "core/kit/runbook.h"
#include "core/project/file/project_file.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

namespace howdah::ctl {

namespace {

void addKitOptions(CLI::App *command, Arguments &arguments, CommonOptions &common)
{
    arguments.text(command, "--secrets", common.secretsFile,
                   "Secrets file to use instead of the keychain (JSON with mode 0600, or encrypted by the desktop app)",
                   fileKind);
    command->add_flag("--no-input", common.noInput, "Never prompt; fail if input is required");
    Arguments::output(command, common);
}

QString withSecretsOption(const CommonOptions &common, const QString &command)
{
    return common.secretsFile.isEmpty() ? command : command + QStringLiteral(" --secrets ") + common.secretsFile;
}

void printKit(const CommonOptions &common, const Kit &kit, const QString &kitFile, const QStringList &files,
              QStringList lines)
{
    const QJsonObject json{{QStringLiteral("cluster"), kit.project.cluster},
                           {QStringLiteral("kit"), kitFile},
                           {QStringLiteral("saved"), kit.saved.toString(Qt::ISODate)},
                           {QStringLiteral("files"), QJsonArray::fromStringList(files)},
                           {QStringLiteral("not_included"), QJsonArray::fromStringList(notIncludedIn(kit))}};
    lines.insert(1, QStringLiteral("Not included: %1.").arg(notIncludedIn(kit).join(QLatin1String("; "))));
    if (!files.isEmpty())
        lines.insert(1, QStringLiteral("Included files: %1").arg(files.join(QLatin1String(", "))));
    print(common.json ? QString::fromUtf8(QJsonDocument(json).toJson()).trimmed() : lines.join(QLatin1Char('\n')));
}

int runCheckKit(const CommonOptions &common)
{
    const Result<Session> session = Session::open(common, Purpose::Tend, false);
    const Result<Secrets> secrets = session ? session->knownSecrets() : Result<Secrets>(fail(session.error()));
    if (!secrets)
        return report(secrets.error());
    const KitStatus status = compareKitSecrets(session->project(), *secrets);
    const QJsonObject json{{QStringLiteral("cluster"), session->project().cluster},
                           {QStringLiteral("kit"), status.file},
                           {QStringLiteral("saved"), status.saved.toString(Qt::ISODate)},
                           {QStringLiteral("current"), status.isCurrent()},
                           {QStringLiteral("project_changed"), status.projectChanged},
                           {QStringLiteral("secrets_changed"), status.secretsChanged}};
    print(common.json ? QString::fromUtf8(QJsonDocument(json).toJson()).trimmed() : describe(status));
    return status.isCurrent() ? Success : Pending;
}

int runRunbook(const QString &projectFile)
{
    const Result<Project> project = loadProject(projectFile);
    const Result<QString> html = project ? runbookHtml(*project) : Result<QString>(fail(project.error()));
    if (!html)
        return report(html.error());
    print(html->trimmed());
    return Success;
}

Host *kitHostNamed(Project &project, const QString &name)
{
    const auto found = std::ranges::find(project.hosts, name, &Host::name);
    return found == project.hosts.end() ? nullptr : &*found;
}

/// "ADDRESS" or "ADDRESS,CLUSTER_ADDRESS".
void setKitHostAddresses(Host &host, const QString &addresses)
{
    moveHost(host, addresses.section(QLatin1Char(','), 0, 0).trimmed());
    if (addresses.contains(QLatin1Char(',')))
        host.clusterAddress = addresses.section(QLatin1Char(','), 1).trimmed();
}

Result<> applyNewHosts(Project &project, const std::vector<std::string> &hosts, const std::vector<std::string> &devices)
{
    const auto invalid = [&](const char *option, const QString &value, const char *form) {
        QStringList names;
        for (const Host &host : project.hosts)
            names << host.name;
        return fail(ErrorKind::Usage, QStringLiteral("invalid value \"%1\" for %2").arg(value, QLatin1String(option)),
                    QStringLiteral("write %1; the hosts are %2, and the mount points: %3")
                        .arg(QLatin1String(form), names.join(QLatin1String(", ")),
                             project.disks.mountPoints.isEmpty()
                                 ? QStringLiteral("none")
                                 : project.disks.mountPoints.join(QLatin1String(", "))));
    };
    for (const std::string &each : hosts) {
        const QString value = QString::fromStdString(each);
        Host *host = kitHostNamed(project, value.section(QLatin1Char('='), 0, 0));
        if (host == nullptr || !value.contains(QLatin1Char('=')))
            return invalid("--host", value, "HOST=ADDRESS");
        setKitHostAddresses(*host, value.section(QLatin1Char('='), 1));
    }
    for (const std::string &each : devices) {
        const QString value = QString::fromStdString(each);
        const QString place = value.section(QLatin1Char('='), 0, 0);
        const QString mountPoint = place.section(QLatin1Char(':'), 1);
        Host *host = kitHostNamed(project, place.section(QLatin1Char(':'), 0, 0));
        if (host == nullptr || !value.contains(QLatin1Char('='))
            || !(project.disks.mountPoints + host->devices.keys()).contains(mountPoint))
            return invalid("--device", value, "HOST:MOUNT_POINT=DEVICE");
        host->devices.insert(mountPoint, value.section(QLatin1Char('='), 1));
    }
    return {};
}

/// An empty answer keeps the value.
void askForNewHosts(Project &project)
{
    const auto ask = [](const QString &question, const QString &value) {
        const QString answer = promptLine(QStringLiteral("%1 [%2]").arg(question, value)).value_or(QString());
        return answer.isEmpty() ? value : answer;
    };
    project.ssh.user = ask(QStringLiteral("SSH user"), project.ssh.user);
    project.ssh.key = ask(QStringLiteral("SSH key file"), project.ssh.key);
    for (Host &host : project.hosts) {
        setKitHostAddresses(host, ask(QStringLiteral("Address of %1").arg(host.name), host.address));
        if (!host.has(Role::Postgres) || project.disks.mode != DiskMode::FormatAndMount)
            continue;
        for (const QString &mountPoint : std::as_const(project.disks.mountPoints)) {
            const QString device = ask(QStringLiteral("Empty device for %1 on %2").arg(mountPoint, host.name),
                                       host.devices.value(mountPoint));
            if (!device.isEmpty())
                host.devices.insert(mountPoint, device);
        }
    }
}

} // namespace

KitCommands::KitCommands(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code) : common_(common)
{
    CLI::App *saving =
        app.add_subcommand("save-kit", "Save a recovery kit: the project and its secrets in one encrypted file");
    arguments.text(saving, "project", common.projectFile, "Project file", projectKind)->required();
    arguments.text(saving, "kit", kitFile_, "Recovery kit to create", fileKind)->required();
    addKitOptions(saving, arguments, common);
    arguments.text(saving, "--passphrase-file", passphraseFile_,
                   "Read the passphrase from this file, or from standard input with - (default: prompt)", fileKind);
    saving->footer("Contacts no host, and never replaces a file. The kit is verified by opening it again.\n"
                   "Exit codes: 0 success, 4 the secrets that read the backups are missing.");
    saving->callback([this, &code] {
        const Result<> done = save();
        code = done ? Success : report(done.error());
    });

    addOpen(app, arguments, code);

    CLI::App *check =
        app.add_subcommand("check-kit", "Check whether the last recovery kit of this computer is up to date");
    arguments.text(check, "project", common.projectFile, "Project file", projectKind)->required();
    addKitOptions(check, arguments, common);
    check->footer("A kit is out of date if a rebuild would fail with it. Compares a fingerprint; the kit is not read.\n"
                  "Exit codes: 0 up to date, 6 out of date or no kit.");
    check->callback([&] { code = runCheckKit(common); });

    CLI::App *runbook =
        app.add_subcommand("runbook", "Print an HTML runbook, without secrets, for a restore with plain pgBackRest");
    arguments.text(runbook, "project", common.projectFile, "Project file", projectKind)->required();
    runbook->callback([&] { code = runRunbook(common.projectFile); });
}

void KitCommands::addOpen(CLI::App &app, Arguments &arguments, int &code)
{
    CLI::App *command = app.add_subcommand("open-kit", "Create a project and store its secrets from a recovery kit");
    arguments.text(command, "kit", kitFile_, "Recovery kit", fileKind)->required();
    arguments.text(command, "project", common_.projectFile, "Project file to write", projectKind)->required();
    addKitOptions(command, arguments, common_);
    arguments.text(command, "--passphrase-file", passphraseFile_,
                   "Read the passphrase from this file, or from standard input with - (default: prompt)", fileKind);
    arguments.text(command, "--ssh-user", sshUser_, "SSH user (default: as in the kit)");
    arguments.text(command, "--ssh-key", sshKey_, "SSH private key file (default: as in the kit)", fileKind);
    arguments.text(command, "--jump-host", jumpHost_, "SSH jump host (default: as in the kit)");
    CLI::Option *rebuild =
        command->add_flag("--rebuild", rebuild_, "Prepare the project to restore the backups on new hosts");
    command
        ->add_option("--host", hosts_,
                     "New address of a host, as HOST=ADDRESS or HOST=ADDRESS,CLUSTER_ADDRESS (can be repeated)")
        ->allow_extra_args(false)
        ->needs(rebuild);
    command->add_option("--device", devices_, "Device of a new host, as HOST:MOUNT_POINT=DEVICE (can be repeated)")
        ->allow_extra_args(false)
        ->needs(rebuild);
    command->add_option("--repo", repository_, "Repository to restore from: 1 (default) or 2")
        ->check(CLI::Range(1, 2))
        ->needs(rebuild);
    command->add_flag("-y,--yes", common_.assumeYes, "Confirm that the old hosts are permanently off");
    command->footer(
        "Contacts no host, and never replaces a file or a stored secret. With --rebuild and without --host, "
        "it prompts for\nthe new hosts. Run deploy afterward to restore the cluster.\nExit codes: 0 "
        "success, 2 damaged kit or existing file, 3 incorrect passphrase, 4 different secrets are stored.");
    command->callback([this, &code] {
        const Result<> done = open();
        code = done ? Success : report(done.error());
    });
}

Result<Secret> KitCommands::passphrase(bool isNew) const
{
    if (!passphraseFile_.isEmpty())
        return readPassphraseFile(passphraseFile_);
    const QString question =
        isNew ? QStringLiteral("New passphrase for %1 (at least %2 characters)").arg(kitFile_).arg(kitPassphraseLength)
              : QStringLiteral("Passphrase for %1").arg(kitFile_);
    const std::optional<Secret> typed = common_.noInput ? std::nullopt : promptSecret(question);
    if (!typed)
        return fail(ErrorKind::Auth, QStringLiteral("the recovery kit %1 requires a passphrase").arg(kitFile_),
                    QStringLiteral("enter it at the prompt in a terminal, or use --passphrase-file"));
    if (isNew && promptSecret(QStringLiteral("Repeat the passphrase")) != typed)
        return fail(ErrorKind::Usage, QStringLiteral("the passphrases do not match; no kit was saved"),
                    QStringLiteral("run the command again"));
    return *typed;
}

Result<> KitCommands::save() const
{
    // Every key must be understood: one that was skipped would be missing from the kit.
    const Result<Project> project = loadProject(common_.projectFile);
    if (!project)
        return fail(project.error());
    const Result<Secrets> secrets = secretsAtHand(common_, project->id)->load(project->id);
    if (!secrets)
        return fail(secrets.error());
    const Result<Kit> kit = collectKit(*project, *secrets, QDateTime::currentDateTimeUtc());
    if (Result<> allowed = kit ? checkBeforeSaving(*kit, kitFile_) : Result<>(fail(kit.error())); !allowed)
        return allowed;
    const Result<Secret> chosen = passphrase(true);
    if (Result<> saved = chosen ? saveKit(*kit, kitFile_, *chosen) : Result<>(fail(chosen.error())); !saved)
        return saved;
    rememberKit(*kit, kitFile_);
    QStringList lines{QStringLiteral("Saved and verified %1, the recovery kit of %2.").arg(kitFile_, project->cluster),
                      QStringLiteral("Store the kit and its passphrase separately, away from this computer.")};
    if (project->backup.type != RepositoryType::None)
        lines << QStringLiteral("For the printable runbook, run: howdahctl runbook %1 >runbook.html")
                     .arg(common_.projectFile);
    printKit(common_, *kit, kitFile_, kit->files.keys(), lines);
    return {};
}

Result<Kit> KitCommands::rebuilt(const Kit &kit) const
{
    Result<Kit> changed = kitForRebuild(kit, repository_);
    if (!changed)
        return changed;
    if (const Result<> applied = applyNewHosts(changed->project, hosts_, devices_); !applied)
        return fail(applied.error());
    tell(QStringLiteral("warning: ") + oldHostsWarning());
    if (!common_.assumeYes && (common_.noInput || !promptYes(QStringLiteral("Are the old hosts permanently off?"))))
        return fail(ErrorKind::Usage, QStringLiteral("the rebuild was not confirmed; nothing was changed"),
                    QStringLiteral("shut down the old hosts, then confirm at the prompt or with --yes"));
    if (hosts_.empty() && !common_.noInput)
        askForNewHosts(changed->project);
    if (wasInterrupted())
        return fail(ErrorKind::Cancelled, QStringLiteral("stopped; nothing was changed"));
    return changed;
}

Result<> KitCommands::open() const
{
    if (Result<> unused = requireUnusedPath(common_.projectFile); !unused)
        return unused;
    const Result<QByteArray> file = readKitFile(kitFile_);
    const Result<Secret> typed = file ? passphrase(false) : Result<Secret>(fail(file.error()));
    const Result<Kit> original = typed ? decryptKit(*file, *typed, kitFile_) : Result<Kit>(fail(typed.error()));
    if (!original)
        return fail(original.error());
    Result<Kit> kit = original;
    SshAccess &ssh = kit->project.ssh;
    ssh.user = sshUser_.isEmpty() ? ssh.user : sshUser_;
    ssh.key = sshKey_.isEmpty() ? ssh.key : sshKey_;
    ssh.jumpHost = jumpHost_.isEmpty() ? ssh.jumpHost : jumpHost_;
    if (rebuild_)
        kit = rebuilt(*kit);
    if (!kit)
        return fail(kit.error());
    const std::shared_ptr<SecretStore> store = secretsAtHand(common_, kit->project.id);
    const Result<QStringList> files = installKit(*kit, common_.projectFile, *store);
    if (!files)
        return fail(files.error());
    rememberKit(*original, kitFile_);

    for (const Finding &finding : validate(kit->project)) {
        if (finding.severity == Severity::Problem)
            tell(describe(finding));
    }
    for (const QString &note : rebuild_ ? rebuildNotes(*kit) : QStringList())
        tell(QStringLiteral("note: ") + note);
    const QString next = rebuild_
                             ? QStringLiteral("No host was changed. To restore the cluster, run: howdahctl deploy %1")
                             : QStringLiteral("To test your access, run: howdahctl status %1");
    printKit(common_, *kit, kitFile_, *files,
             {QStringLiteral("Created %1 from the recovery kit of %2, and stored its secrets in %3.")
                  .arg(common_.projectFile, momentText(kit->saved), store->name()),
              withSecretsOption(common_, next.arg(common_.projectFile))});
    return {};
}

} // namespace howdah::ctl
