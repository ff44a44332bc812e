#include "core/import/repository_options.h"

#include "core/import/cron_schedule.h"
#include "core/import/import_text.h"
#include "core/import/project_values.h"
#include "core/import/references.h"
#include "core/project/required_secrets.h"

#include <QRegularExpression>

namespace howdah::importing {

namespace {

class RepositoryOptions {
public:
    explicit RepositoryOptions(const QMap<QString, QString> &options)
    {
        for (auto it = options.begin(); it != options.end(); ++it)
            options_.insert(QString(it.key()).replace(QLatin1Char('_'), QLatin1Char('-')), it.value().trimmed());
    }

    [[nodiscard]] QString value(const char *name) const { return options_.value(QLatin1String(name)); }
    [[nodiscard]] std::optional<QString> secret(const char *name) const
    {
        const QString text = value(name);
        return text.isEmpty() ? std::nullopt : std::optional(text);
    }
    void number(const char *name, int &into) const
    {
        bool ok = false;
        const int number = value(name).toInt(&ok, 10);
        if (ok && number > 0)
            into = number;
    }

private:
    QMap<QString, QString> options_;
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
    if (options.value("s3-uri-style") == QLatin1String("path"))
        s3.uriStyle = S3UriStyle::Path;
    if (const QString type = options.value("s3-key-type");
        type == QLatin1String("auto") || type == QLatin1String("web-id"))
        s3.credentials = S3Credentials::InstanceRole;
    s3.caFile = options.value("storage-ca-file");
    if (!s3.caFile.isEmpty())
        gathered.notes
            << ImportText::tr(
                   "backup.s3.ca_file must be a file on this computer: copy %1 from a host, and name the copy.")
                   .arg(s3.caFile);
    gathered.secrets.keep(QLatin1String(secret_name::s3Key), options.secret("s3-key"));
    gathered.secrets.keep(QLatin1String(secret_name::s3KeySecret), options.secret("s3-key-secret"));
}

} // namespace

void takeRepository(const QMap<QString, QString> &given, Gathered &gathered)
{
    // pgBackRest's own default, which nobody mounts from elsewhere.
    static const QStringList onTheHost{QString(), QStringLiteral("/var/lib/pgbackrest"), QStringLiteral("/pg/backup")};
    const RepositoryOptions options(given);
    BackupSettings &backup = gathered.project.backup;
    const QString type = options.value("type").toLower();
    const QString path = withoutTrailingSlash(options.value("path"));
    const auto without = [&](const QString &why) {
        gathered.notes
            << ImportText::tr(
                   "No backups were carried over: %1. Fill in \"backup\": a bucket, or a mount that all hosts share.")
                   .arg(why);
    };
    if (!options.value("host").isEmpty())
        return without(ImportText::tr("they lie on a repository host (%1), which Howdah does not have")
                           .arg(options.value("host")));
    if (type == QLatin1String("s3")) {
        backup.type = RepositoryType::S3;
        takeS3(options, gathered);
    } else if (!type.isEmpty() && type != QLatin1String("posix")) {
        return without(ImportText::tr("Howdah has no repository of the type %1").arg(type));
    } else if (onTheHost.contains(path)) {
        return without(ImportText::tr("each host keeps its own, and they would die with it"));
    } else {
        backup.type = RepositoryType::Posix;
    }
    if (!path.isEmpty())
        backup.path = path;
    backup.encrypt = options.value("cipher-type").startsWith(QLatin1String("aes"));
    gathered.secrets.keep(QLatin1String(secret_name::repositoryCipher), options.secret("cipher-pass"));
    options.number("retention-diff", backup.retainDifferential);
    if (options.value("retention-full-type") == QLatin1String("time"))
        options.number("retention-full", backup.retainDays);
    else
        options.number("retention-full", gathered.fullBackups);
}

void takeRepositoryFile(const QByteArray &text, Gathered &gathered)
{
    static const QRegularExpression option(QStringLiteral(R"(^\s*repo1?-([a-z0-9-]+)\s*=\s*(.*?)\s*$)"),
                                           QRegularExpression::MultilineOption);
    QMap<QString, QString> options;
    for (auto it = option.globalMatch(QString::fromUtf8(text)); it.hasNext();) {
        const QRegularExpressionMatch match = it.next();
        if (!isExpression(match.captured(2)))
            options.insert(match.captured(1), match.captured(2));
    }
    takeRepository(options, gathered);
}

void noteMissingBackups(Gathered &gathered)
{
    if (gathered.project.backup.type == RepositoryType::None)
        gathered.notes << ImportText::tr("Where backups go stands in pgbackrest.conf: give that as a further file, or "
                                         "fill in the backup's type, bucket, endpoint and region.");
}

void takeBackupJob(const QStringList &fields, const QString &command, Gathered &gathered)
{
    static const QRegularExpression isFull(QStringLiteral(R"(type=full|\bfull\b)"));
    BackupSettings &backup = gathered.project.backup;
    QString &schedule = command.contains(isFull) ? backup.fullSchedule : backup.differentialSchedule;
    if (const std::optional<QString> calendar = calendarOfCron(fields))
        schedule = *calendar;
    else
        gathered.notes << ImportText::tr(
                              "No calendar event means the same as cron's \"%1\": look at the schedules of \"backup\".")
                              .arg(fields.join(QLatin1Char(' ')));
}

} // namespace howdah::importing
