#include "core/secrets/file_secret_store.h"

#include "core/base/whole_file.h"
#include "core/secrets/private_file.h"
#include "core/secrets/secrets_json.h"
#include "core/secrets/secrets_text.h"

#include <QFile>
#include <QFileInfo>
#include <QProcess>
#include <QTemporaryFile>

namespace howdah {

namespace {

constexpr QFile::Permissions others =
    QFile::ReadGroup | QFile::WriteGroup | QFile::ExeGroup | QFile::ReadOther | QFile::WriteOther | QFile::ExeOther;

/// As on a Windows drive in WSL, or on FAT.
std::optional<Error> ignoredPermissions(const QString &path)
{
    const QFileInfo named(path);
    QTemporaryFile probe((named.isSymLink() ? named.symLinkTarget() : named.absoluteFilePath())
                         + QStringLiteral(".XXXXXX"));
    if (!probe.open() || (QFileInfo(probe.fileName()).permissions() & others) == 0)
        return std::nullopt;
    return Error{ErrorKind::Io,
                 SecretsText::tr(
                     "The secrets file %1 is on a filesystem without Unix permissions, so other users could read it.")
                     .arg(path),
                 SecretsText::tr("Keep the file in your Linux home directory, with mode 0600."),
                 {}};
}

/// An editor's or a shell's last line break belongs to no password, and a break within one ends the line of some service's file.
Result<Secrets> withoutLineBreaks(Secrets secrets, const QString &path)
{
    for (auto it = secrets.begin(); it != secrets.end(); ++it) {
        // Keys and certificates have lines, and superseded values are written to no host.
        if (it.key().startsWith(QLatin1String("tls/")) || it.key().startsWith(QLatin1String("superseded/"))
            || it.key().endsWith(QLatin1String("/sftp-key")) || it.key().endsWith(u"/host-identity")
            || (it.key().startsWith(u"peer/") && (it.key().endsWith(u"/ca") || it.key().endsWith(u"/company-roots"))))
            continue;
        QByteArray value = it.value().reveal();
        while (value.endsWith('\n') || value.endsWith('\r'))
            value.chop(1);
        if (value.contains('\n') || value.contains('\r'))
            return fail(ErrorKind::Parse,
                        SecretsText::tr("%1: secret \"%2\" contains a line break.").arg(path, it.key()),
                        SecretsText::tr("Write the secret on one line."));
        if (value != it.value().reveal())
            it.value() = Secret(value);
    }
    return secrets;
}

} // namespace

std::optional<Error> exposureToGit(const QString &path)
{
    const QFileInfo named(path);
    const QFileInfo file(named.isSymLink() ? named.symLinkTarget() : named.absoluteFilePath());
    QProcess git;
    git.setWorkingDirectory(file.absolutePath());
    // It exits with 0 for an ignored file, and with 128 outside a work tree. A repository's fsmonitor would be a command.
    git.start(QStringLiteral("git"), {"-c", "core.fsmonitor=", "check-ignore", "-q", "--", "./" + file.fileName()});
    if (!git.waitForFinished(10000) || git.exitStatus() != QProcess::NormalExit || git.exitCode() != 1)
        return std::nullopt;
    return Error{
        ErrorKind::Usage,
        SecretsText::tr("The secrets file %1 is not encrypted, and git would add it to the repository.").arg(path),
        SecretsText::tr("Use a file outside the repository, or list %1 in .gitignore.").arg(file.fileName()),
        {}};
}

Result<Secrets> FileSecretStore::load(const QString &)
{
    QFile file(path_);
    if (!file.exists())
        return Secrets{};
    if (!file.open(QIODevice::ReadOnly))
        return fail(ErrorKind::Io,
                    SecretsText::tr("Could not read the secrets file %1: %2.").arg(path_, file.errorString()));
    if ((file.permissions() & others) != 0) {
        if (const std::optional<Error> error = ignoredPermissions(path_))
            return fail(*error);
        return fail(
            ErrorKind::Io,
            SecretsText::tr("The secrets file %1 was not used because other users on this computer can access it.")
                .arg(path_),
            SecretsText::tr("Run `chmod 600 %1`, and change the secrets if anyone else may have read them.")
                .arg(path_));
    }
    const Result<QByteArray> content = readWholeFile(file);
    if (!content)
        return fail(content.error());
    Result<Secrets> secrets = secretsFromJson(*content, path_);
    return secrets ? withoutLineBreaks(std::move(*secrets), path_) : secrets;
}

Result<> FileSecretStore::store(const QString &, const Secrets &secrets)
{
    if (const std::optional<Error> error = ignoredPermissions(path_))
        return fail(*error);
    // A file that already has a cluster's passwords stays writable, or they could not be rotated.
    if (!load({}).value_or(Secrets()).contains(QStringLiteral("postgres/superuser"))) {
        if (const std::optional<Error> error = exposureToGit(path_))
            return fail(*error);
    }
    return writePrivateFile(path_, toJson(secrets));
}

} // namespace howdah
