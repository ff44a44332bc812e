#pragma once

#include "core/base/result.h"
#include "core/base/secret.h"

#include <QByteArray>
#include <QDateTime>
#include <QSet>
#include <QStringList>

namespace howdah {

/// A certificate with the key that it belongs to, both as PEM text. The certificate is no secret.
struct Identity {
    QByteArray certificate;
    Secret key;
};

enum class CertificateUse {
    Member,      ///< a server that is also a client, as the members of a cluster are for each other
    Server,      ///< never accepted from a client
    PoolerClient ///< accepted from a client by PostgreSQL and pgBackRest, but not by etcd
};

struct CertificateWish {
    QString commonName;
    QStringList names; ///< host names and IP addresses that it is good for
    QDateTime from;
    int days = 0;
    CertificateUse use = CertificateUse::Member;
};

/// What can be read in a certificate; of a file with several, in the first one.
struct CertificateInfo {
    QString commonName;
    QStringList names; ///< as in CertificateWish, sorted; addresses as parseIpAddress() and toString() have them
    QDateTime from;    ///< UTC
    QDateTime until;   ///< UTC
    bool isAuthority = false;
    QString serial{}; ///< hexadecimal
    QString keyId{};  ///< a digest of the public key
};

/// An authority that vouches for itself, for the key that is given, else with a new one (ECDSA P-256).
[[nodiscard]] Result<Identity> makeAuthority(const CertificateWish &wish, const Secret &key = {});

/// With `key`, for that key: whoever reads
/// certificate and key one after the other finds them together while the certificate is replaced. Else with a new one.
/// Errors: Usage when `authority` is none, or its key is another's or has a passphrase, or when who trusts the certificates in its file would
/// not trust the new one.
[[nodiscard]] Result<Identity> issueCertificate(const Identity &authority, const CertificateWish &wish,
                                                const Secret &key = {});

/// Error: Parse.
[[nodiscard]] Result<CertificateInfo> readCertificate(const QByteArray &pem);
/// The same in a file's content, whatever that is.
[[nodiscard]] Result<CertificateInfo> readCertificate(const Secret &content);

/// Did the first certificate of `authority` sign it?
[[nodiscard]] bool isIssuedBy(const QByteArray &certificate, const QByteArray &authority);
/// Did any certificate of `authorities` sign it?
[[nodiscard]] bool isIssuedByAny(const QByteArray &certificate, const QByteArray &authorities);
/// Each certificate of a file with several, as a text of its own.
[[nodiscard]] QList<QByteArray> certificatesIn(const QByteArray &pem);

/// A list of what `authority` vouches for no longer, as PEM text: what `list` has ("" = nothing yet) and these certificates.
[[nodiscard]] Result<QByteArray> revoke(const Identity &authority, const QByteArray &list,
                                        const QList<QByteArray> &certificates, const QDateTime &now);
/// The same for certificates of which only CertificateInfo::serial is known.
[[nodiscard]] Result<QByteArray> revokeSerials(const Identity &authority, const QByteArray &list,
                                               const QStringList &serials, const QDateTime &now);

// These functions read a list as PEM text or as DER bytes.

/// Compares only serial numbers, as etcd does: after a CA rotation, the list also has certificates of the previous CA.
[[nodiscard]] bool isRevoked(const QByteArray &certificate, const QByteArray &list);
[[nodiscard]] QSet<QByteArray> revokedSerials(const QByteArray &list);
/// Did any certificate of `authorities` sign it?
[[nodiscard]] bool isListSignedBy(const QByteArray &list, const QByteArray &authorities);
/// The list as DER, which every etcd reads; empty if it is not valid.
[[nodiscard]] QByteArray bytesOfList(const QByteArray &list);
/// The list as PEM, as the secrets store it; empty if it is not valid.
[[nodiscard]] QByteArray pemOfList(const QByteArray &list);

[[nodiscard]] bool belongTogether(const Identity &identity);

} // namespace howdah
