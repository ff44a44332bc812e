#pragma once

#include "core/kit/kit.h"
#include "core/secrets/sealed_box.h"

namespace howdah {

inline constexpr int kitPassphraseLength = 12; ///< the minimum, in characters

/// "FOLDER/prod-2026-05-01.howdah-kit", with the time as well if that exists.
[[nodiscard]] QString suggestedKitPath(const QString &folder, const QString &cluster);

/// Refuses a kit that could not read the backups, and a path that exists. saveKit() checks this too; call it before asking for a passphrase.
[[nodiscard]] Result<> checkBeforeSaving(const Kit &kit, const QString &path);

/// Encrypts the kit into a new file with mode 0600. The file gets its name only after it has been read back and decrypted.
[[nodiscard]] Result<> saveKit(const Kit &kit, const QString &path, const Secret &passphrase, SealCost cost = {});

/// The encrypted content. Errors: Io, and Parse for a file of another kind.
[[nodiscard]] Result<QByteArray> readKitFile(const QString &path);
/// Errors: Auth for a wrong passphrase; Io or Parse for a damaged kit, or one of a newer format.
[[nodiscard]] Result<Kit> decryptKit(const QByteArray &file, const Secret &passphrase, const QString &where);

/// The only line of a file, or of standard input for "-".
[[nodiscard]] Result<Secret> readPassphraseFile(const QString &path);

/// Error: Usage if anything has that path, even a broken link.
[[nodiscard]] Result<> requireUnusedPath(const QString &path);

} // namespace howdah
