#include "app/howdahctl/commands/clone_command.h"

#include "app/howdahctl/exit_code.h"
#include "app/howdahctl/secrets_at_hand.h"
#include "app/howdahctl/session.h"
#include "app/howdahctl/terminal/console.h"

#include "core/base/whole_file.h"
#include "core/plan/restore/clone_recipe.h"
#include "core/project/clone/clone_source.h"
#include "core/project/file/project_file.h"
#include "core/project/target/recovery_target.h"
#include "core/tls/cluster_certificates.h"
#include "core/workflow/restore/clone/clone_effects.h"

#include <QFile>
#include <QFileInfo>
#include <QJsonDocument>
#include <QJsonObject>

namespace howdah::ctl {

namespace {

Result<> requireValidClone(const Project &clone, const QString &fileName)
{
    QStringList problems;
    for (const Finding &finding : validate(clone)) {
        if (finding.severity == Severity::Problem)
            problems << describe(finding);
        else
            tell(describe(finding));
    }
    if (problems.isEmpty())
        return {};
    return fail(ErrorKind::Usage, QStringLiteral("%1 would be invalid as a clone").arg(fileName),
                QStringLiteral("correct the file; nothing was changed"), problems.join(QLatin1Char('\n')));
}

Result<> requireEmptyHosts(const Session &session, const Project &clone)
{
    const SurveyOptions options{.knownHostsFile = session.common().knownHostsFile, .timeSync = false};
    const Result<Survey> found =
        requireAllHosts(clone, survey(clone, session.connect(), {}, options, {}, session.stop()));
    if (!found)
        return fail(found.error());
    const std::optional<Error> refusal = refusalOfCloneHosts(clone, found->facts);
    return refusal ? fail(*refusal) : Result<>();
}

Result<> addSecrets(const Session &session, const Secrets &added)
{
    if (added.isEmpty())
        return {};
    Result<Secrets> secrets = session.knownSecrets();
    if (!secrets)
        return fail(secrets.error());
    secrets->insert(added);
    return session.secrets()->store(session.project().id, *secrets);
}

/// The writer does not keep comments. A copy from an earlier run has them already.
Result<> keepComments(const QString &fileName, const Project &project)
{
    QFile file(fileName);
    const QByteArray text = file.open(QIODevice::ReadOnly) ? readWholeFile(file).value_or(QByteArray()) : QByteArray();
    const QString copy = fileName + QStringLiteral(".before-clone");
    if (!text.contains('#') || text == formatProject(project) || QFile::exists(copy))
        return {};
    if (!QFile::copy(fileName, copy))
        return fail(ErrorKind::Io, QStringLiteral("could not copy %1 to %2").arg(fileName, copy),
                    QStringLiteral("make the directory writable"));
    tell(QStringLiteral("%1 is rewritten without its comments; the original is %2").arg(fileName, copy));
    return {};
}

void printClone(const CommonOptions &common, const Project &clone, int repository)
{
    const CloneSource &source = clone.backup.source;
    const QJsonObject json{{QStringLiteral("cluster"), clone.cluster},
                           {QStringLiteral("source"), source.cluster},
                           {QStringLiteral("repository"), repository},
                           {QStringLiteral("target_type"), name(source.target.kind)},
                           {QStringLiteral("target"), source.target.value}};
    print(common.json ? QString::fromUtf8(QJsonDocument(json).toJson()).trimmed()
                      : QStringLiteral("Cluster %1 will start as a clone of %2, restored from %3 to %4.\n"
                                       "No host was changed. To create the clone, run: howdahctl deploy %5")
                            .arg(clone.cluster, source.cluster, locationText(source.repository),
                                 describe(source.target), common.projectFile));
}

} // namespace

CloneCommand::CloneCommand(CLI::App &app, Arguments &arguments, CommonOptions &common, int &code) : common_(common)
{
    CLI::App *clone =
        app.add_subcommand("clone", "Make a new project a clone of another cluster, restored from its backups");
    arguments.text(clone, "source", sourceFile_, "Project file of the cluster to clone", projectKind)->required();
    arguments.commonWithOutput(clone, common);
    arguments.text(clone, "--source-secrets", sourceSecretsFile_, "Secrets file of the source (default: the keychain)",
                   fileKind);
    target_.addTo(clone, arguments);
    clone->add_option("--repo", repository_, "Repository of the source to read: 1 (default) or 2")
        ->check(CLI::Range(1, 2));
    clone->footer("The project must have hosts of its own, without data. The default recovery target is --latest.\n"
                  "Sets backup.source in the project, adds the source's locale, extensions and databases, and copies "
                  "the secrets that\nread the source's repository. No host is changed; run deploy to create the "
                  "clone. The source's repository is only read.\nExit codes: 0 success, 3 a host is unreachable, 4 "
                  "refused.");
    clone->callback([this, &code] {
        const Result<> done = run();
        code = done ? Success : report(done.error());
    });
}

Result<Secrets> CloneCommand::readSourceSecrets(const Project &source) const
{
    if (!sourceSecretsFile_.isEmpty() && QFileInfo(sourceSecretsFile_) == QFileInfo(common_.secretsFile))
        return fail(ErrorKind::Usage, QStringLiteral("--secrets and --source-secrets name the same file"),
                    QStringLiteral("give the clone a secrets file of its own; it is created if it does not exist"));
    if (repositorySecrets(repositoryOf(source, repository_), true).empty())
        return Secrets();
    CommonOptions options = common_;
    options.secretsFile = sourceSecretsFile_;
    const Result<Secrets> stored = secretsAtHand(options, source.id)->load(source.id);
    Result<Secrets> secrets =
        stored ? secretsToClone(source, repository_, *stored, QDateTime::currentDateTimeUtc()) : stored;
    if (!secrets && sourceSecretsFile_.isEmpty())
        secrets.error().hint = QStringLiteral("name the source's secrets file with --source-secrets");
    return secrets;
}

Result<> CloneCommand::run() const
{
    const Result<RecoveryTarget> target = target_.isGiven() ? target_.target() : RecoveryTarget();
    if (!target)
        return fail(target.error());
    const Result<Project> source = loadProject(sourceFile_);
    if (!source)
        return fail(source.error());
    const Result<Session> session = Session::open(common_, Purpose::Deploy, false);
    if (!session)
        return fail(session.error());
    const Result<Project> clone = asCloneOf(session->project(), *source, repository_, *target);
    if (!clone)
        return fail(clone.error());
    const Result<Secrets> secrets = readSourceSecrets(*source);
    if (!secrets)
        return fail(secrets.error());
    Result<> done = requireValidClone(*clone, common_.projectFile);
    done = done ? requireEmptyHosts(*session, *clone) : done;
    done = done ? keepComments(common_.projectFile, session->project()) : done;
    done = done ? addSecrets(*session, *secrets) : done;
    done = done ? saveProject(*clone, common_.projectFile) : done;
    if (!done)
        return done;
    for (const QString &effect : cloneEffects(*source, session->connect(), common_.knownHostsFile, session->stop()))
        tell(effect);
    printClone(common_, *clone, repository_);
    return {};
}

} // namespace howdah::ctl
