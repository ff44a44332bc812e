#include "core/tls/cluster_certificates.h"

#include "core/base/task_table.h"
#include "core/project/availability/pooler.h"
#include "core/project/availability/virtual_ip.h"
#include "core/project/backup_host.h"
#include "core/project/clone/clone_source.h"
#include "core/project/local_files.h"
#include "core/project/network_address.h"
#include "core/project/tls_names.h"
#include "core/secrets/unknown_secrets.h"
#include "core/tls/certificate.h"
#include "core/tls/tls_text.h"

#include <QDir>
#include <QUuid>
#include <algorithm>

namespace howdah {

namespace {

Identity kept(const Secrets &secrets, const QString &certificate, const QString &key)
{
    return {secrets.value(certificate).reveal(), secrets.value(key)};
}

Result<Identity> ownAuthority(const SecuritySettings &security)
{
    Result<QByteArray> certificate = readLocalFile(security.caFile, QStringLiteral("security.ca_file"));
    if (!certificate)
        return fail(certificate.error());
    Result<QByteArray> key = readLocalFile(security.caKeyFile, QStringLiteral("security.ca_key_file"));
    if (!key)
        return fail(key.error());
    return Identity{*certificate, Secret(*key)};
}

/// In one form, as a certificate has it.
QString normal(const QString &name)
{
    const std::optional<QHostAddress> address = parseIpAddress(name);
    return address ? address->toString() : name;
}

QString ownName(const Project &project)
{
    return QStringLiteral("CA of cluster %1, made by Howdah").arg(project.cluster).left(64);
}

bool isOwnAuthority(const Project &project, const QByteArray &certificate)
{
    const Result<CertificateInfo> info = readCertificate(certificate);
    return info && info->commonName == ownName(project);
}

QDateTime validFrom(const QByteArray &certificate)
{
    return readCertificate(certificate).value_or(CertificateInfo()).from;
}

/// The CA that signs; its key is empty if the secrets lack it. Certificates that were read from the hosts can be ahead of the stored keys.
Identity signingAuthority(const Secrets &secrets)
{
    for (const char *key : {secret_name::authorityKey, secret_name::nextAuthorityKey}) {
        Identity authority = kept(secrets, QLatin1String(secret_name::authority), QLatin1String(key));
        if (belongTogether(authority))
            return authority;
    }
    return {secrets.value(QLatin1String(secret_name::authority)).reveal(), {}};
}

/// The CA that step 1 of a rotation has added, if the secrets have its key.
std::optional<Identity> nextAuthority(const Secrets &secrets)
{
    const Secret key = secrets.value(QLatin1String(secret_name::nextAuthorityKey));
    if (key.isEmpty())
        return std::nullopt;
    const QList<QByteArray> known = certificatesIn(secrets.value(QLatin1String(secret_name::authority)).reveal());
    if (known.size() < 2 || validFrom(known.last()) < validFrom(known.first()) || !belongTogether({known.last(), key}))
        return std::nullopt;
    return Identity{known.last(), key};
}

/// Clocks differ: what is made this minute is good on a host whose clock is a day behind.
QDateTime beginning(const QDateTime &now)
{
    return now.addDays(-1);
}

tl::unexpected<Error> withoutAuthorityKey(const QString &what)
{
    return fail(
        Error{ErrorKind::Usage,
              TlsText::tr("%1: the CA key of the cluster is not in the secret store").arg(what),
              advise(TlsText::tr("if a colleague has deployed this change, get the certificates with %2. Otherwise add "
                                 "the CA key as secret \"%1\". If the key is lost, replace the CA with %3"),
                     {QLatin1String(secret_name::authorityKey), taskCommand(TaskId::Pull, "PROJECT --with-secrets"),
                      taskCommand(TaskId::RotateAuthority)}),
              {},
              ErrorCode::outdatedSecrets});
}

/// The CA that signs; made where there is none yet.
Result<Identity> authorityOf(const Project &project, Secrets &secrets, const QDateTime &now)
{
    const QString authorityName = QLatin1String(secret_name::authority);
    const QString authorityKey = QLatin1String(secret_name::authorityKey);
    Identity authority = signingAuthority(secrets);
    if (!project.security.caFile.isEmpty()) {
        Result<Identity> own = ownAuthority(project.security);
        if (!own)
            return fail(own.error());
        authority = *own;
    } else if (authority.key.isEmpty() && !lacksAuthorityKey(project, secrets)) {
        // For the key that is there: it is the cluster's, whose own CA was tried out and taken back.
        Result<Identity> made =
            makeAuthority({ownName(project), {}, beginning(now), authorityDays}, secrets.value(authorityKey));
        if (!made)
            return fail(made.error());
        authority = *made;
        secrets.insert(authorityKey, authority.key);
    }
    if (secrets.value(authorityName).reveal() != authority.certificate)
        secrets.insert(authorityName, Secret(authority.certificate));
    return authority;
}

bool isGood(const Identity &identity, const Identity &authority, const QStringList &names, const QDateTime &now)
{
    const Result<CertificateInfo> info = readCertificate(identity.certificate);
    return info && info->names == names && info->until > now.addDays(renewalDays) && belongTogether(identity)
           && isIssuedBy(identity.certificate, authority.certificate);
}

bool isRevokedIn(const Secrets &secrets, const Identity &identity)
{
    return isRevoked(identity.certificate, secrets.value(QLatin1String(secret_name::revoked)).reveal());
}

/// The backup server admits members by name, and reads no revocation list. So no two of their certificates have the same name.
bool needsUniqueName(const Project &project, const QString &holder)
{
    return (project.backup.fromReplica || hasBackupHost(project)) && holder == hostOfHolder(holder)
           && project.findHost(holder)->has(Role::Postgres);
}

/// An empty `key` generates a new one.
Result<> issueForHost(const Project &project, const QString &host, const Identity &authority, const Secret &key,
                      Secrets &secrets, const QDateTime &now)
{
    const bool isPooler = host == poolerHolder(hostOfHolder(host));
    const QString name = needsUniqueName(project, host)
                             ? host.left(55) + u'@' + QUuid::createUuid().toString(QUuid::Id128).left(8)
                             : host.left(64);
    CertificateWish wish{name, certificateNames(project, *project.findHost(hostOfHolder(host))), beginning(now),
                         certificateDays, host == hostOfHolder(host) ? CertificateUse::Member : CertificateUse::Server};
    const Result<Identity> made = issueCertificate(authority, wish, key);
    if (!made)
        return fail(made.error());
    wish.use = CertificateUse::PoolerClient;
    const Result<Identity> client = isPooler ? issueCertificate(authority, wish, made->key) : Identity();
    if (!client)
        return fail(client.error());
    secrets.insert(secret_name::hostCertificate(host), Secret(made->certificate + client->certificate));
    secrets.insert(secret_name::hostKey(host), made->key);
    return {};
}

/// Hosts whose certificate the other hosts would reject.
QStringList hostsWithInvalidCertificate(const Project &project, const Secrets &secrets, const QDateTime &now)
{
    QStringList hosts = certificateHolders(project);
    hosts.removeIf([&](const QString &host) {
        const Identity identity = identityOf(secrets, host);
        const Result<CertificateInfo> info = readCertificate(identity.certificate);
        return info && info->until > now
               && info->names.contains(normal(project.findHost(hostOfHolder(host))->memberAddress()))
               && belongTogether(identity) && !isRevokedIn(secrets, identity)
               && isIssuedByAny(identity.certificate, secrets.value(QLatin1String(secret_name::authority)).reveal());
    });
    return hosts;
}

qsizetype countIssuedBy(const Project &project, const Secrets &secrets, const QByteArray &authority)
{
    return std::ranges::count_if(certificateHolders(project), [&](const QString &host) {
        return isIssuedBy(identityOf(secrets, host).certificate, authority);
    });
}

/// Adds a new CA to the trusted ones. A CA of an unfinished rotation stays only if a host uses it.
Result<Identity> addNextAuthority(const Project &project, Secrets &secrets, const QDateTime &now)
{
    const QList<QByteArray> known = certificatesIn(secrets.value(QLatin1String(secret_name::authority)).reveal());
    QByteArray trusted;
    QDateTime from = beginning(now);
    for (const QByteArray &certificate : known) {
        if (trusted.isEmpty() || !isOwnAuthority(project, certificate)
            || countIssuedBy(project, secrets, certificate) > 0)
            trusted += certificate;
        // Without the keys, only the dates show which CA is the new one.
        from = std::max(from, validFrom(certificate).addSecs(1));
    }
    Result<Identity> made = makeAuthority({ownName(project), {}, from, authorityDays});
    if (!made)
        return made;
    secrets.insert(QLatin1String(secret_name::authority), Secret(trusted + made->certificate));
    secrets.insert(QLatin1String(secret_name::nextAuthorityKey), made->key);
    return made;
}

Result<AuthorityChange> announceAuthority(const Project &project, Secrets &secrets, const Identity &next,
                                          const QDateTime &now)
{
    for (const QString &host : hostsWithInvalidCertificate(project, secrets, now)) {
        if (const Result<> issued = issueForHost(project, host, next, {}, secrets, now); !issued)
            return fail(issued.error());
    }
    // A first list is installed together with the certificates, so in step 2 it would lock out the members that still have their old ones.
    if (secrets.value(QLatin1String(secret_name::revoked)).isEmpty()) {
        const Result<QByteArray> list = revoke(next, {}, {}, now);
        if (!list)
            return fail(list.error());
        secrets.insert(QLatin1String(secret_name::revoked), Secret(*list));
    }
    return AuthorityChange::Announced;
}

} // namespace

QStringList certificateNames(const Project &project, const Host &host)
{
    QStringList names{host.name,
                      host.address,
                      host.memberAddress(),
                      QStringLiteral("localhost"),
                      QStringLiteral("127.0.0.1"),
                      QStringLiteral("::1")};
    if (host.has(Role::Postgres) || runsPooler(project, host)) {
        names += project.security.names;
        for (const Host *balancer : project.withRole(Role::Haproxy))
            names << balancer->name << balancer->address << balancer->memberAddress();
    }
    if (hasVirtualIp(project) && (host.has(Role::Postgres) || host.has(Role::Haproxy)))
        names << project.haproxy.virtualIp;
    for (QString &name : names)
        name = normal(name);
    names.removeDuplicates();
    names.sort();
    return names;
}

QStringList certificateHolders(const Project &project)
{
    QStringList names;
    for (const Host &host : project.hosts) {
        if (project.security.tls && (host.has(Role::Postgres) || host.has(Role::Etcd)))
            names << host.name;
        if (project.security.tls && runsPooler(project, host))
            names << poolerHolder(host.name);
        if (project.security.tls && isBackupHost(project, host))
            names << backupHolder(host.name);
    }
    return names;
}

QString poolerHolder(const QString &host)
{
    return QStringLiteral("pooler@") + host;
}

QString backupHolder(const QString &host)
{
    return QStringLiteral("backup@") + host;
}

QString hostOfHolder(const QString &holder)
{
    return holder.section(u'@', -1);
}

QString keyOwner(const Secrets &secrets, const QString &holder)
{
    const auto has = [&](const QString &name) { return secrets.contains(secret_name::hostCertificate(name)); };
    const QString host = hostOfHolder(holder);
    return has(holder) || !has(host) || holder != poolerHolder(host) ? holder : host;
}

QString keyOwner(const QByteArray &certificate, const QString &holder)
{
    const Result<CertificateInfo> info = readCertificate(certificate);
    return info && info->commonName == holder.left(64) ? holder : hostOfHolder(holder);
}

Identity identityOf(const Secrets &secrets, const QString &holder)
{
    const QString owner = keyOwner(secrets, holder);
    return kept(secrets, secret_name::hostCertificate(owner), secret_name::hostKey(owner));
}

namespace {

bool needsRenaming(const Project &project, const QString &name, const Identity &identity, bool hasRevocations)
{
    return (hasRevocations || hasBackupHost(project)) && needsUniqueName(project, name)
           && readCertificate(identity.certificate).value_or(CertificateInfo()).commonName == name.left(64);
}

} // namespace

Result<bool> completeCertificates(const Project &project, Secrets &secrets, const QDateTime &now,
                                  const QStringList &anew)
{
    if (!project.security.tls)
        return false;
    Secrets complete = secrets;
    const Result<Identity> authority = authorityOf(project, complete, now);
    if (!authority)
        return fail(authority.error());
    const bool hasRevocations = !revokedSerials(complete.value(QLatin1String(secret_name::revoked)).reveal()).isEmpty();
    QList<QByteArray> replaced;
    const QStringList holders = certificateHolders(project);
    for (const QString &name : holders) {
        const QString host = hostOfHolder(name);
        const Identity identity = identityOf(complete, name);
        const bool hasHostsKey = keyOwner(complete, name) != name;
        const bool needsNewKey =
            anew.contains(name) || isRevokedIn(complete, identity) || (hasHostsKey && !authority->key.isEmpty());
        const bool needsNewName = !authority->key.isEmpty() && needsRenaming(project, name, identity, hasRevocations);
        if (!needsNewKey && !needsNewName
            && isGood(identity, *authority, certificateNames(project, *project.findHost(host)), now))
            continue;
        if (authority->key.isEmpty())
            return withoutAuthorityKey(TlsText::tr("cannot issue a certificate for %1").arg(name));
        if (const Result<> issued =
                issueForHost(project, name, *authority, needsNewKey ? Secret() : identity.key, complete, now);
            !issued)
            return fail(issued.error());
        if (!identity.certificate.isEmpty() && (hasHostsKey ? !holders.contains(host) : anew.contains(name)))
            replaced << identity.certificate;
    }
    const Secret list = complete.value(QLatin1String(secret_name::revoked));
    // Who guards the CA's key elsewhere gets the list with the first renewal.
    if (!replaced.isEmpty() || (list.isEmpty() && !authority->key.isEmpty())) {
        const Result<QByteArray> made = revoke(*authority, list.reveal(), replaced, now);
        if (!made)
            return fail(made.error());
        complete.insert(QLatin1String(secret_name::revoked), Secret(*made));
    }
    const bool changed = complete != secrets;
    secrets = complete;
    return changed;
}

Result<Secrets> secretsToClone(const Project &source, int repository, Secrets secrets, const QDateTime &now)
{
    constexpr int validDays = 8; // from yesterday
    if (const Repository chosen = repositoryOf(source, repository); chosen.type == RepositoryType::Host) {
        const Result<Identity> authority =
            source.security.caFile.isEmpty() ? signingAuthority(secrets) : ownAuthority(source.security);
        if (!authority)
            return fail(authority.error());
        if (authority->key.isEmpty())
            return withoutAuthorityKey(TlsText::tr("cannot issue a certificate for %1").arg(cloneCommonName(source)));
        const Result<Identity> made = issueCertificate(*authority, {cloneCommonName(source),
                                                                    {QStringLiteral("localhost")},
                                                                    beginning(now),
                                                                    validDays,
                                                                    CertificateUse::PoolerClient});
        if (!made)
            return fail(made.error());
        secrets.insert(chosen.secret(secret_name::hostIdentity),
                       Secret(made->certificate + authority->certificate + made->key.reveal()));
    }
    return secretsForClone(source, repository, secrets);
}

Result<> revokeCertificates(const Project &project, Secrets &secrets, const QStringList &serials, const QDateTime &now)
{
    if (serials.isEmpty() || lacksAuthorityKey(project, secrets))
        return {};
    const QString name = QLatin1String(secret_name::revoked);
    const Result<Identity> authority = authorityOf(project, secrets, now);
    if (!authority)
        return fail(authority.error());
    const Result<QByteArray> list = revokeSerials(*authority, secrets.value(name).reveal(), serials, now);
    if (!list)
        return fail(list.error());
    secrets.insert(name, Secret(*list));
    const Result<bool> completed = completeCertificates(project, secrets, now);
    return completed ? Result<>() : fail(completed.error());
}

Result<AuthorityChange> changeAuthority(const Project &project, Secrets &secrets, const QDateTime &now,
                                        bool hostsAreCurrent)
{
    const QString authorityName = QLatin1String(secret_name::authority);
    const QString keyName = QLatin1String(secret_name::authorityKey);
    const QString nextKeyName = QLatin1String(secret_name::nextAuthorityKey);
    if (!project.security.caFile.isEmpty())
        return fail(
            ErrorKind::Usage,
            TlsText::tr("cannot replace the CA automatically: cluster %1 uses a custom CA").arg(project.cluster),
            TlsText::tr("append the new CA certificate to %1 and deploy; then move it to the top, set "
                        "security.ca_key_file to its key and deploy; then remove the old certificate")
                .arg(project.security.caFile));
    const Identity current = signingAuthority(secrets);
    const QList<QByteArray> known = certificatesIn(current.certificate);
    if (known.isEmpty())
        return fail(ErrorKind::Usage, TlsText::tr("cannot replace the CA: cluster %1 has none").arg(project.cluster),
                    TlsText::tr("only a cluster that was deployed with TLS has a CA"));
    if (const std::optional<Identity> next = nextAuthority(secrets)) {
        if (!hostsAreCurrent)
            return announceAuthority(project, secrets, *next, now);
        secrets.insert(authorityName, Secret(known.last() + known.first(known.size() - 1).join()));
        secrets.insert(keyName, secrets.take(nextKeyName));
        const Result<bool> made = completeCertificates(project, secrets, now, certificateHolders(project));
        return made ? Result<AuthorityChange>(AuthorityChange::Changed) : fail(made.error());
    }
    if (!current.key.isEmpty())
        secrets.insert(keyName, current.key);
    secrets.remove(nextKeyName);
    if (trustsPreviousAuthority(project, current.certificate)
        && countIssuedBy(project, secrets, known.first()) == certificateHolders(project).size()
        && hostsWithInvalidCertificate(project, secrets, now).isEmpty()) {
        if (!hostsAreCurrent)
            return AuthorityChange::Changed;
        secrets.insert(authorityName, Secret(known.first()));
        return AuthorityChange::Ended;
    }
    const Result<Identity> next = addNextAuthority(project, secrets, now);
    return next ? announceAuthority(project, secrets, *next, now) : fail(next.error());
}

Result<> replaceAuthority(const Project &project, Secrets &secrets, const QDateTime &now)
{
    secrets.removeIf([](const Secrets::iterator &secret) {
        return secret.key().startsWith(QLatin1String("tls/")) && !secret.key().startsWith(secret_name::companyPrefix);
    });
    const Result<bool> made = completeCertificates(project, secrets, now);
    return made ? Result<>() : fail(made.error());
}

bool lacksAuthorityKey(const Project &project, const Secrets &secrets)
{
    const Identity authority = signingAuthority(secrets);
    if (!project.security.tls || !project.security.caFile.isEmpty() || !authority.key.isEmpty())
        return false;
    // Any other CA is left from an earlier security.ca_file, unless it was read from the hosts.
    return isOwnAuthority(project, authority.certificate)
           || (isUnknown(secrets, QLatin1String(secret_name::authorityKey)) && readCertificate(authority.certificate));
}

bool isRotatingAuthority(const Project &project, const Secrets &secrets)
{
    const QList<QByteArray> known = certificatesIn(secrets.value(QLatin1String(secret_name::authority)).reveal());
    return known.size() > 1 && (isOwnAuthority(project, known.first()) || isOwnAuthority(project, known.last()));
}

bool trustsPreviousAuthority(const Project &project, const QByteArray &authorities)
{
    const QList<QByteArray> known = certificatesIn(authorities);
    return known.size() > 1 && isOwnAuthority(project, known.first())
           && std::ranges::all_of(known.mid(1),
                                  [&](const QByteArray &other) { return validFrom(other) < validFrom(known.first()); });
}

bool hasCertificateOfNextAuthority(const Secrets &secrets, const QString &host)
{
    const std::optional<Identity> next = nextAuthority(secrets);
    return next && isIssuedBy(identityOf(secrets, host).certificate, next->certificate);
}

} // namespace howdah
