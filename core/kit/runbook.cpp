#include "core/kit/runbook.h"

#include "core/kit/kit_text.h"
#include "core/plan/recipes/pgbackrest/repository_config.h"
#include "core/project/availability/virtual_ip.h"
#include "core/project/connection_string.h"
#include "core/project/layout/disk_layout.h"
#include "core/project/validation.h"
#include "core/render/text_template.h"

namespace howdah {

namespace {

QString runbookFileItem(const QString &path, const QString &content)
{
    return QStringLiteral("<p>Save %1 as <code>%2</code>.</p>\n").arg(content, path.toHtmlEscaped());
}

/// Each repository has a configuration of its own, as repo1: with a fallback, an outage would look like the end of the archive.
QMap<QString, QString> runbookRepository(Repository repository, const QString &directory)
{
    const QString number = QString::number(repository.number);
    repository.number = 1;
    repository.filePrefix = directory + QStringLiteral("/repo") + number;
    const QString location = locationText(repository);
    const bool isOnBackupHost = repository.type == RepositoryType::Host;
    if (isOnBackupHost) // its server admits only the cluster's certificates, but its directory is an ordinary repository
        repository.type = RepositoryType::Posix;
    Secrets placeholders;
    for (const RequiredSecret &required : repositorySecrets(repository, true))
        placeholders.insert(required.name, Secret(QStringLiteral("<%1>").arg(required.name)));

    QString files;
    if (!caFileOf(repository).isEmpty())
        files += runbookFileItem(repositoryCaFile(repository),
                                 QStringLiteral("the certificate <code>repo%1-ca.pem</code> from the kit").arg(number));
    if (repository.type == RepositoryType::Sftp) {
        const ManagedFile knownHosts = repositoryFiles(repository, {}, {}).back();
        files +=
            runbookFileItem(sftpKeyFile(repository),
                            QStringLiteral("the secret <code>%1</code>").arg(repository.secret(secret_name::sftpKey)));
        files +=
            runbookFileItem(knownHosts.path, QStringLiteral("the following host key"))
            + QStringLiteral("<pre>%1</pre>\n").arg(QString::fromUtf8(knownHosts.content.reveal()).toHtmlEscaped());
    }
    if (isOnBackupHost)
        files += QStringLiteral("<p>Copy <code>%1</code> from the backup host %2 to the same path, for example with "
                                "<code>rsync -a</code> as root, "
                                "and run <code>chown -R postgres: %1</code> on the copy.</p>\n")
                     .arg(repository.path.toHtmlEscaped(), repository.host.address.toHtmlEscaped());
    else if (repository.type == RepositoryType::Posix)
        files += QStringLiteral("<p>Mount the repository at <code>%1</code>, preferably read-only.</p>\n")
                     .arg(repository.path.toHtmlEscaped());
    if (repository.type == RepositoryType::S3 && repository.s3.credentials == S3Credentials::InstanceRole)
        files += QStringLiteral("<p>The host needs an instance role that may read the bucket.</p>\n");
    return {{QStringLiteral("number"), number},
            {QStringLiteral("location"), location.toHtmlEscaped()},
            {QStringLiteral("options"),
             QString::fromUtf8(repositoryConfig(repository, placeholders)).trimmed().toHtmlEscaped()},
            {QStringLiteral("files"), files}};
}

QString runbookList(QStringList items)
{
    items.removeAll(QString());
    items.removeDuplicates();
    return items.isEmpty() ? QStringLiteral("none") : items.join(QLatin1String(", ")).toHtmlEscaped();
}

} // namespace

Result<QString> runbookHtml(const Project &project)
{
    if (repositoriesOf(project).empty())
        return fail(ErrorKind::Usage,
                    KitText::tr("cannot write a runbook: cluster %1 has no backups").arg(project.cluster),
                    KitText::tr("configure a backup repository and deploy"));
    // The name becomes part of shell commands.
    for (const Finding &finding : validate(project)) {
        if (finding.rule == QLatin1String("cluster-name"))
            return fail(Error{ErrorKind::Usage, finding.text, finding.hint, {}});
    }
    const PostgresSettings &postgres = project.postgres;
    const QString directory = QStringLiteral("/srv/restore-") + project.cluster;
    QStringList hosts;
    for (const Host &host : project.hosts)
        hosts << QStringLiteral("%1 (%2)").arg(host.name, host.address);
    QStringList databases;
    QStringList extensions = postgres.extensions;
    for (const Database &database : postgres.databases) {
        databases << database.name;
        extensions << database.extensions;
    }
    QStringList tablespaces;
    for (const TablespaceLocation &tablespace : declaredTablespaces(project))
        tablespaces << QStringLiteral("%1 (%2)").arg(tablespace.name, tablespace.directory);

    TemplateValues values;
    values.text = {{QStringLiteral("cluster"), project.cluster},
                   {QStringLiteral("directory"), directory},
                   {QStringLiteral("version"),
                    postgres.version == 0 ? QStringLiteral("see step 4") : QString::number(postgres.version)},
                   {QStringLiteral("locale"), postgres.locale.toHtmlEscaped()},
                   {QStringLiteral("hosts"), runbookList(hosts)},
                   {QStringLiteral("databases"), runbookList(databases)},
                   {QStringLiteral("extensions"), runbookList(extensions)},
                   {QStringLiteral("tablespaces"), runbookList(tablespaces)},
                   {QStringLiteral("wal"), runbookList({walDirectory(project)})}};
    const auto addEndpoint = [&](const QString &purpose, bool pooled) {
        const QString uri =
            connectionString(project, ConnectionForm::Uri, {.database = firstDatabase(project), .pooled = pooled});
        values.lists[QStringLiteral("endpoints")].push_back(
            {{QStringLiteral("purpose"), purpose}, {QStringLiteral("uri"), uri.toHtmlEscaped()}});
    };
    if (canUsePooler(project, {firstDatabase(project)}))
        addEndpoint(QStringLiteral("Pooled connection, for applications"), true);
    addEndpoint(QStringLiteral("Direct connection"), false);
    values.flags.insert(QStringLiteral("virtual_ip"), hasVirtualIp(project));
    for (const Repository &repository : repositoriesOf(project))
        values.lists[QStringLiteral("repositories")].push_back(runbookRepository(repository, directory));
    return QString::fromUtf8(renderTemplate(QStringLiteral("documents/runbook.html"), values));
}

} // namespace howdah
