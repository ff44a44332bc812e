#include "core/kit/kit_status.h"

#include "core/base/moment.h"
#include "core/base/whole_file.h"
#include "core/kit/kit_text.h"
#include "core/project/file/project_file.h"
#include "core/secrets/private_file.h"
#include "core/secrets/sealed_box.h"
#include "core/secrets/secrets_json.h"

#include <QCryptographicHash>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QJsonDocument>
#include <QJsonObject>
#include <QStandardPaths>
#include <QUuid>

namespace howdah {

namespace {

constexpr SealCost fingerprintCost{2, quint64{64} * 1024 * 1024};

QString kitFingerprintFile(const QString &projectId)
{
    return QStringLiteral("%1/howdah/kits/%2.json")
        .arg(QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation),
             QUuid::fromString(projectId).toString(QUuid::WithoutBraces));
}

/// Without the settings that differ between colleagues or have no effect on the hosts.
QString kitProjectDigest(const Kit &kit)
{
    Project project = kit.project;
    project.ssh.user.clear();
    project.ssh.key.clear();
    project.acceptedWarnings.clear();
    QCryptographicHash hash(QCryptographicHash::Sha256);
    hash.addData(formatProject(project));
    for (const QByteArray &content : kit.files)
        hash.addData(content);
    return QString::fromLatin1(hash.result().toHex());
}

/// The fingerprint of the secrets is an empty box with all of them together as its passphrase. A guess must therefore have every secret
/// right at once, and costs one run of Argon2id.
Secret asFingerprintPassphrase(Secrets secrets)
{
    secrets.removeIf([](const Secrets::iterator &secret) { return secret.value().isEmpty(); });
    return Secret(toJson(secrets));
}

} // namespace

void rememberKit(const Kit &kit, const QString &file)
{
    const Result<SealKey> key = SealKey::make(asFingerprintPassphrase(kit.secrets), fingerprintCost);
    if (!key)
        return;
    const QJsonObject object{{QStringLiteral("saved"), kit.saved.toString(Qt::ISODate)},
                             {QStringLiteral("file"), QFileInfo(file).absoluteFilePath()},
                             {QStringLiteral("project"), kitProjectDigest(kit)},
                             {QStringLiteral("secrets"), QString::fromUtf8(seal({}, *key, {}).value_or(QByteArray()))}};
    const QString path = kitFingerprintFile(kit.project.id);
    QDir().mkpath(QFileInfo(path).path());
    static_cast<void>(writePrivateFile(path, QJsonDocument(object).toJson()));
}

KitStatus kitStatus(const Project &project, const Secrets &secrets)
{
    QFile file(kitFingerprintFile(project.id));
    if (!file.open(QIODevice::ReadOnly))
        return {};
    const QJsonObject object = QJsonDocument::fromJson(readWholeFile(file).value_or(QByteArray())).object();
    const auto text = [&](const char *name) { return object.value(QLatin1String(name)).toString(); };
    const QDateTime saved = QDateTime::fromString(text("saved"), Qt::ISODate);
    if (!saved.isValid())
        return {};
    const Result<Kit> now = collectKit(project, {}, saved);
    return {saved, text("file"), !now || kitProjectDigest(*now) != text("project"),
            !openSealed(text("secrets").toUtf8(), asFingerprintPassphrase(secrets), file.fileName())};
}

QString describe(const KitStatus &status)
{
    if (!status.saved.isValid())
        return KitText::tr("No recovery kit has been saved on this computer.");
    if (status.isCurrent())
        return KitText::tr("The recovery kit of %1 is up to date.").arg(momentText(status.saved));
    return (!status.secretsChanged ? KitText::tr("The recovery kit of %1 is out of date: the project has changed.")
            : !status.projectChanged
                ? KitText::tr("The recovery kit of %1 is out of date: secrets have changed.")
                : KitText::tr("The recovery kit of %1 is out of date: the project and secrets have changed."))
        .arg(momentText(status.saved));
}

} // namespace howdah
