#pragma once

#include "core/base/result.h"
#include "core/project/project.h"
#include "core/secrets/secret_store.h"
#include "core/tls/certificate.h"

#include <QDateTime>

namespace howdah {

/// A certificate of a host is good for five years, and made anew in the last half year of them: whoever deploys once in that time
/// never sees one end.
inline constexpr int certificateDays = 5 * 365;
inline constexpr int authorityDays = 20 * 365;
inline constexpr int renewalDays = 180;

/// What the certificate of a host is good for: its own names and addresses; of a member or pooler also the load balancers', through which clients
/// come to it, and the project's further names. Sorted, each once.
[[nodiscard]] QStringList certificateNames(const Project &project, const Host &host);

/// Who has a key in a project with TLS: each host that runs PostgreSQL or etcd, by its name, and each pooler, as "pooler@HOST".
[[nodiscard]] QStringList certificateHolders(const Project &project);
[[nodiscard]] QString poolerHolder(const QString &host);
/// The server of a backup host. Its certificate is never accepted from a client.
[[nodiscard]] QString backupHolder(const QString &host);
[[nodiscard]] QString hostOfHolder(const QString &holder);

/// The holder whose key this one uses, according to the secrets or to its installed certificate. A pooler of an earlier release uses its
/// host's key until completeCertificates() has the CA key to issue its own.
[[nodiscard]] QString keyOwner(const Secrets &secrets, const QString &holder);
[[nodiscard]] QString keyOwner(const QByteArray &certificate, const QString &holder);

/// A pooler has two certificates for its key: one as a server, then one as a client.
[[nodiscard]] Identity identityOf(const Secrets &secrets, const QString &holder);

/// Puts into the secrets what the project's TLS needs and they lack: the CA, of each host that has a use for it a certificate with its key
/// (project/tls_names.h), and the list of those that are revoked. A certificate that is near its end, of another CA or for other names is made
/// anew for the same key. The hosts of `anew` get another key, too, and what they had is revoked. The CA is never changed.
/// True when something was made. The DBA's own CA is read from its files.
/// Errors: Io (those files), Usage (they are no CA; the CA's key is needed and not there).
[[nodiscard]] Result<bool> completeCertificates(const Project &project, Secrets &secrets, const QDateTime &now,
                                                const QStringList &anew = {});

/// Adds these serial numbers to the list in the secrets, and gives a new key to each holder whose certificate is among them. Changes nothing
/// without the CA's key.
[[nodiscard]] Result<> revokeCertificates(const Project &project, Secrets &secrets, const QStringList &serials,
                                          const QDateTime &now);

/// What the next deployment of a change of the CA brings. Each has to be on every host before the next begins: nobody is to meet a certificate
/// that he does not trust yet.
enum class AuthorityChange {
    Announced, ///< hosts trust a new CA, too; clients have to be given it now
    Changed,   ///< all certificates are the new CA's
    Ended      ///< nobody trusts the old one any more
};

/// Takes the secrets one step further; the key of the old CA is not needed. If the key of the new CA is lost before it has signed all
/// certificates, the rotation starts again. In step 1, the new CA already replaces certificates that are no longer valid.
/// Without `hostsAreCurrent`, the step that the hosts may have missed is repeated instead.
/// Error: Usage (the DBA's own CA is changed in its file; there is no CA).
[[nodiscard]] Result<AuthorityChange> changeAuthority(const Project &project, Secrets &secrets, const QDateTime &now,
                                                      bool hostsAreCurrent = true);

/// Replaces the CA and all certificates at once. Only for hosts that have no certificates yet.
[[nodiscard]] Result<> replaceAuthority(const Project &project, Secrets &secrets, const QDateTime &now);

/// True if the secrets have the cluster's CA, but not its key.
[[nodiscard]] bool lacksAuthorityKey(const Project &project, const Secrets &secrets);
/// True between steps 1 and 3 of a rotation.
[[nodiscard]] bool isRotatingAuthority(const Project &project, const Secrets &secrets);
/// True for the CA file between steps 2 and 3 of a rotation.
[[nodiscard]] bool trustsPreviousAuthority(const Project &project, const QByteArray &authorities);
/// True if step 1 of a rotation has replaced the host's certificate.
[[nodiscard]] bool hasCertificateOfNextAuthority(const Secrets &secrets, const QString &host);

/// What secretsForClone() returns. For a backup host, that includes a new certificate, which it admits for a week and etcd never does.
[[nodiscard]] Result<Secrets> secretsToClone(const Project &source, int repository, Secrets secrets,
                                             const QDateTime &now);

} // namespace howdah
