#include "core/project/calendar.h"
#include "core/project/network_address.h"
#include "core/project/rules/rules.h"

#include <QRegularExpression>

namespace howdah::rules {

namespace {

void checkEndpoint(const S3Settings &s3, Findings &findings)
{
    const auto field = QStringLiteral("backup.s3.endpoint");
    const QString &endpoint = s3.endpoint;
    const bool isAddress = parseIpAddress(endpoint).has_value();
    if (endpoint.isEmpty())
        findings.problem("s3-endpoint", field, Text::tr("the S3 repository has no endpoint"),
                         Text::tr("Specify a host name, such as s3.eu-central-1.amazonaws.com."));
    else if (endpoint.contains(QLatin1String("://")))
        findings.problem("s3-endpoint", field, Text::tr("\"%1\" is a URL, not a host name").arg(endpoint),
                         Text::tr("Remove the URL scheme; pgBackRest always uses TLS."));
    else if (endpoint.contains(QLatin1Char('/')))
        findings.problem("s3-endpoint", field, Text::tr("the endpoint \"%1\" contains a path").arg(endpoint),
                         Text::tr("Specify the bucket in backup.s3.bucket and the path in backup.path."));
    else if (!isAddress && endpoint.contains(QLatin1Char(':')))
        findings.problem("s3-endpoint", field, Text::tr("the endpoint \"%1\" contains a port").arg(endpoint),
                         Text::tr("Specify the port in backup.s3.port."));
    else if (!isAddress && !isHostName(endpoint))
        findings.problem("s3-endpoint", field, Text::tr("\"%1\" is not a valid host name").arg(endpoint),
                         Text::tr("Specify a host name, such as s3.eu-central-1.amazonaws.com."));
    else if (isAddress)
        findings.warning(
            "s3-endpoint", field,
            Text::tr("%1 is an IP address, but certificates are verified against host names").arg(endpoint),
            Text::tr("Use the host name in the server's certificate."));
}

void checkS3(const S3Settings &s3, Findings &findings)
{
    static const QRegularExpression bucket(QStringLiteral(R"(\A[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]\z)"));
    static const QRegularExpression region(QStringLiteral(R"(\A[A-Za-z0-9_-]+\z)"));
    const auto field = QStringLiteral("backup.s3.bucket");
    if (s3.bucket.isEmpty())
        findings.problem("s3-bucket", field, Text::tr("the S3 repository has no bucket"),
                         Text::tr("Specify an existing bucket; Howdah does not create buckets."));
    else if (!bucket.match(s3.bucket).hasMatch() || s3.bucket.contains(QLatin1String("..")))
        findings.problem("s3-bucket", field, Text::tr("\"%1\" is not a valid bucket name").arg(s3.bucket),
                         Text::tr("Use 3 to 63 lowercase letters, digits, dots and dashes, without s3:// or a path."));
    else if (s3.bucket.contains(QLatin1Char('.')) && s3.uriStyle == S3UriStyle::Host)
        findings.warning(
            "s3-bucket", field,
            Text::tr("the bucket name contains a dot, so certificates for *.%1 do not match it").arg(s3.endpoint),
            Text::tr("Use a bucket name without a dot, or set backup.s3.uri_style to path and use pgBackRest 2.58 or "
                     "later."));
    checkEndpoint(s3, findings);
    if (!region.match(s3.region).hasMatch())
        findings.problem("s3-region", QStringLiteral("backup.s3.region"),
                         s3.region.isEmpty() ? Text::tr("the S3 repository has no region")
                                             : Text::tr("\"%1\" is not a valid region").arg(s3.region),
                         Text::tr("Use the provider's region name; self-hosted servers usually accept us-east-1."));
    if (s3.port < 1 || s3.port > 65535)
        findings.problem("port-range", QStringLiteral("backup.s3.port"),
                         Text::tr("%1 is not a valid port number").arg(s3.port),
                         Text::tr("Use a port from 1 to 65535."));
}

void checkPosix(const Project &project, Findings &findings)
{
    const QString &path = project.backup.path;
    const auto field = QStringLiteral("backup.path");
    if (isSystemPath(path)) {
        findings.problem("backup-path", field, Text::tr("%1 is a system directory").arg(path),
                         Text::tr("Specify a shared mount, such as /pgbackrest."));
        return;
    }
    for (const QString &point : project.disks.mountPoints) {
        if (isBelowOrEqual(path, point)) {
            findings.warning("backup-path", field,
                             Text::tr("%1 is on the local disk %2: other hosts cannot read the backups, and losing a "
                                      "host loses its backups")
                                 .arg(path, point),
                             Text::tr("Specify a mount shared by all PostgreSQL hosts."));
            return;
        }
    }
    if (!project.postgres.dataParent.isEmpty() && isBelowOrEqual(path, project.postgres.dataParent))
        findings.warning("backup-path", field,
                         Text::tr("the backup repository %1 is in the same location as the data it protects").arg(path),
                         Text::tr("Specify a mount shared by all PostgreSQL hosts."));
}

void checkSchedule(const QString &schedule, const QString &field, Findings &findings)
{
    static const QRegularExpression characters(QStringLiteral(R"(\A[A-Za-z0-9*,.:/~_+ -]+\z)"));
    static const QRegularExpression meaning(
        QStringLiteral(R"([0-9*]|\A\s*(minutely|hourly|daily|weekly|monthly|quarterly|semiannually|yearly|annually)\b|)"
                       R"(\b(mon|tue|wed|thu|fri|sat|sun))"),
        QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression cron(QStringLiteral(R"(\A\s*([0-9*,/-]+\s+){4}[0-9*,/A-Za-z-]+\s*\z)"));
    if (schedule.isEmpty())
        return;
    if (cron.match(schedule).hasMatch())
        findings.problem("schedule", field,
                         Text::tr("\"%1\" is a cron expression, not a systemd calendar event").arg(schedule),
                         Text::tr("Use systemd calendar syntax, such as \"Sun *-*-* 01:00:00\", and test it with "
                                  "systemd-analyze calendar."));
    else if (!characters.match(schedule).hasMatch() || !meaning.match(schedule).hasMatch())
        findings.problem("schedule", field, Text::tr("\"%1\" is not a valid systemd calendar event").arg(schedule),
                         Text::tr("Use systemd calendar syntax, such as \"Sun *-*-* 01:00:00\", and test it with "
                                  "systemd-analyze calendar."));
    else if (!parseCalendar(schedule))
        findings.warning("schedule-unusual", field,
                         Text::tr("could not verify that \"%1\" is a valid systemd calendar event").arg(schedule),
                         Text::tr("Test the schedule on a host: systemd-analyze calendar \"%1\".").arg(schedule));
}

void checkRetention(const BackupSettings &backup, Findings &findings)
{
    const QString oneOrMore = Text::tr("Use 1 or more.");
    if (backup.retainDays < 1)
        findings.problem("retention", QStringLiteral("backup.retain_days"),
                         Text::tr("invalid backup retention period: %1 days").arg(backup.retainDays), oneOrMore);
    if (backup.retainDifferential < 1)
        findings.problem(
            "retention", QStringLiteral("backup.retain_differential"),
            Text::tr("invalid number of differential backups to retain: %1").arg(backup.retainDifferential), oneOrMore);
}

void checkSchedules(const BackupSettings &backup, Findings &findings)
{
    checkSchedule(backup.fullSchedule, QStringLiteral("backup.full_schedule"), findings);
    checkSchedule(backup.differentialSchedule, QStringLiteral("backup.differential_schedule"), findings);
    if (!backup.fullSchedule.isEmpty())
        return;
    findings.warning("no-schedule", QStringLiteral("backup.full_schedule"),
                     backup.differentialSchedule.isEmpty()
                         ? Text::tr("no backups are scheduled, so WAL accumulates in the repository")
                         : Text::tr("no full backups are scheduled, so the first full backup never expires"),
                     Text::tr("Set a schedule, such as \"Sun *-*-* 01:00:00\"."));
}

} // namespace

void checkBackup(const Project &project, Findings &findings)
{
    const BackupSettings &backup = project.backup;
    if (backup.type == RepositoryType::None) {
        const bool isDescribed = !backup.s3.bucket.isEmpty();
        findings.warning(
            "no-backup", QStringLiteral("backup.type"),
            isDescribed ? Text::tr("backups are disabled: backup.s3 is configured, but backup.type is not s3")
                        : Text::tr("backups are disabled: replicas do not protect against accidental data changes"),
            isDescribed ? Text::tr("Set backup.type to s3.")
                        : Text::tr("Set backup.type to s3 (bucket) or posix (shared directory)."));
        return;
    }
    if (!isPlainPath(backup.path))
        findings.problem("backup-path", QStringLiteral("backup.path"),
                         Text::tr("\"%1\" is not a valid absolute path").arg(backup.path),
                         Text::tr("Start the path with / and use only letters, digits, dots, dashes and underscores."));
    else if (backup.type == RepositoryType::Posix)
        checkPosix(project, findings);
    if (backup.type == RepositoryType::S3)
        checkS3(backup.s3, findings);
    checkRetention(backup, findings);
    checkSchedules(backup, findings);
}

} // namespace howdah::rules
