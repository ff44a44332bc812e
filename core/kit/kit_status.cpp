#include "core/kit/kit_status.h"

#include "core/kit/kit_requirements.h"
#include "core/kit/kit_text.h"
#include "core/project/local_files.h"
#include "core/secrets/local_state.h"
#include "core/secrets/sealed_box.h"
#include "core/secrets/secrets_json.h"

#include <QFileInfo>
#include <QJsonArray>

#include <algorithm>

namespace howdah {

namespace {

constexpr SealCost fingerprintCost{2, quint64{64} * 1024 * 1024};
constexpr auto kitsFolder = "kits";

/// The fingerprint of the secrets is an empty box with all of them together as its passphrase. A guess must therefore have every secret
/// right at once, and costs one run of Argon2id.
Secret asFingerprintPassphrase(const Secrets &secrets)
{
    return Secret(toJson(secrets));
}

KitStatus statusFromFingerprint(const QJsonObject &fingerprint, const Project &project)
{
    KitStatus status{QDateTime::fromString(fingerprint[u"saved"].toString(), Qt::ISODate),
                     fingerprint[u"file"].toString()};
    status.isComparable = status.saved.isValid() && fingerprint[u"requirements"].isArray();
    if (!status.isComparable)
        return status;
    const QJsonArray inKit = fingerprint[u"requirements"].toArray();
    const QStringList required = rebuildRequirements(
        project, [](const QString &path) { return readLocalFile(path, {}).value_or(QByteArray()); });
    status.projectChanged =
        !std::ranges::all_of(required, [&](const QString &digest) { return inKit.contains(digest); });
    status.secretsChanged = fingerprint[u"secrets_changed"].toBool();
    return status;
}

} // namespace

void rememberKit(const Kit &kit, const QString &file)
{
    const Result<SealKey> key =
        SealKey::make(asFingerprintPassphrase(rebuildSecrets(kit.project, kit.secrets)), fingerprintCost);
    if (!key)
        return;
    const QStringList requirements =
        rebuildRequirements(kit.project, [&](const QString &name) { return kit.files.value(name); });
    writeLocalState(kitsFolder, kit.project.id,
                    {{QStringLiteral("saved"), kit.saved.toString(Qt::ISODate)},
                     {QStringLiteral("file"), QFileInfo(file).absoluteFilePath()},
                     {QStringLiteral("requirements"), QJsonArray::fromStringList(requirements)},
                     {QStringLiteral("secrets"), QString::fromUtf8(seal({}, *key, {}).value_or(QByteArray()))}});
}

KitStatus kitStatus(const Project &project)
{
    return statusFromFingerprint(readLocalState(kitsFolder, project.id), project);
}

KitStatus compareKitSecrets(const Project &project, const Secrets &secrets)
{
    QJsonObject fingerprint = readLocalState(kitsFolder, project.id);
    KitStatus status = statusFromFingerprint(fingerprint, project);
    if (!status.isComparable)
        return status;
    const Secrets required = rebuildSecrets(project, secrets);
    const bool wasChanged = status.secretsChanged;
    status.secretsChanged =
        !openSealed(fingerprint.value(u"secrets").toString().toUtf8(), asFingerprintPassphrase(required), status.file);
    // Another kit may have been saved during the comparison.
    if (status.secretsChanged != wasChanged && std::ranges::none_of(required, &Secret::isEmpty)
        && readLocalState(kitsFolder, project.id) == fingerprint) {
        fingerprint.insert(u"secrets_changed", status.secretsChanged);
        writeLocalState(kitsFolder, project.id, fingerprint);
    }
    return status;
}

QString describe(const KitStatus &status)
{
    if (!status.saved.isValid())
        return KitText::tr("No recovery kit has been saved on this computer.");
    return (!status.isComparable
                ? KitText::tr("The recovery kit of %1 is from an earlier release, and cannot be compared.")
            : status.projectChanged
                ? KitText::tr("The recovery kit of %1 is out of date: a setting that a rebuild requires has changed.")
            : status.secretsChanged
                ? KitText::tr("The recovery kit of %1 is out of date: a secret that a rebuild requires has changed.")
                : KitText::tr("The recovery kit of %1 is up to date."))
        .arg(status.saved.toLocalTime().date().toString(Qt::ISODate));
}

} // namespace howdah
