#include "core/kit/kit_file.h"

#include "core/base/whole_file.h"
#include "core/kit/kit_text.h"
#include "core/project/repositories.h"

#include <QFile>
#include <QFileInfo>
#include <QTemporaryFile>

#include <cstdio>
#include <unistd.h>

namespace howdah {

namespace {

/// Followed by the project ID. It keeps a kit and an encrypted secret store from being opened as each other.
constexpr auto kitOwnerPrefix = "recovery-kit/";

tl::unexpected<Error> notAKit(const QString &path)
{
    return fail(ErrorKind::Parse, KitText::tr("%1 is not a recovery kit, or it is damaged").arg(path),
                KitText::tr("use another copy of the kit; nothing was changed"));
}

Result<> verifyKitFile(const Kit &kit, const QString &written, const Secret &passphrase, const QString &path)
{
    const Result<QByteArray> file = readKitFile(written);
    const Result<Kit> opened = file ? decryptKit(*file, passphrase, path) : Result<Kit>(fail(file.error()));
    if (opened && formatKit(*opened) == formatKit(kit) && opened->secrets == kit.secrets)
        return {};
    return fail(ErrorKind::Io, KitText::tr("the recovery kit %1 could not be verified, and was not saved").arg(path),
                KitText::tr("check the project for problems, or choose another location"),
                opened ? QString() : opened.error().what);
}

} // namespace

Result<> requireUnusedPath(const QString &path)
{
    const QFileInfo file(path);
    if (!file.exists() && !file.isSymLink())
        return {};
    return fail(ErrorKind::Usage, KitText::tr("%1 already exists and will not be overwritten").arg(path),
                KitText::tr("choose another name, or move the existing file"));
}

QString suggestedKitPath(const QString &folder, const QString &cluster)
{
    const auto path = [&](const char *format) {
        return QStringLiteral("%1/%2-%3.howdah-kit")
            .arg(folder, cluster, QDateTime::currentDateTime().toString(QLatin1String(format)));
    };
    return path(requireUnusedPath(path("yyyy-MM-dd")) ? "yyyy-MM-dd" : "yyyy-MM-dd-HHmmss");
}

Result<> checkBeforeSaving(const Kit &kit, const QString &path)
{
    QStringList missing;
    for (const Repository &repository : repositoriesOf(kit.project)) {
        for (const RequiredSecret &required : repositorySecrets(repository, true)) {
            if (kit.secrets.value(required.name).isEmpty())
                missing << required.name;
        }
    }
    const QString hint =
        KitText::tr("use the secret store that deployed the cluster, or pull the secrets from its hosts");
    if (!missing.isEmpty())
        return fail(refusal("secret-missing",
                            KitText::tr("a recovery kit could not read the backups of %1: the secret store lacks %2")
                                .arg(kit.project.cluster, missing.join(QLatin1String(", "))),
                            hint));
    if (kit.secrets.isEmpty())
        return fail(refusal("secret-missing",
                            KitText::tr("the secret store has no secrets of cluster %1").arg(kit.project.cluster),
                            hint));
    return requireUnusedPath(path);
}

Result<> saveKit(const Kit &kit, const QString &path, const Secret &passphrase, SealCost cost)
{
    if (Result<> allowed = checkBeforeSaving(kit, path); !allowed)
        return allowed;
    if (QString::fromUtf8(passphrase.reveal()).size() < kitPassphraseLength)
        return fail(ErrorKind::Usage, KitText::tr("the passphrase of the recovery kit is too short"),
                    KitText::tr("use at least %1 characters").arg(kitPassphraseLength));
    const Result<SealKey> key = SealKey::make(passphrase, cost);
    if (!key)
        return fail(key.error());
    const Result<QByteArray> text = seal(formatKit(kit), *key, QLatin1String(kitOwnerPrefix) + kit.project.id);
    if (!text)
        return fail(text.error());

    QTemporaryFile file(QFileInfo(path).absoluteFilePath() + QStringLiteral(".XXXXXX"));
    const auto failed = [&] {
        return fail(ErrorKind::Io, KitText::tr("could not write %1: %2").arg(path, file.errorString()),
                    KitText::tr("check that the directory exists and is writable"));
    };
    if (!file.open() || file.write(*text) != text->size() || !file.flush() || fsync(file.handle()) != 0)
        return failed();
    if (Result<> verified = verifyKitFile(kit, file.fileName(), passphrase, path); !verified)
        return verified;
    if (!file.rename(path)) // never replaces a file
        return failed();
    file.setAutoRemove(false);
    return {};
}

Result<QByteArray> readKitFile(const QString &path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return fail(ErrorKind::Io, KitText::tr("could not read %1: %2").arg(path, file.errorString()),
                    KitText::tr("check the path and the permissions of the file"));
    Result<QByteArray> text = readWholeFile(file);
    if (text && !isSealed(*text))
        return notAKit(path);
    return text;
}

Result<Kit> decryptKit(const QByteArray &file, const Secret &passphrase, const QString &where)
{
    const Result<Opened> opened = openSealed(file, passphrase, where);
    if (!opened && opened.error().kind == ErrorKind::Auth)
        return fail(ErrorKind::Auth, KitText::tr("incorrect passphrase for the recovery kit %1").arg(where),
                    KitText::tr("use the passphrase that was chosen when the kit was saved; nothing was changed"));
    if (!opened)
        return fail(ErrorKind::Io, KitText::tr("could not open the recovery kit. %1").arg(opened.error().what),
                    opened.error().hint);
    if (!opened->owner.startsWith(QLatin1String(kitOwnerPrefix)))
        return notAKit(where);
    return parseKit(opened->content, where);
}

Result<Secret> readPassphraseFile(const QString &path)
{
    QFile file(path);
    if (!(path == QLatin1String("-") ? file.open(stdin, QIODevice::ReadOnly) : file.open(QIODevice::ReadOnly)))
        return fail(ErrorKind::Io, KitText::tr("could not read %1: %2").arg(path, file.errorString()),
                    KitText::tr("check the path and the permissions of the file"));
    const Result<QByteArray> text = readWholeFile(file, 4096);
    if (!text)
        return fail(text.error());
    // What an editor adds could not be typed at the prompt later.
    QByteArrayList lines = text->mid(text->startsWith("\xEF\xBB\xBF") ? 3 : 0).replace('\r', '\n').split('\n');
    lines.removeIf([](const QByteArray &each) { return each.trimmed().isEmpty(); });
    const QByteArray line = lines.value(0);
    if (lines.size() != 1 || line.contains('\0') || QString::fromUtf8(line).toUtf8() != line)
        return fail(ErrorKind::Usage, KitText::tr("%1 does not contain a passphrase").arg(path),
                    KitText::tr("write the passphrase as a single line of UTF-8 text"));
    return Secret(line);
}

} // namespace howdah
