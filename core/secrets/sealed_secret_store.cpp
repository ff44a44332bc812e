#include "core/secrets/sealed_secret_store.h"

#include "core/base/whole_file.h"
#include "core/secrets/private_file.h"
#include "core/secrets/secrets_json.h"
#include "core/secrets/secrets_text.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

namespace howdah {

namespace {

tl::unexpected<Error> passphraseMissing(bool isNew)
{
    return isNew
               ? fail(ErrorKind::Auth, SecretsText::tr("The secrets have not been saved because no passphrase is set."),
                      SecretsText::tr("Choose a passphrase to encrypt the secrets."))
               : fail(ErrorKind::Auth, SecretsText::tr("The secrets are encrypted with a passphrase."),
                      SecretsText::tr("Enter the passphrase, or continue without secrets."));
}

} // namespace

Result<Secrets> SealedSecretStore::load(const QString &projectId)
{
    QFile file(path_);
    if (!file.exists())
        return Secrets{};
    if (!file.open(QIODevice::ReadOnly))
        return fail(ErrorKind::Io,
                    SecretsText::tr("Could not read the secrets file %1: %2.").arg(path_, file.errorString()));
    const Result<QByteArray> content = readWholeFile(file);
    if (!content)
        return fail(content.error());
    Secret passphrase;
    std::optional<SealKey> known;
    {
        const std::scoped_lock lock(mutex_);
        passphrase = passphrase_;
        if (passphrase == keyPassphrase_)
            known = key_;
    }
    if (passphrase.isEmpty())
        return passphraseMissing(false);
    Result<Opened> opened = openSealed(*content, passphrase, path_, known);
    const std::scoped_lock lock(mutex_);
    if (!opened) {
        // Asked for again; but not one that was set while this was trying.
        if (opened.error().kind == ErrorKind::Auth && passphrase_ == passphrase)
            passphrase_ = {};
        return fail(opened.error());
    }
    // With the same passphrase another project's passwords would be set on this one's cluster.
    if (!opened->owner.isEmpty() && opened->owner != projectId)
        return fail(ErrorKind::Io,
                    SecretsText::tr("The secrets in %1 belong to another project (ID %2 instead of %3).")
                        .arg(path_, opened->owner, projectId),
                    SecretsText::tr("Restore this project's secrets file, from a backup if necessary. If the project "
                                    "ID was changed manually, change it back."));
    key_ = std::move(opened->key);
    keyPassphrase_ = passphrase;
    return secretsFromJson(opened->content.reveal(), path_);
}

Result<> SealedSecretStore::store(const QString &projectId, const Secrets &secrets)
{
    std::optional<SealKey> key;
    Secret passphrase;
    {
        const std::scoped_lock lock(mutex_);
        key = key_;
        passphrase = passphrase_;
    }
    if (!key) {
        const bool isNew = !QFileInfo::exists(path_);
        if (!isNew || passphrase.isEmpty())
            return passphraseMissing(isNew);
        Result<SealKey> made = SealKey::make(passphrase, cost_);
        if (!made)
            return fail(made.error());
        key = std::move(*made);
    }
    const Result<QByteArray> sealed = seal(Secret(toJson(secrets)), *key, projectId);
    if (!sealed)
        return fail(sealed.error());
    const QFileInfo target(path_);
    if (!target.dir().exists() && QDir().mkpath(target.path()))
        QFile::setPermissions(target.path(), QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    if (const Result<> written = writePrivateFile(path_, *sealed); !written)
        return fail(written.error());
    const std::scoped_lock lock(mutex_);
    if (!key_)
        keyPassphrase_ = passphrase;
    key_ = std::move(key);
    return {};
}

StoreNeed SealedSecretStore::needs() const
{
    const std::scoped_lock lock(mutex_);
    if (key_ || !passphrase_.isEmpty())
        return StoreNeed::Nothing;
    return QFileInfo::exists(path_) ? StoreNeed::Passphrase : StoreNeed::NewPassphrase;
}

void SealedSecretStore::setPassphrase(const Secret &passphrase)
{
    const std::scoped_lock lock(mutex_);
    passphrase_ = passphrase;
}

} // namespace howdah
