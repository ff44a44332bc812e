#pragma once

#include "core/tls/certificate.h"

namespace howdah {

// Certificates that another CA issues.

/// RSA, because the templates of many company CAs accept nothing else.
[[nodiscard]] Result<Secret> makeRequestKey();
/// PEM, for a TLS server with these host names and IP addresses.
[[nodiscard]] Result<QByteArray> makeSigningRequest(const Secret &key, const QStringList &names);

/// Each certificate of a PEM, DER or PKCS #7 file, as PEM.
[[nodiscard]] QList<QByteArray> certificatesInAnyForm(const QByteArray &file);

/// The chain from a server's certificate to a self-signed root, taken from `issuers` and verified as a client would. The error is OpenSSL's reason.
[[nodiscard]] Result<QList<QByteArray>> verifiedChain(const QByteArray &certificate, const QList<QByteArray> &issuers,
                                                      const QDateTime &now);
/// Whether a subject alternative name matches the host name or IP address.
[[nodiscard]] bool coversName(const QByteArray &certificate, const QString &name);

} // namespace howdah
