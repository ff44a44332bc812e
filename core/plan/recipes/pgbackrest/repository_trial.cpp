#include "core/plan/recipes/pgbackrest/repository_trial.h"

#include "core/plan/plan_text.h"
#include "core/plan/recipes/pgbackrest/repository_config.h"
#include "core/tools/host_script.h"

namespace howdah {

QByteArray caOf(const Repository &repository, const PlanInputs &inputs)
{
    return repository.number == 2 ? inputs.secondBackupCa : inputs.backupCa;
}

Secret trialInput(const Repository &repository, const Secrets &secrets, const QByteArray &ca, const QByteArray &more)
{
    Repository trial = repository;
    trial.number = 1;
    trial.filePrefix = QStringLiteral("/TRIAL/repository");
    const QByteArray config = "[global]\n" + repositoryConfig(trial, secrets) + more;
    QByteArray input = "pgbackrest.conf " + config.toBase64() + '\n';
    for (const ManagedFile &file : repositoryFiles(trial, secrets, ca))
        input += file.path.section(QLatin1Char('/'), -1).toUtf8() + ' ' + file.content.reveal().toBase64() + '\n';
    return Secret(input);
}

Command listTrialRepository(const Repository &repository, const QString &stanza, const Secrets &secrets,
                            const QByteArray &ca)
{
    return Command::script(hostScript("list_trial_repository.sh"), {stanza})
        .as(QStringLiteral("postgres"))
        .withSecretInput(trialInput(repository, secrets, ca))
        .shownAs(PlanText::tr("%1 (with a temporary configuration)")
                     .arg(QStringLiteral("pgbackrest repo-ls backup/") + stanza));
}

Command createTrialStanza(const PlanContext &context, const Host &host, const Repository &repository)
{
    const Project &project = context.project;
    // The locks are those of the temporary configuration: the cluster's archiver does not use the repository yet.
    const QString more = QStringLiteral("log-level-file=off\nlog-level-console=info\nio-timeout=30\nlock-path=%1\n"
                                        "[%2]\npg1-path=%3\npg1-port=%4\npg1-socket-path=/var/run/postgresql\n"
                                        "pg1-user=postgres\n")
                             .arg(QStringLiteral("/TRIAL/locks"), project.cluster, context.dataDirectory(host),
                                  QString::number(project.postgres.port));
    return Command::script(hostScript("create_trial_stanza.sh"),
                           {QString::number(project.postgres.port), project.cluster})
        .as(QStringLiteral("postgres"))
        .withSecretInput(
            trialInput(repository, context.inputs.secrets, caOf(repository, context.inputs), more.toUtf8()))
        .within(std::chrono::seconds(120))
        .shownAs(PlanText::tr("%1 (with a temporary configuration)")
                     .arg(QStringLiteral("pgbackrest --stanza=%1 stanza-create").arg(project.cluster)));
}

} // namespace howdah
