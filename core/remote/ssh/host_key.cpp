#include "core/remote/ssh/host_key.h"

#include "core/base/unfinished_line.h"
#include "core/remote/remote_text.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

#include <algorithm>

namespace howdah::ssh {

namespace {

struct OfferedKey {
    QString type;
    QString fingerprint;
    QByteArray text; ///< as it stands in a file of known hosts
};

Result<OfferedKey> offeredKey(const Session &session)
{
    ssh_key key = nullptr;
    unsigned char *bytes = nullptr;
    std::size_t size = 0;
    const bool got = ssh_get_server_publickey(session.raw(), &key) == SSH_OK;
    const KeyHandle keyHandle(key);
    if (!got || ssh_get_publickey_hash(key, SSH_PUBLICKEY_HASH_SHA256, &bytes, &size) != SSH_OK)
        return fail(ErrorKind::KeyChanged,
                    RemoteText::tr("%1 did not present a host key.").arg(session.endpoint().text()));
    const HashHandle hash(bytes);
    const TextHandle fingerprint(ssh_get_fingerprint_hash(SSH_PUBLICKEY_HASH_SHA256, hash.get(), size));
    char *exported = nullptr;
    ssh_pki_export_pubkey_base64(key, &exported);
    const TextHandle text(exported);
    return OfferedKey{QString::fromUtf8(ssh_key_type_to_char(ssh_key_type(key))), QString::fromUtf8(fingerprint.get()),
                      QByteArray(text.get())};
}

std::mutex &questionLockOf(HostKeyLocks &locks, const Endpoint &endpoint)
{
    const std::lock_guard lock(locks.mutex);
    return locks.questions[endpoint.knownName()];
}

// libssh's own writer appends to a last line that lacks its newline, and so spoils two keys.
Result<> remember(const Session &session, const QString &path, HostKeyLocks &locks)
{
    const std::lock_guard lock(locks.mutex);
    char *line = nullptr;
    const bool exported = ssh_session_export_known_hosts_entry(session.raw(), &line) == SSH_OK;
    const TextHandle text(line);
    QDir().mkpath(QFileInfo(path).path());
    QFile file(path);
    const bool isNew = !file.exists();
    if (!exported || !file.open(QIODevice::ReadWrite | QIODevice::Append)) {
        return fail(ErrorKind::Io,
                    RemoteText::tr("Could not write the host key of %1 to %2: %3.")
                        .arg(session.endpoint().name, path, file.errorString()),
                    RemoteText::tr("Make the file writable for your account."));
    }
    if (isNew)
        file.setPermissions(QFile::ReadOwner | QFile::WriteOwner);
    QByteArray entry = QByteArray(text.get()).trimmed() + '\n';
    if (endsWithinLine(path))
        entry.prepend('\n');
    if (file.write(entry) != entry.size() || !file.flush())
        return fail(ErrorKind::Io, RemoteText::tr("Could not write the host key of %1 to %2: %3.")
                                       .arg(session.endpoint().name, path, file.errorString()));
    return {};
}

tl::unexpected<Error> changed(const Session &session, const OfferedKey &key, const QString &file)
{
    return fail(ErrorKind::KeyChanged,
                RemoteText::tr("The host key of %1 does not match the one in %2. The host now presents %3 %4.")
                    .arg(session.endpoint().addressText(), file, key.type, key.fingerprint),
                RemoteText::tr("Either the host was reinstalled, or this is a man-in-the-middle attack. On the host's "
                               "console, run `ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub`. Only if it prints the "
                               "new fingerprint, remove the old key: `ssh-keygen -f %1 -R '%2'`.")
                    .arg(file, session.endpoint().knownName()));
}

} // namespace

Result<> checkHostKey(const Session &session, const HostConfig &config, InteractionHandler &interaction,
                      HostKeyLocks &locks, const std::stop_token &stop)
{
    const Result<OfferedKey> key = offeredKey(session);
    if (!key)
        return fail(key.error());
    const QString file = config.knownHostsFiles.value(0);
    if (std::ranges::any_of(config.revokedKeys, [&](const QByteArray &line) { return line.endsWith(' ' + key->text); }))
        return fail(ErrorKind::KeyChanged,
                    RemoteText::tr("%1 presented a host key that is marked as revoked: %2 %3.")
                        .arg(session.endpoint().addressText(), key->type, key->fingerprint),
                    RemoteText::tr("The key may be compromised. Generate new host keys (remove the old ones, then "
                                   "run `ssh-keygen -A`), or find out why the key was revoked."));
    // If libssh has read "StrictHostKeyChecking no" itself, it calls every key known, also a changed one.
    const bool acceptsNew = config.acceptsNewKeys || ssh_session_is_known_server(session.raw()) == SSH_KNOWN_HOSTS_OK;
    const int strict = 1;
    ssh_options_set(session.raw(), SSH_OPTIONS_STRICTHOSTKEYCHECK, &strict);
    ssh_known_hosts_e known = ssh_session_is_known_server(session.raw());
    if (known == SSH_KNOWN_HOSTS_UNKNOWN || known == SSH_KNOWN_HOSTS_NOT_FOUND) {
        const std::lock_guard lock(questionLockOf(locks, session.endpoint()));
        // Another session may have been given the answer meanwhile.
        known = ssh_session_is_known_server(session.raw());
        if (known == SSH_KNOWN_HOSTS_UNKNOWN || known == SSH_KNOWN_HOSTS_NOT_FOUND) {
            const Endpoint &endpoint = session.endpoint();
            if (acceptsNew && !config.isListed) {
                (void)remember(session, file, locks); // ssh also continues if the file is not writable
                return {};
            }
            if (interaction.acceptHostKey({endpoint.name, endpoint.knownName(), key->type, key->fingerprint}, stop))
                return remember(session, file, locks);
            if (stop.stop_requested())
                return stopped(endpoint);
            return fail(
                ErrorKind::HostKey,
                RemoteText::tr("The host key of %1 is unknown and was not accepted: %2 %3.")
                    .arg(endpoint.addressText(), key->type, key->fingerprint),
                RemoteText::tr(
                    "Compare the fingerprint with the output of `ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub` on "
                    "the host's console. Then accept the key, or add it to %1 with ssh-keyscan.")
                    .arg(file));
        }
    }
    switch (known) {
    case SSH_KNOWN_HOSTS_OK: return {};
    case SSH_KNOWN_HOSTS_CHANGED:
    case SSH_KNOWN_HOSTS_OTHER: return changed(session, *key, file);
    default:
        return fail(ErrorKind::KeyChanged,
                    RemoteText::tr("Could not verify the host key of %1 against %2.")
                        .arg(session.endpoint().addressText(), file),
                    RemoteText::tr("Check that your account can read the file."), session.lastError());
    }
}

} // namespace howdah::ssh
