#include "core/tls/cluster_certificates.h"

#include "core/base/whole_file.h"
#include "core/project/network_address.h"
#include "core/project/tls_names.h"
#include "core/tls/certificate.h"
#include "core/tls/tls_text.h"

#include <QDir>
#include <QFile>

namespace howdah {

namespace {

Result<QByteArray> readNamed(const QString &fileName, const char *field)
{
    QFile file(fileName.startsWith(QStringLiteral("~/")) ? QDir::homePath() + fileName.mid(1) : fileName);
    if (!file.open(QIODevice::ReadOnly))
        return fail(
            ErrorKind::Io,
            TlsText::tr("could not read file %1 (%2): %3").arg(fileName, QLatin1String(field), file.errorString()),
            TlsText::tr("correct the path in %1, or put the file at that path").arg(QLatin1String(field)));
    return readWholeFile(file);
}

Identity kept(const Secrets &secrets, const QString &certificate, const QString &key)
{
    return {secrets.value(certificate).reveal(), secrets.value(key)};
}

Result<Identity> ownAuthority(const SecuritySettings &security)
{
    Result<QByteArray> certificate = readNamed(security.caFile, "security.ca_file");
    if (!certificate)
        return fail(certificate.error());
    Result<QByteArray> key = readNamed(security.caKeyFile, "security.ca_key_file");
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

/// The cluster's own CA, and its key is not among the secrets: some guard it elsewhere. Another CA in its place would lock the cluster out.
bool isWithoutItsKey(const Identity &authority, const Project &project)
{
    if (!authority.key.isEmpty())
        return false;
    const Result<CertificateInfo> info = readCertificate(authority.certificate);
    return info && info->commonName == ownName(project);
}

/// Clocks differ: what is made this minute is good on a host whose clock is a day behind.
QDateTime beginning(const QDateTime &now)
{
    return now.addDays(-1);
}

tl::unexpected<Error> withoutAuthorityKey(const QString &what)
{
    return fail(
        ErrorKind::Usage, TlsText::tr("%1: the CA key of the cluster is not in the secret store").arg(what),
        TlsText::tr("add the CA key as secret \"%1\" and run this command again; you can remove the key afterward")
            .arg(QLatin1String(secret_name::authorityKey)));
}

/// The CA that signs; made where there is none yet.
Result<Identity> authorityOf(const Project &project, Secrets &secrets, const QDateTime &now)
{
    const QString authorityName = QLatin1String(secret_name::authority);
    const QString authorityKey = QLatin1String(secret_name::authorityKey);
    Identity authority = kept(secrets, authorityName, authorityKey);
    if (!project.security.caFile.isEmpty()) {
        Result<Identity> own = ownAuthority(project.security);
        if (!own)
            return fail(own.error());
        authority = *own;
    } else if (!belongTogether(authority) && !isWithoutItsKey(authority, project)) {
        // For the key that is there: it is the cluster's, whose own CA was tried out and taken back.
        Result<Identity> made = makeAuthority({ownName(project), {}, beginning(now), authorityDays}, authority.key);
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

} // namespace

QStringList certificateNames(const Project &project, const Host &host)
{
    QStringList names{host.name,
                      host.address,
                      host.memberAddress(),
                      QStringLiteral("localhost"),
                      QStringLiteral("127.0.0.1"),
                      QStringLiteral("::1")};
    if (host.has(Role::Postgres)) {
        names += project.security.names;
        for (const Host *balancer : project.withRole(Role::Haproxy))
            names << balancer->name << balancer->address << balancer->memberAddress();
    }
    for (QString &name : names)
        name = normal(name);
    names.removeDuplicates();
    names.sort();
    return names;
}

QStringList certifiedHosts(const Project &project)
{
    QStringList names;
    for (const Host &host : project.hosts) {
        if (project.security.tls && (host.has(Role::Postgres) || host.has(Role::Etcd)))
            names << host.name;
    }
    return names;
}

Result<bool> completeCertificates(const Project &project, Secrets &secrets, const QDateTime &now,
                                  const QStringList &anew)
{
    if (!project.security.tls)
        return false;
    Secrets complete = secrets;
    const Result<Identity> authority = authorityOf(project, complete, now);
    if (!authority)
        return fail(authority.error());
    QList<QByteArray> replaced;
    for (const QString &name : certifiedHosts(project)) {
        const Host &host = *project.findHost(name);
        const QString certificateName = secret_name::hostCertificate(name);
        const QString keyName = secret_name::hostKey(name);
        const Identity identity = kept(complete, certificateName, keyName);
        const QStringList names = certificateNames(project, host);
        if (!anew.contains(name) && isGood(identity, *authority, names, now))
            continue;
        if (authority->key.isEmpty())
            return withoutAuthorityKey(TlsText::tr("cannot issue a certificate for %1").arg(name));
        Result<Identity> made = issueCertificate(*authority, {name.left(64), names, beginning(now), certificateDays},
                                                 anew.contains(name) ? Secret() : identity.key);
        if (!made)
            return fail(made.error());
        if (anew.contains(name))
            replaced << identity.certificate;
        complete.insert(certificateName, Secret(made->certificate));
        complete.insert(keyName, made->key);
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

Result<AuthorityChange> changeAuthority(const Project &project, Secrets &secrets, const QDateTime &now)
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
    const QList<QByteArray> known = certificatesIn(secrets.value(authorityName).reveal());
    if (known.size() > 1 && !secrets.contains(nextKeyName)) {
        secrets.insert(authorityName, Secret(known.first()));
        return AuthorityChange::Ended;
    }
    if (known.size() > 1) {
        secrets.insert(authorityName, Secret(known.at(1) + known.first()));
        secrets.insert(keyName, secrets.take(nextKeyName));
        const Result<bool> made = completeCertificates(project, secrets, now, certifiedHosts(project));
        return made ? Result<AuthorityChange>(AuthorityChange::Changed) : fail(made.error());
    }
    if (known.isEmpty() || !secrets.contains(keyName))
        return withoutAuthorityKey(TlsText::tr("cannot replace the CA of cluster %1").arg(project.cluster));
    const Result<Identity> made = makeAuthority({ownName(project), {}, beginning(now), authorityDays});
    if (!made)
        return fail(made.error());
    secrets.insert(authorityName, Secret(known.first() + made->certificate));
    secrets.insert(nextKeyName, made->key);
    return AuthorityChange::Announced;
}

} // namespace howdah
