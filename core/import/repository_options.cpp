#include "core/import/repository_options.h"

#include "core/import/ansible/references.h"
#include "core/import/cron_schedule.h"
#include "core/import/import_text.h"
#include "core/import/project_values.h"
#include "core/project/required_secrets.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah::importing {

namespace {

class RepositoryOptions {
public:
    explicit RepositoryOptions(const ForeignOptions &options)
    {
        for (auto it = options.begin(); it != options.end(); ++it)
            options_.insert(QString(it.key()).replace(QLatin1Char('_'), QLatin1Char('-')),
                            {it->text.trimmed(), it->marks});
    }

    [[nodiscard]] ForeignText peek(const char *name) const { return options_.value(QLatin1String(name)); }
    [[nodiscard]] QString value(const char *name) const { return peek(name).take(); }
    /// Whether the option has the value `yes`. It is marked only for `yes` and `no`.
    [[nodiscard]] bool is(const char *name, const char *yes, const char *no) const
    {
        const QString text = peek(name).text.toLower();
        if (text == QLatin1String(yes) || text == QLatin1String(no))
            peek(name).mark();
        return text == QLatin1String(yes);
    }
    [[nodiscard]] std::optional<ForeignText> secret(const char *name) const
    {
        return peek(name).text.isEmpty() ? std::nullopt : std::optional(peek(name));
    }
    void number(const char *name, int &into) const
    {
        const int number = peek(name).text.toInt();
        if (number <= 0)
            return;
        into = number;
        peek(name).mark();
    }

private:
    ForeignOptions options_;
};

void takeS3(const RepositoryOptions &options, Gathered &gathered)
{
    static const QRegularExpression withPort(QStringLiteral(R"(\A([^:]+):([0-9]+)\z)"));
    S3Settings &s3 = gathered.project.backup.s3;
    s3.bucket = options.value("s3-bucket");
    s3.endpoint = options.value("s3-endpoint").remove(QRegularExpression(QStringLiteral("\\Ahttps?://")));
    if (const QRegularExpressionMatch match = withPort.match(s3.endpoint); match.hasMatch()) {
        s3.endpoint = match.captured(1);
        s3.port = match.captured(2).toInt();
    }
    s3.region = options.value("s3-region");
    options.number("storage-port", s3.port);
    if (options.is("s3-uri-style", "path", "host"))
        s3.uriStyle = S3UriStyle::Path;
    if (options.is("s3-key-type", "auto", "shared") || options.peek("s3-key-type").text == QLatin1String("web-id"))
        s3.credentials = S3Credentials::InstanceRole;
    s3.caFile = options.value("storage-ca-file");
    if (!s3.caFile.isEmpty())
        gathered.notes << ImportText::tr("backup.s3.ca_file must be a file on this computer. Copy %1 from a host and "
                                         "set the path of the copy.")
                              .arg(s3.caFile);
    gathered.secrets.keep(QLatin1String(secret_name::s3Key), options.secret("s3-key"));
    gathered.secrets.keep(QLatin1String(secret_name::s3KeySecret), options.secret("s3-key-secret"));
}

void takeAzure(const RepositoryOptions &options, Gathered &gathered)
{
    AzureSettings &azure = gathered.project.backup.azure;
    azure.account = options.value("azure-account");
    azure.container = options.value("azure-container");
    if (const QString endpoint = options.value("azure-endpoint"); !endpoint.isEmpty())
        azure.endpoint = endpoint;
    options.number("storage-port", azure.port);
    if (options.is("azure-uri-style", "path", "host"))
        azure.uriStyle = S3UriStyle::Path;
    if (options.is("azure-key-type", "sas", "shared"))
        azure.keyType = AzureKeyType::Sas;
    gathered.secrets.keep(QLatin1String(secret_name::azureKey), options.secret("azure-key"));
}

/// Its keys are files on the hosts, so validation asks for them.
void takeSftp(const RepositoryOptions &options, SftpSettings &sftp)
{
    sftp.host = options.value("sftp-host");
    sftp.user = options.value("sftp-host-user");
    options.number("sftp-host-port", sftp.port);
}

} // namespace

void takeRepository(const ForeignOptions &given, Gathered &gathered)
{
    // pgBackRest's own default, which nobody mounts from elsewhere.
    static const QStringList onTheHost{QString(), QStringLiteral("/var/lib/pgbackrest"), QStringLiteral("/pg/backup")};
    const RepositoryOptions options(given);
    BackupSettings &backup = gathered.project.backup;
    if (backup.type != RepositoryType::None)
        return;
    const QString type = options.peek("type").text.toLower();
    const QString path = withoutTrailingSlash(options.peek("path").text);
    const auto without = [&](const QString &why) {
        gathered.notes << ImportText::tr("The backup settings were not imported: %1. In the \"backup\" section, "
                                         "configure an S3 bucket or a mount shared by all hosts.")
                              .arg(why);
    };
    const QString host = options.value("host");
    const bool isOnHost = !host.isEmpty() && (type.isEmpty() || type == u"posix" || type == u"cifs");
    if (!host.isEmpty() && !isOnHost)
        gathered.notes << ImportText::tr("The members will reach the repository themselves, not through %1.").arg(host);
    if (isOnHost) {
        backup.type = RepositoryType::Host;
        backup.host.name = host; // addBackupHost() replaces an address
        backup.path = QStringLiteral("/var/lib/pgbackrest");
        if (options.is("host-type", "tls", "ssh"))
            options.number("host-port", backup.serverPort);
    } else if (type == QLatin1String("s3")) {
        backup.type = RepositoryType::S3;
        takeS3(options, gathered);
    } else if (type == QLatin1String("azure")) {
        backup.type = RepositoryType::Azure;
        takeAzure(options, gathered);
    } else if (type == QLatin1String("sftp")) {
        backup.type = RepositoryType::Sftp;
        takeSftp(options, backup.sftp);
    } else if (!type.isEmpty() && type != QLatin1String("posix")) {
        return without(ImportText::tr("Howdah does not support repository type %1").arg(type));
    } else if (onTheHost.contains(path)) {
        return without(ImportText::tr("the repository is local to each host, so losing a host loses its backups"));
    } else {
        backup.type = RepositoryType::Posix;
    }
    options.peek("type").mark();
    options.peek("path").mark();
    if (!path.isEmpty())
        backup.path = path;
    if (!options.is("cipher-type", "aes-256-cbc", "none"))
        gathered.notes << ImportText::tr(
            "The existing backups are not encrypted, but new ones will be, so set a new "
            "backup.path. To read the existing ones instead, set backup.encrypt to false.");
    gathered.secrets.keep(QLatin1String(secret_name::repositoryCipher), options.secret("cipher-pass"));
    options.number("retention-diff", backup.retainDifferential);
    if (options.is("retention-full-type", "time", "count"))
        options.number("retention-full", backup.retainDays);
    else
        options.number("retention-full", gathered.fullBackups);
}

YamlValue parseRepositoryFile(const QByteArray &text)
{
    static const QRegularExpression section(QStringLiteral(R"(\A\[(.+)\]\z)"));
    static const QRegularExpression option(QStringLiteral(R"(\A([\w-]+)\s*=\s*(.*)\z)"));
    YamlValue sections = YamlValue::ofMap({});
    int number = 0;
    for (const QString &untrimmed : QString::fromUtf8(text).split(QLatin1Char('\n'))) {
        const QString line = untrimmed.trimmed();
        const YamlPosition position{++number, 1};
        const QRegularExpressionMatch title = section.match(line);
        const QRegularExpressionMatch setting = option.match(line);
        if (title.hasMatch() || (setting.hasMatch() && sections.entries.empty()))
            sections.entries.push_back(
                {title.hasMatch() ? title.captured(1) : QStringLiteral("global"), position, YamlValue::ofMap({})});
        if (setting.hasMatch())
            sections.entries.back().value.entries.push_back(
                {setting.captured(1), position, YamlValue::ofText(setting.captured(2))});
    }
    std::erase_if(sections.entries, [](const YamlEntry &entry) { return entry.value.entries.empty(); });
    return sections;
}

void takeRepositoryFile(const YamlValue &sections, Gathered &gathered)
{
    static const QRegularExpression repository(QStringLiteral(R"(\Arepo1?-(.+))"));
    const auto isStanza = [](const YamlEntry &section) {
        return section.key != QLatin1String("global") && !section.key.contains(QLatin1Char(':'));
    };
    ForeignOptions options;
    const auto take = [&](const YamlEntry &section) {
        for (const YamlEntry &entry : section.value.entries) {
            const QRegularExpressionMatch match = repository.match(entry.key);
            if (match.hasMatch() && !isExpression(entry.value.text))
                options.insert(match.captured(1), {entry.value.text, {entry.value.wasRead}});
        }
    };
    const std::vector<YamlEntry> &all = sections.entries;
    for (const YamlEntry &section : all) {
        if (section.key == QLatin1String("global"))
            take(section);
    }
    // A stanza's options take precedence. Of several stanzas, none is known to be the cluster's.
    if (std::count_if(all.begin(), all.end(), isStanza) == 1)
        take(*std::find_if(all.begin(), all.end(), isStanza));
    takeRepository(options, gathered);
}

void addBackupHost(Gathered &gathered)
{
    Project &project = gathered.project;
    if (project.backup.type != RepositoryType::Host)
        return;
    const QString address = project.backup.host.name;
    auto host = std::ranges::find_if(project.hosts, [&](const Host &one) {
        return QStringList{one.name, one.address, one.clusterAddress}.contains(address, Qt::CaseInsensitive);
    });
    if (host != project.hosts.end() && host->has(Role::Postgres)) {
        gathered.notes
            << ImportText::tr(
                   "The repository host %1 was not imported, because it is also a member. Choose another repository.")
                   .arg(address);
        project.backup = {};
        return;
    }
    if (host == project.hosts.end()) {
        QString name = QStringLiteral("backup1");
        for (int number = 2; project.findHost(name) != nullptr; ++number)
            name = QStringLiteral("backup%1").arg(number);
        host = project.hosts.emplace(host);
        host->name = name;
        host->address = address;
    }
    host->roles.insert(Role::Backup);
    project.backup.host.name = host->name;
    gathered.notes
        << ImportText::tr(
               "%1 is the backup host. While another cluster uses %2 there, set backup.path to a new directory.")
               .arg(address, project.backup.path);
}

void noteMissingBackups(Gathered &gathered)
{
    if (gathered.project.backup.type == RepositoryType::None)
        gathered.notes << ImportText::tr("The backup repository is defined in pgbackrest.conf. Add that file to the "
                                         "import, or set the backup type, bucket, endpoint and region.");
}

void takeBackupJobs(const std::vector<CronJob> &jobs, Gathered &gathered)
{
    static const QRegularExpression isFull(QStringLiteral(R"(\bfull\b)"));
    static const QRegularExpression isBackup(QStringLiteral(R"(\b(backup|full|diff|incr)\b(?!/))"));
    BackupSettings &backup = gathered.project.backup;
    if (jobs.empty() || backup.type == RepositoryType::None)
        return;
    backup.fullSchedule = backup.differentialSchedule = QString();
    for (const CronJob &job : jobs) {
        QString &schedule = job.command.contains(isFull)                  ? backup.fullSchedule
                            : job.command.contains(QLatin1String("diff")) ? backup.differentialSchedule
                                                                          : backup.incrementalSchedule;
        if (!job.command.contains(isBackup) || !schedule.isEmpty())
            continue;
        const QString cron = job.fields.join(QLatin1Char(' '));
        schedule = calendarOfCron(job.fields).value_or(QString());
        if (schedule.isEmpty()) {
            gathered.notes << ImportText::tr("The cron schedule \"%1\" has no equivalent systemd calendar event. "
                                             "Review the schedules in the \"backup\" section.")
                                  .arg(cron);
            continue;
        }
        job.source.mark();
    }
}

} // namespace howdah::importing
