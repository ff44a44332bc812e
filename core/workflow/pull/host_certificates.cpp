#include "core/workflow/pull/host_certificates.h"

#include "core/project/availability/pooler.h"
#include "core/project/backup_host.h"
#include "core/project/tls_names.h"
#include "core/tls/certificate.h"
#include "core/tls/cluster_certificates.h"
#include "core/tls/company_certificates.h"
#include "core/workflow/pull/secret_copies.h"

#include <algorithm>

namespace howdah {

namespace {

SecretCopies copiesOfFile(const Project &project, const ClusterFacts &facts, const QString &path)
{
    SecretCopies copies;
    for (const Host &host : project.hosts) {
        const auto found = facts.constFind(host.name);
        if (found != facts.cend() && found->file(path).content)
            copies.push_back({host.name, path, *found->file(path).content});
    }
    return copies;
}

QSet<QByteArray> authoritySet(const SecretCopy &copy)
{
    const QList<QByteArray> certificates = certificatesIn(copy.value.reveal());
    return {certificates.begin(), certificates.end()};
}

/// The majority comes first, so that one host cannot make the others trust another CA.
Result<Secret> authorityOnHosts(const Project &project, const ClusterFacts &facts)
{
    SecretCopies copies = copiesOfFile(project, facts, tlsAuthorityFile(project.cluster));
    std::erase_if(copies, [](const SecretCopy &copy) { return authoritySet(copy).isEmpty(); });
    keepMostFrequent(copies);
    // In an interrupted CA rotation, one of the files has all CAs of the other, and works with every host.
    for (const SecretCopy &copy : copies) {
        const QSet<QByteArray> trusted = authoritySet(copy);
        if (std::ranges::all_of(copies, [&](const SecretCopy &other) { return trusted.contains(authoritySet(other)); }))
            return copy.value;
    }
    return agreedValue(QLatin1String(secret_name::authority), copies);
}

/// A list only grows, so the longest one that the CA has signed is current, even if only one host has it.
Result<Secret> revocationListOnHosts(const Project &project, const ClusterFacts &facts, const Secret &authority)
{
    SecretCopies copies = copiesOfFile(project, facts, tlsRevokedFile(project.cluster));
    for (SecretCopy &copy : copies)
        copy.value = Secret(pemOfList(copy.value.reveal()));
    std::erase_if(copies, [](const SecretCopy &copy) { return copy.value.isEmpty(); });
    keepHighestRanked(copies, [&](const SecretCopy &copy) -> qsizetype {
        const QByteArray &list = copy.value.reveal();
        return isListSignedBy(list, authority.reveal()) ? revokedSerials(list).size() : -1;
    });
    return agreedValue(QLatin1String(secret_name::revoked), copies);
}

/// All services of a host have the same certificate, except in an interrupted renewal. Empty if the host has none with its key.
Identity identityOnHost(const Project &project, const HostFacts &facts, const Secret &authority, const Secret &list,
                        const QStringList &services)
{
    Identity best;
    std::tuple<bool, bool, QDateTime> highest;
    for (const QString &service : services) {
        const Identity identity{
            facts.file(tlsCertificateFile(project.cluster, service)).content.value_or(Secret()).reveal(),
            facts.file(tlsKeyFile(project.cluster, service)).content.value_or(Secret())};
        const Result<CertificateInfo> info = readCertificate(identity.certificate);
        if (!info || !belongTogether(identity))
            continue;
        const std::tuple<bool, bool, QDateTime> rank{isIssuedByAny(identity.certificate, authority.reveal()),
                                                     !isRevoked(identity.certificate, list.reveal()), info->from};
        if (best.certificate.isEmpty() || highest < rank) {
            best = identity;
            highest = rank;
        }
    }
    return best;
}

} // namespace

Result<Secrets> certificatesOnHosts(const Project &project, const ClusterFacts &facts)
{
    const Result<Secret> authority = authorityOnHosts(project, facts);
    if (!authority)
        return fail(authority.error());
    const Result<Secret> list = revocationListOnHosts(project, facts, *authority);
    if (!list)
        return fail(list.error());
    Secrets found{{QLatin1String(secret_name::authority), *authority}, {QLatin1String(secret_name::revoked), *list}};
    const QStringList holders = certificateHolders(project);
    for (const QString &holder : holders) {
        const QString host = hostOfHolder(holder);
        const bool isBackupServer = holder == backupHolder(host);
        Identity identity =
            identityOnHost(project, facts.value(host), *authority, *list,
                           holder == host ? QStringList{QStringLiteral("etcd"), QStringLiteral("postgres")}
                                          : QStringList{isBackupServer ? backupTlsService : poolerTlsService});
        const QString owner = isBackupServer ? holder : keyOwner(identity.certificate, holder);
        if (owner != host && !isBackupServer)
            identity.certificate +=
                facts.value(host).file(poolerClientCertificatePath(project)).content.value_or(Secret()).reveal();
        if (owner != holder && holders.contains(owner))
            continue;
        found.insert(secret_name::hostCertificate(owner), Secret(identity.certificate));
        found.insert(secret_name::hostKey(owner), identity.key);
    }
    for (const QString &holder : companyHolders(project)) {
        const HostFacts host = facts.value(hostOfHolder(holder));
        const QString service = holder == host.host ? companyServerService : companyPoolerService;
        const QByteArray keyFile = host.file(tlsKeyFile(project.cluster, service)).content.value_or(Secret()).reveal();
        const Identity identity{
            host.file(tlsCertificateFile(project.cluster, service)).content.value_or(Secret()).reveal(),
            Secret(keyFile.mid(0, keyFile.indexOf("-----BEGIN CERTIFICATE")))};
        if (belongTogether(identity))
            found.insert({{secret_name::companyChain(holder), Secret(identity.certificate)},
                          {secret_name::companyKey(holder), identity.key}});
    }
    found.removeIf([](const Secrets::iterator &secret) { return secret->isEmpty(); });
    return found;
}

} // namespace howdah
