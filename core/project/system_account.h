#pragma once

#include <QCryptographicHash>
#include <QString>

namespace howdah {

/// The name, shortened to what useradd accepts.
[[nodiscard]] inline QString systemAccount(const QString &name)
{
    constexpr qsizetype longest = 32;
    const QByteArray digest = QCryptographicHash::hash(name.toUtf8(), QCryptographicHash::Sha256).toHex().left(8);
    return name.size() <= longest ? name : name.left(longest - digest.size()) + QString::fromLatin1(digest);
}

} // namespace howdah
