#include "core/import/aws_profiles.h"

#include "core/base/home_path.h"
#include "core/base/whole_file.h"
#include "core/import/import_text.h"

#include <QDir>
#include <QFileInfo>
#include <QMap>

namespace howdah {

namespace {

using AwsSettings = QMap<QByteArray, Secret>;
using AwsSections = QMap<QString, AwsSettings>;

constexpr qint64 awsFileLimit = qint64{1} << 20;

QByteArray withoutAwsComment(QByteArray line)
{
    for (const char *start : {" #", "\t#", " ;", "\t;"}) {
        if (const qsizetype at = line.indexOf(start); at >= 0)
            line.truncate(at);
    }
    return line.trimmed();
}

/// "" if the section is not a profile. The config file also has sections such as [sso-session x], and writes [profile x].
QString awsProfileName(const QByteArray &header, bool isConfig)
{
    QByteArray name = header.mid(1, header.indexOf(']') - 1).simplified();
    if (!header.contains(']') || (isConfig && name != "default" && !name.startsWith("profile ")))
        return {};
    if (isConfig && name != "default")
        name = name.mid(name.indexOf(' ') + 1);
    if (name.size() > 1 && name.startsWith('"') && name.endsWith('"'))
        name = name.mid(1, name.size() - 2);
    return QString::fromUtf8(name);
}

void addAwsSections(QByteArray text, bool isConfig, AwsSections &sections)
{
    if (text.startsWith("\xEF\xBB\xBF"))
        text.remove(0, 3);
    QString profile;
    qsizetype keyIndent = -1;
    for (const QByteArray &raw : text.split('\n')) {
        const QByteArray line = withoutAwsComment(raw.trimmed());
        if (line.isEmpty() || line.startsWith('#') || line.startsWith(';'))
            continue;
        const qsizetype indent = raw.indexOf(line.front());
        if (line.startsWith('[')) {
            profile = awsProfileName(line, isConfig);
            keyIndent = -1;
            continue;
        }
        const qsizetype equals = line.indexOf('=');
        const bool isNested = keyIndent >= 0 && indent > keyIndent; // as below "s3 ="
        if (profile.isEmpty() || equals < 1 || isNested)
            continue;
        keyIndent = indent;
        sections[profile].insert(line.left(equals).trimmed().toLower(), Secret(line.mid(equals + 1).trimmed()));
    }
}

/// "" if the profile has long-term keys.
QString awsProfileFault(const AwsSettings &settings)
{
    const auto has = [&](const char *key) { return !settings.value(key).isEmpty(); };
    if (has("role_arn"))
        return ImportText::tr("The AWS profile \"%1\" assumes a role, so its credentials expire.");
    if (has("sso_session") || has("sso_start_url"))
        return ImportText::tr("The AWS profile \"%1\" uses single sign-on (SSO), so its credentials expire.");
    if (has("aws_session_token") || has("aws_security_token"))
        return ImportText::tr("The AWS profile \"%1\" has a session token, so its credentials expire.");
    if (!has("aws_access_key_id") || !has("aws_secret_access_key"))
        return ImportText::tr("The AWS profile \"%1\" does not contain both an access key and a secret key.");
    return {};
}

QString awsFilePath(const char *variable, const char *standard)
{
    return expandHome(qEnvironmentVariable(variable, QLatin1String(standard)));
}

/// A missing file is empty.
Result<Secret> readAwsFile(const QString &path)
{
    if (!QFileInfo(path).isFile()) // opening a pipe would block
        return Secret();
    const auto failure = [&](const QString &cause) {
        return fail(ErrorKind::Io, ImportText::tr("Cannot read the AWS profiles in %1: %2").arg(path, cause),
                    ImportText::tr("Check the file, or enter the keys below."));
    };
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return failure(file.errorString());
    Result<QByteArray> text = readWholeFile(file, awsFileLimit);
    if (!text)
        return failure(text.error().what);
    return Secret(std::move(*text));
}

} // namespace

std::vector<AwsProfile> parseAwsProfiles(const QByteArray &credentials, const QByteArray &config)
{
    AwsSections sections;
    addAwsSections(config, true, sections);
    addAwsSections(credentials, false, sections); // takes precedence
    std::vector<AwsProfile> profiles;
    for (auto section = sections.cbegin(); section != sections.cend(); ++section) {
        AwsProfile &profile = profiles.emplace_back();
        profile.name = section.key();
        profile.region = QString::fromUtf8(section->value("region").reveal());
        if (const QString fault = awsProfileFault(*section); !fault.isEmpty()) {
            profile.unusable =
                fail(ErrorKind::Usage, fault.arg(profile.name),
                     ImportText::tr("Backups need the long-term keys of an IAM user, or the instance role on EC2."))
                    .value();
            continue;
        }
        profile.accessKey = section->value("aws_access_key_id");
        profile.secretKey = section->value("aws_secret_access_key");
    }
    return profiles;
}

Result<std::vector<AwsProfile>> readAwsProfiles()
{
    const QString credentialsPath = awsFilePath("AWS_SHARED_CREDENTIALS_FILE", "~/.aws/credentials");
    const QString configPath = awsFilePath("AWS_CONFIG_FILE", "~/.aws/config");
    const Result<Secret> credentials = readAwsFile(credentialsPath);
    const Result<Secret> config = readAwsFile(configPath);
    if (!credentials || !config)
        return fail(credentials ? config.error() : credentials.error());
    std::vector<AwsProfile> profiles = parseAwsProfiles(credentials->reveal(), config->reveal());
    if (profiles.empty())
        return fail(ErrorKind::Usage,
                    ImportText::tr("No AWS profile was found in %1 or %2.").arg(credentialsPath, configPath),
                    ImportText::tr("Enter the keys below."));
    return profiles;
}

} // namespace howdah
