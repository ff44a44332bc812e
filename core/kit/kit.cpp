#include "core/kit/kit.h"

#include "core/base/home_path.h"
#include "core/base/whole_file.h"
#include "core/kit/kit_text.h"
#include "core/project/file/project_file.h"
#include "core/project/local_files.h"
#include "core/project/required_secrets.h"
#include "core/project/tls_names.h"
#include "core/secrets/secrets_json.h"

#include <QDir>
#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

namespace howdah {

namespace {

constexpr int kitFormat = 1;
constexpr auto sourceCaName = "source-ca.pem";

Result<QByteArray> readProjectFileForKit(const QString &path)
{
    QFile file(expandHome(path));
    if (!file.open(QIODevice::ReadOnly))
        return fail(ErrorKind::Io,
                    KitText::tr("could not read %1 for the recovery kit: %2").arg(path, file.errorString()),
                    KitText::tr("correct the path in the project, or put the file at that path"));
    return readWholeFile(file);
}

tl::unexpected<Error> invalidKitContent(const QString &where)
{
    return fail(ErrorKind::Parse, KitText::tr("the content of the recovery kit %1 is invalid").arg(where),
                KitText::tr("use another copy of the kit; nothing was changed"));
}

} // namespace

QMap<QString, QString *> kitFileSettings(Project &project)
{
    QMap<QString, QString *> settings;
    for (const LocalFile &file : localFilesOf(project)) {
        if (!file.kitName.isEmpty() && !file.path->isEmpty())
            settings.insert(file.kitName, file.path);
    }
    return settings;
}

Result<Kit> collectKit(const Project &project, const Secrets &secrets, const QDateTime &now)
{
    Kit kit{project, secrets, {}, QDateTime::fromSecsSinceEpoch(now.toSecsSinceEpoch()).toUTC()};
    const QMap<QString, QString *> settings = kitFileSettings(kit.project);
    for (auto it = settings.begin(); it != settings.end(); ++it) {
        QString &setting = *it.value();
        const Result<QByteArray> content = readProjectFileForKit(setting);
        if (content) {
            kit.files.insert(it.key(), *content);
            setting = it.key();
        } else if (it.key() == QLatin1String(sourceCaName)) { // only the first deployment of a clone reads it
            setting.clear();
        } else {
            return fail(content.error());
        }
    }
    return kit;
}

QStringList notIncludedIn(const Kit &kit)
{
    const Project &project = kit.project;
    QStringList missing{KitText::tr("your SSH key and the known host keys")};
    if (project.security.tls && !project.security.caKeyFile.isEmpty())
        missing << KitText::tr("the key of the custom CA (%1)").arg(project.security.caKeyFile);
    if (!project.packages.folder.isEmpty())
        missing << KitText::tr("the package folder (%1)").arg(project.packages.folder);
    QStringList names;
    for (const RequiredSecret &required : requiredSecrets(project))
        names << required.name;
    if (project.security.tls && project.security.caFile.isEmpty())
        names << QLatin1String(secret_name::authorityKey);
    names.removeIf([&](const QString &name) { return !kit.secrets.value(name).isEmpty(); });
    if (!names.isEmpty())
        missing << KitText::tr("secrets that were not in the secret store (%1)").arg(names.join(QLatin1String(", ")));
    return missing;
}

Secret formatKit(const Kit &kit)
{
    QJsonObject files;
    for (auto it = kit.files.begin(); it != kit.files.end(); ++it)
        files.insert(it.key(), QString::fromLatin1(it.value().toBase64()));
    const QJsonObject object{{QStringLiteral("format"), kitFormat},
                             {QStringLiteral("saved"), kit.saved.toString(Qt::ISODate)},
                             {QStringLiteral("project"), QString::fromUtf8(formatProject(kit.project))},
                             {QStringLiteral("secrets"), QString::fromUtf8(toJson(kit.secrets))},
                             {QStringLiteral("files"), files}};
    return Secret(QJsonDocument(object).toJson(QJsonDocument::Compact));
}

Result<Kit> parseKit(const Secret &text, const QString &where)
{
    const QJsonObject object = QJsonDocument::fromJson(text.reveal()).object();
    const auto field = [&](const char *name) { return object.value(QLatin1String(name)); };
    const int format = field("format").toInt();
    if (format > kitFormat)
        return fail(ErrorKind::Parse,
                    KitText::tr("the recovery kit %1 was saved by a newer version of Howdah").arg(where),
                    KitText::tr("update Howdah to open it; nothing was changed"));
    const Result<Secrets> secrets = secretsFromJson(field("secrets").toString().toUtf8(), where);
    const QDateTime saved = QDateTime::fromString(field("saved").toString(), Qt::ISODate);
    if (format < 1 || !secrets || !saved.isValid())
        return invalidKitContent(where);
    const Result<Project> project = parseProject(field("project").toString().toUtf8(), where);
    if (!project)
        return fail(project.error());
    // Both become parts of local file names.
    static const QRegularExpression id(QStringLiteral(R"(\A\{?[0-9a-fA-F-]{36}\}?\z)"));
    static const QRegularExpression cluster(QStringLiteral(R"(\A[a-z][a-z0-9_-]*\z)"));
    if (!id.match(project->id).hasMatch() || !cluster.match(project->cluster).hasMatch())
        return invalidKitContent(where);

    Kit kit{*project, *secrets, {}, saved.toUTC()};
    const QJsonObject files = field("files").toObject();
    const QMap<QString, QString *> settings = kitFileSettings(kit.project);
    for (auto it = settings.begin(); it != settings.end(); ++it) {
        const auto content = QByteArray::fromBase64Encoding(files.value(it.key()).toString().toLatin1(),
                                                            QByteArray::AbortOnBase64DecodingErrors);
        if (!files.value(it.key()).isString() || !content)
            return invalidKitContent(where);
        kit.files.insert(it.key(), *content);
        *it.value() = it.key();
    }
    return kit;
}

} // namespace howdah
