#pragma once

#include <QFile>

#include <libssh/libssh.h>

#include <memory>

namespace howdah::ssh {

struct HandleDeleter {
    void operator()(ssh_session session) const { ssh_free(session); }
    void operator()(ssh_key key) const { ssh_key_free(key); }
    void operator()(ssh_event event) const { ssh_event_free(event); }
    void operator()(char *text) const { ssh_string_free_char(text); }
    void operator()(unsigned char *hash) const { ssh_clean_pubkey_hash(&hash); }
};

using SessionHandle = std::unique_ptr<ssh_session_struct, HandleDeleter>;
using KeyHandle = std::unique_ptr<ssh_key_struct, HandleDeleter>;
using EventHandle = std::unique_ptr<ssh_event_struct, HandleDeleter>;
using TextHandle = std::unique_ptr<char, HandleDeleter>;
using HashHandle = std::unique_ptr<unsigned char, HandleDeleter>;

struct KeyFile {
    QString path;
    KeyHandle key;         ///< null if the file is locked, missing or unreadable
    bool isLocked = false; ///< its passphrase is needed
};

[[nodiscard]] inline KeyFile readKeyFile(const QString &path)
{
    // libssh calls this exactly when a key is encrypted.
    const auto noteLocked = [](const char *, char *, size_t, int, int, void *locked) {
        *static_cast<bool *>(locked) = true;
        return -1;
    };
    ssh_key key = nullptr;
    bool isLocked = false;
    ssh_pki_import_privkey_file(QFile::encodeName(path).constData(), nullptr, noteLocked, &isLocked, &key);
    return {path, KeyHandle(key), isLocked};
}

} // namespace howdah::ssh
