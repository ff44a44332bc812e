#include "app/howdahctl/commands/pull_command.h"

#include "app/howdahctl/exit_code.h"
#include "app/howdahctl/output/json_result.h"
#include "app/howdahctl/secrets_at_hand.h"
#include "app/howdahctl/session.h"
#include "app/howdahctl/terminal/console.h"
#include "app/howdahctl/terminal/terminal_interaction.h"

#include "core/cluster/journal/served_mark.h"
#include "core/project/file/project_file.h"
#include "core/record/local_origin.h"
#include "core/remote/ssh/ssh_transport.h"
#include "core/workflow/pull/merge_secrets.h"

#include <QFile>

namespace howdah::ctl {

namespace {

/// Returns the lines that describe what was stored.
Result<QStringList> storePulledSecrets(const Pulled &pulled, SecretStore &store)
{
    const Result<Secrets> stored = store.load(pulled.project.id);
    if (!stored)
        return fail(stored.error());
    const Result<MergedSecrets> merged = mergeSecrets(pulled, *stored);
    if (!merged)
        return fail(merged.error());
    if (const Result<> saved =
            merged->secrets == *stored ? Result<>() : store.store(pulled.project.id, merged->secrets);
        !saved)
        return fail(saved.error());
    QStringList lines{merged->taken.isEmpty()
                          ? QStringLiteral("%1 already has every secret that the hosts hold.").arg(store.name())
                          : QStringLiteral("Stored these secrets from the hosts in %1: %2")
                                .arg(store.name(), merged->taken.join(QStringLiteral(", ")))};
    for (const QString &note : merged->notes)
        lines << QStringLiteral("- ") + note;
    return lines;
}

void printPullNotes(const CommonOptions &common, const Pulled &pulled, const QStringList &aboutSecrets)
{
    for (const QString &line : pulled.notes + aboutSecrets)
        printDetail(common, line);
}

/// Saving drops comments, so the file as it was is kept.
Result<QString> keepPreviousFile(const QString &file)
{
    QString copy = file + QStringLiteral(".before-pull");
    for (int number = 2; QFile::exists(copy) && number < 1000; ++number)
        copy = QStringLiteral("%1.before-pull.%2").arg(file).arg(number);
    if (QFile original(file); !original.copy(copy))
        return fail(ErrorKind::Io,
                    QStringLiteral("could not copy %1 to %2: %3").arg(file, copy, original.errorString()),
                    QStringLiteral("make the directory writable and pull again; the project file was not changed"));
    return copy;
}

} // namespace

PullCommand::PullCommand(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code) : common_(common)
{
    CLI::App *pull = app.add_subcommand(
        "pull", "Merge other users' deployments into a project, or recreate it from the hosts (changes no host)");
    arguments.commonWithOutput(pull, common);
    pull->add_flag("--with-secrets", source_.withSecrets, "Also store the secrets that the hosts hold");
    CLI::Option *from = arguments.text(pull, "--from", source_.member.address,
                                       "Create the project file from this PostgreSQL host", "ADDRESS");
    arguments.text(pull, "--user", source_.member.user, "SSH user (default: from ~/.ssh/config)")->needs(from);
    arguments.text(pull, "--key", source_.member.keyFile, "SSH private key", fileKind)->needs(from);
    pull->add_option("--ssh-port", source_.member.port, "SSH port (default: from ~/.ssh/config, or 22)")
        ->check(CLI::Range(1, 65535))
        ->needs(from);
    arguments.text(pull, "--jump-host", source_.member.jumpHost, "SSH jump host, as [user@]host[:port]")->needs(from);
    arguments.text(pull, "--cluster", source_.cluster, "Cluster name, if the host has records of several")->needs(from);
    pull->add_option("--rest-port", source_.restPort,
                     "Port of Patroni's REST API, for a cluster without a deployment record (default: 8008)")
        ->check(CLI::Range(1, 65535))
        ->needs(from);
    pull->add_flag("--former-defaults", keepsFormerDefaults_,
                   "Also keep each former default that a deployment would ask you to give up")
        ->excludes(from);
    pull->footer("A merge keeps your own changes, and keeps the previous file as PROJECT.before-pull.\nExit codes: 0 "
                 "success, 1 conflicts remain, 3 no host is reachable, 4 the hosts' records are damaged or disagree.");
    pull->callback([this, &code] { code = source_.member.address.isEmpty() ? merge() : create(); });
}

int PullCommand::create() const
{
    const QString &file = common_.projectFile;
    if (QFile::exists(file))
        return report({ErrorKind::Usage,
                       QStringLiteral("%1 already exists").arg(file),
                       QStringLiteral("name a new file, or leave out --from to merge into this one"),
                       {}});
    PullSource source = source_;
    source.member.name = source.member.address;
    source.member.knownHostsFile = common_.knownHostsFile;
    const Interrupt interrupt;
    const Result<Pulled> pulled = pullProject(
        source, sshTransportFactory(std::make_shared<TerminalInteraction>(!common_.noInput, common_.acceptNewKeys)),
        interrupt.token());
    if (!pulled)
        return report(pulled.error());
    const Project &project = pulled->project;
    const std::shared_ptr<SecretStore> store = secretsAtHand(common_, project.id);
    if (const Result<> same = requireSameCluster(*pulled, store->load(project.id).value_or(Secrets()), store->name());
        !same)
        return report(same.error());
    const Result<QStringList> aboutSecrets =
        project.isForeign() ? QStringList()
        : source.withSecrets
            ? storePulledSecrets(*pulled, *store)
            : QStringList{QStringLiteral("The secrets were not read. To deploy or switch over, get them with "
                                         "howdahctl pull %1 --with-secrets.")
                              .arg(file)};
    if (!aboutSecrets)
        return report(aboutSecrets.error());
    if (const Result<> saved = saveProject(project, file); !saved)
        return report(saved.error());
    rememberRevision(project.id, file, pulled->baseRevision());
    markAsServed(project.id);
    addJsonField(QStringLiteral("changed"), true);
    printPullNotes(common_, *pulled, *aboutSecrets);
    if (!pulled->possibleBalancers.isEmpty())
        printDetail(
            common_,
            QStringLiteral("If any of these addresses is a load balancer, add it as a host with the role haproxy: %1")
                .arg(pulled->possibleBalancers.join(QStringLiteral(", "))));
    printDetail(common_,
                (project.isForeign()
                     ? QStringLiteral("Wrote %1. No host was changed. Show the cluster: howdahctl status %1")
                     : QStringLiteral("Wrote %1. No host was changed. Compare it with the hosts: howdahctl plan %1"))
                    .arg(file));
    return Success;
}

int PullCommand::merge() const
{
    const QString &file = common_.projectFile;
    if (!QFile::exists(file))
        return report(
            {ErrorKind::Usage,
             QStringLiteral("%1 does not exist").arg(file),
             QStringLiteral("to create it from a running cluster, name a PostgreSQL host with --from ADDRESS"),
             {}});
    const Result<Session> session = Session::open(common_, Purpose::Deploy, false);
    if (!session)
        return report(session.error());
    const Project &project = session->project();
    const Result<Pulled> pulled = mergeProject(project, originOf(project.id, file), session->connect(),
                                               common_.knownHostsFile, session->stop(), keepsFormerDefaults_);
    if (!pulled)
        return report(pulled.error());
    const Result<QStringList> aboutSecrets =
        source_.withSecrets ? storePulledSecrets(*pulled, *session->secrets()) : QStringList();
    if (!aboutSecrets)
        return report(aboutSecrets.error());
    addJsonField(QStringLiteral("done"), true);
    addJsonField(QStringLiteral("changed"), pulled->project != project);
    if (pulled->project != project) {
        const Result<QString> previous = keepPreviousFile(file);
        if (const Result<> saved = previous ? saveProject(pulled->project, file) : fail(previous.error()); !saved)
            return report(saved.error());
        printDetail(common_,
                    QStringLiteral("Updated %1. The previous file is %2.").arg(file, previous.value_or(QString())));
    } else if (pulled->record && pulled->staleness.missed.empty()) {
        printDetail(common_, QStringLiteral("%1 lacks no changes of other users. The cluster has %2.")
                                 .arg(file, revisionText(pulled->record->latest())));
    }
    rememberRevision(project.id, file, pulled->baseRevision());
    if (const auto merged = pulled->staleness.of(MissedChange::Kind::Setting); !merged.empty())
        printDetail(common_, QStringLiteral("Merged these changes:\n") + missedText(merged));
    printPullNotes(common_, *pulled, *aboutSecrets);
    const Staleness conflicts{{}, pulled->staleness.of(MissedChange::Kind::Conflict)};
    if (conflicts.missed.empty())
        return Success;
    addJsonField(QStringLiteral("done"), false);
    Error error = staleFilesError(conflicts, project.cluster);
    error.what = QStringLiteral("you and another user changed the same settings; the project keeps your values");
    static_cast<void>(report(error));
    return Failed;
}

} // namespace howdah::ctl
