#include "core/plan/recipes/etcd/former_certificates.h"

#include "core/plan/recipes/unusable_secrets.h"
#include "core/project/tls_names.h"
#include "core/tls/cluster_certificates.h"

#include <algorithm>

namespace howdah {

namespace {

CertificateInfo infoOrEmpty(const QByteArray &certificate)
{
    return readCertificate(certificate).value_or(CertificateInfo());
}

std::vector<FileFact> certificateFilesOn(const QString &host, const QString &cluster, const ClusterFacts &facts)
{
    return {hostIn(facts, host).file(tlsCertificateFile(cluster, QStringLiteral("postgres"))),
            hostIn(facts, host).file(tlsCertificateFile(cluster, QStringLiteral("etcd")))};
}

QByteArray installedRevocations(const Project &project, const Host &voter, const ClusterFacts &facts)
{
    return hostIn(facts, voter.name).file(tlsRevokedFile(project.cluster)).content.value_or(Secret()).reveal();
}

bool isAmong(const IssuedCertificate &certificate, const QSet<QByteArray> &serials)
{
    return serials.contains(QByteArray::fromHex(certificate.serial.toLatin1()));
}

/// A plan already stores the certificate of a new host, which may leave the project again before it is deployed.
bool mayBeDeployed(const QString &holder, const Secrets &secrets, const std::optional<ClusterRecord> &record)
{
    const QDateTime issued = infoOrEmpty(identityOf(secrets, holder).certificate).from.addDays(1);
    return !record || record->secrets.contains(secret_name::hostKey(holder))
           || issued <= record->revisions.front().when;
}

bool hasRecordedKey(const QString &holder, const Secrets &secrets, const ClusterRecord &record)
{
    const QString name = secret_name::hostKey(holder);
    return record.fingerprint(secrets.value(name)) == record.secrets.value(name);
}

/// A plan issues a certificate again when its names change, although the host may never get it.
bool hasDeployedCertificate(const QString &holder, const Secrets &secrets, const ClusterRecord &record)
{
    const Host *host = record.project.findHost(holder);
    return hasRecordedKey(holder, secrets, record) && host != nullptr
           && infoOrEmpty(identityOf(secrets, holder).certificate).names == certificateNames(record.project, *host);
}

std::vector<IssuedCertificate> knownCertificates(const Project &project, const ClusterFacts &facts,
                                                 const Secrets &secrets, const std::optional<ClusterRecord> &record)
{
    std::vector<IssuedCertificate> found = record ? record->certificates : std::vector<IssuedCertificate>();
    const QList<QByteArray> authorities = certificatesIn(secrets.value(QLatin1String(secret_name::authority)).reveal());
    const auto add = [&](const QString &holder, const QByteArray &file) {
        for (const QByteArray &certificate : certificatesIn(file)) {
            const CertificateInfo info = infoOrEmpty(certificate);
            if (info.isAuthority || std::ranges::count(found, info.serial, &IssuedCertificate::serial) > 0)
                continue;
            const auto issuer =
                std::ranges::find_if(authorities, [&](const QByteArray &one) { return isIssuedBy(certificate, one); });
            if (issuer != authorities.end())
                found.push_back({holder, info.keyId, infoOrEmpty(*issuer).keyId, info.serial});
        }
    };
    const QStringList holders = certificateHolders(project);
    for (const auto &[name, value] : secrets.asKeyValueRange()) {
        const QString holder = name.section(u'/', 1);
        if (name == secret_name::hostCertificate(holder) && !holder.contains(u'/') && holder == hostOfHolder(holder)
            && (holders.contains(holder) || mayBeDeployed(holder, secrets, record)))
            add(holder, value.reveal());
    }
    for (auto host = facts.keyBegin(); host != facts.keyEnd(); ++host) {
        for (const FileFact &file : certificateFilesOn(*host, project.cluster, facts))
            add(*host, file.content.value_or(Secret()).reveal());
    }
    if (!record || authorities.isEmpty())
        return found;
    // The record of an earlier release lists no certificates. Only a rotation of the CA ends one that nobody knows.
    for (const QString &holder : certificateHolders(record->project)) {
        if (!holders.contains(holder) && holder == hostOfHolder(holder)
            && std::ranges::count(record->certificates, holder, &IssuedCertificate::holder) == 0
            && !hasDeployedCertificate(holder, secrets, *record))
            found.push_back({holder, {}, infoOrEmpty(authorities.first()).keyId, {}});
    }
    return found;
}

} // namespace

bool isReinstalled(const QString &host, const ClusterRecord &record, const ClusterFacts &facts)
{
    const auto isAbsent = [](const FileFact &file) { return file.kind == FileKind::Absent; };
    // No file has been read of a host that is out of service and off.
    if (hostIn(facts, host).files.isEmpty() || !certificateHolders(record.project).contains(host)
        || !std::ranges::all_of(certificateFilesOn(host, record.project.cluster, facts), isAbsent))
        return false;
    bool isInstalled = false;
    for (const Revision &revision : record.revisions) {
        const bool hasNewKey =
            std::ranges::count(revision.secrets, secret_name::hostKey(host), &RecordedChange::key) > 0;
        isInstalled = revision.finished || (isInstalled && !hasNewKey);
    }
    return isInstalled;
}

std::vector<IssuedCertificate> issuedCertificates(const Project &project, const ClusterFacts &facts,
                                                  const Secrets &secrets)
{
    if (!project.security.tls)
        return {};
    const std::optional<ClusterRecord> record = recordIn(facts, project.cluster).record;
    std::vector<IssuedCertificate> issued = knownCertificates(project, facts, secrets, record);
    QStringList trusted;
    for (const QByteArray &authority : certificatesIn(secrets.value(QLatin1String(secret_name::authority)).reveal()))
        trusted << infoOrEmpty(authority).keyId;
    std::vector<QSet<QByteArray>> refused;
    for (const Host *voter : project.withRole(Role::Etcd))
        refused.push_back(revokedSerials(installedRevocations(project, *voter, facts)));
    std::erase_if(issued, [&](const IssuedCertificate &one) {
        return !trusted.contains(one.authority)
               || std::ranges::all_of(refused, [&](const QSet<QByteArray> &serials) { return isAmong(one, serials); });
    });
    QStringList currentKeys;
    for (const QString &holder : certificateHolders(project)) {
        if (!record || !isReinstalled(holder, *record, facts) || !hasRecordedKey(holder, secrets, *record))
            currentKeys << infoOrEmpty(identityOf(secrets, holder).certificate).keyId;
    }
    for (const QString &name : secrets.keys().filter(secret_name::lostMark))
        currentKeys.removeAll(infoOrEmpty(secrets.value(name).reveal()).keyId);
    for (const IssuedCertificate &one : issued) {
        if (one.isFormer)
            currentKeys.removeAll(one.key);
    }
    for (IssuedCertificate &one : issued)
        one.isFormer = one.key.isEmpty() || !currentKeys.contains(one.key);
    return issued;
}

qsizetype revokedCount(const Secrets &secrets)
{
    return revokedSerials(secrets.value(QLatin1String(secret_name::revoked)).reveal()).size();
}

QStringList unrevokedHosts(const std::vector<IssuedCertificate> &issued, const Secrets &secrets)
{
    const QSet<QByteArray> revoked = revokedSerials(secrets.value(QLatin1String(secret_name::revoked)).reveal());
    QStringList hosts;
    for (const IssuedCertificate &one : issued) {
        if (one.isFormer && !isAmong(one, revoked))
            hosts << shortLine(one.holder);
    }
    hosts.sort();
    hosts.removeDuplicates();
    return hosts;
}

Result<> revokeFormerCertificates(const Project &project, const ClusterFacts &facts, Secrets &secrets,
                                  const QDateTime &now)
{
    const QString name = QLatin1String(secret_name::revoked);
    Secrets changed = secrets;
    QSet<QByteArray> revoked = revokedSerials(changed.value(name).reveal());
    for (const Host *voter : project.withRole(Role::Etcd)) {
        const QByteArray list = installedRevocations(project, *voter, facts);
        const QSet<QByteArray> serials = revokedSerials(list);
        if (serials.size() > revoked.size() && serials.contains(revoked)
            && isListSignedBy(list, changed.value(QLatin1String(secret_name::authority)).reveal())) {
            changed.insert(name, Secret(pemOfList(list)));
            revoked = serials;
        }
    }
    if (refusalOfOutdatedCertificates(project, facts, changed))
        return {};
    QStringList serials;
    for (const IssuedCertificate &one : issuedCertificates(project, facts, changed)) {
        if (one.isFormer && !one.serial.isEmpty() && !isAmong(one, revoked))
            serials << one.serial;
    }
    Result<> done = revokeCertificates(project, changed, serials, now);
    if (done)
        secrets = changed;
    return done;
}

} // namespace howdah
