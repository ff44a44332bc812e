#include "core/tls/company_certificates.h"

#include "core/base/home_path.h"
#include "core/base/moment.h"
#include "core/base/task_table.h"
#include "core/base/whole_file.h"
#include "core/project/availability/virtual_ip.h"
#include "core/project/tls_names.h"
#include "core/tls/cluster_certificates.h"
#include "core/tls/external_issuer.h"
#include "core/tls/tls_text.h"

#include <QSaveFile>

#include <algorithm>

namespace howdah {

namespace {

/// Only what connections use: a CA would not sign localhost or an SSH alias.
QStringList requiredNames(const Project &project, const QString &holder)
{
    const Host &host = *project.findHost(hostOfHolder(holder));
    QStringList names = project.security.names + QStringList{host.memberAddress()};
    for (const Host *balancer : holder == host.name ? project.withRole(Role::Haproxy) : std::vector<const Host *>())
        names << balancer->memberAddress();
    if (hasVirtualIp(project))
        names << project.haproxy.virtualIp;
    names.removeDuplicates();
    return names;
}

CertificateInfo infoOfCertificate(const QByteArray &pem)
{
    return readCertificate(pem).value_or(CertificateInfo());
}

/// The chain of the certificate, or why it cannot be used.
Result<QList<QByteArray>> usableChain(const Project &project, const QString &holder, const QByteArray &certificate,
                                      const QList<QByteArray> &issuers, const QDateTime &now)
{
    const auto invalid = [&](const QString &reason, const Advice &hint) {
        return fail(refusal("certificate-invalid",
                            TlsText::tr("the certificate for %1 cannot be used: %2").arg(holder, reason), hint));
    };
    const Advice request = advise(TlsText::tr("request a new one with %1"),
                                  {taskCommand(TaskId::Certificates, "PROJECT --request DIRECTORY")});
    const CertificateInfo info = infoOfCertificate(certificate);
    if (info.until <= now)
        return invalid(TlsText::tr("it expired at %1").arg(momentText(info.until)), request);
    if (info.from > now)
        return invalid(TlsText::tr("it is not valid before %1").arg(momentText(info.from)),
                       TlsText::tr("check the clocks, or wait until then"));
    QStringList missing = requiredNames(project, holder);
    missing.removeIf([&](const QString &name) { return coversName(certificate, name); });
    if (!missing.isEmpty())
        return invalid(TlsText::tr("its subject alternative names lack %1").arg(missing.join(QStringLiteral(", "))),
                       request);
    Result<QList<QByteArray>> chain = verifiedChain(certificate, issuers, now);
    if (!chain)
        return invalid(
            chain.error().what,
            TlsText::tr(
                "import it with all intermediate certificates and the root; it must be valid for a TLS server"));
    // Alerts watch only the server's own certificate.
    for (const QByteArray &issuer : std::as_const(*chain)) {
        if (const CertificateInfo above = infoOfCertificate(issuer); above.until < info.until)
            return invalid(
                TlsText::tr("its issuer \"%1\" expires earlier, at %2").arg(above.commonName, momentText(above.until)),
                TlsText::tr("have the request signed with a shorter lifetime"));
    }
    return chain;
}

Result<QList<QByteArray>> readCertificateFiles(const QStringList &files)
{
    QList<QByteArray> certificates;
    for (const QString &path : files) {
        QFile file(expandHome(path));
        const Result<QByteArray> content =
            file.open(QIODevice::ReadOnly)
                ? readWholeFile(file)
                : fail(ErrorKind::Io, TlsText::tr("could not read %1: %2").arg(path, file.errorString()));
        if (!content)
            return fail(content.error());
        const QList<QByteArray> found = certificatesInAnyForm(*content);
        if (found.isEmpty())
            return fail(refusal("certificate-invalid", TlsText::tr("%1 contains no certificate").arg(path),
                                TlsText::tr("use PEM, DER or PKCS #7; a signing request or a key cannot be imported")));
        certificates += found;
    }
    return certificates;
}

/// The holder whose open request or present key belongs to the certificate, and that key.
std::optional<std::pair<QString, Secret>> ownerOfCertificate(const Project &project, const Secrets &secrets,
                                                             const QByteArray &certificate)
{
    for (const QString &holder : companyHolders(project)) {
        for (const QString &name : {secret_name::companyRequestKey(holder), secret_name::companyKey(holder)}) {
            if (belongTogether({certificate, secrets.value(name)}))
                return std::pair{holder, secrets.value(name)};
        }
    }
    return std::nullopt;
}

} // namespace

QStringList companyHolders(const Project &project)
{
    QStringList holders = certificateHolders(project);
    holders.removeIf([&](const QString &holder) {
        const QString host = hostOfHolder(holder);
        return holder == host ? !project.findHost(host)->has(Role::Postgres) : holder == backupHolder(host);
    });
    return holders;
}

Identity companyIdentity(const Secrets &secrets, const QString &holder)
{
    return {secrets.value(secret_name::companyChain(holder)).reveal(), secrets.value(secret_name::companyKey(holder))};
}

std::vector<CompanyCertificate> companyCertificates(const Project &project, const Secrets &secrets,
                                                    const QDateTime &now)
{
    std::vector<CompanyCertificate> all;
    for (const QString &holder : companyHolders(project)) {
        const Identity identity = companyIdentity(secrets, holder);
        const QList<QByteArray> chain = certificatesIn(identity.certificate);
        CompanyCertificate certificate{holder, requiredNames(project, holder),
                                       infoOfCertificate(identity.certificate).until};
        if (!belongTogether(identity))
            certificate.problem = refusal(
                "certificate-missing", TlsText::tr("%1 has no certificate from the company's CA").arg(holder),
                advise(TlsText::tr("request and import one with %1. If a colleague has deployed it, run %2"),
                       {taskCommand(TaskId::Certificates), taskCommand(TaskId::Pull, "PROJECT --with-secrets")}));
        else if (const Result<QList<QByteArray>> usable = usableChain(project, holder, chain.value(0), chain, now);
                 !usable)
            certificate.problem = usable.error();
        all.push_back(certificate);
    }
    return all;
}

QList<QByteArray> companyRoots(const Project &project, const Secrets &secrets)
{
    QList<QByteArray> roots;
    for (const QString &holder : usesCompanyCa(project) ? companyHolders(project) : QStringList()) {
        const QList<QByteArray> chain = certificatesIn(companyIdentity(secrets, holder).certificate);
        if (!chain.isEmpty() && !roots.contains(chain.last()))
            roots << chain.last();
    }
    return roots;
}

Result<Secrets> keysForRequests(const Project &project, const Secrets &secrets)
{
    if (companyHolders(project).isEmpty())
        return fail(ErrorKind::Usage, TlsText::tr("cluster %1 has no server with TLS").arg(project.cluster),
                    TlsText::tr("add the hosts first, and keep security.tls enabled"));
    Secrets keys;
    for (const QString &holder : companyHolders(project)) {
        const Secret open = secrets.value(secret_name::companyRequestKey(holder));
        if (!open.isEmpty() && open != secrets.value(secret_name::companyKey(holder)))
            continue;
        const Result<Secret> key = makeRequestKey();
        if (!key)
            return fail(key.error());
        keys.insert(secret_name::companyRequestKey(holder), *key);
    }
    return keys;
}

Result<QStringList> writeSigningRequests(const Project &project, const Secrets &secrets, const QString &directory)
{
    QStringList paths;
    QDir().mkpath(directory);
    for (const QString &holder : companyHolders(project)) {
        const Result<QByteArray> request =
            makeSigningRequest(secrets.value(secret_name::companyRequestKey(holder)), requiredNames(project, holder));
        if (!request)
            return fail(request.error());
        QSaveFile file(
            QDir(directory).filePath(QStringLiteral("%1-%2.csr").arg(project.cluster, holder).replace(u'/', u'_')));
        if (!file.open(QIODevice::WriteOnly) || file.write(*request) != request->size() || !file.commit())
            return fail(ErrorKind::Io, TlsText::tr("could not write %1: %2").arg(file.fileName(), file.errorString()));
        paths << file.fileName();
    }
    return paths;
}

Result<Secrets> importCompanyCertificates(const Project &project, const Secrets &secrets, const QStringList &files,
                                          const QDateTime &now)
{
    const Result<QList<QByteArray>> given = readCertificateFiles(files);
    if (!given)
        return fail(given.error());
    QList<QByteArray> issuers = *given; // a renewal needs only the new certificates
    for (const QString &holder : companyHolders(project))
        issuers += certificatesIn(companyIdentity(secrets, holder).certificate);
    Secrets added;
    for (const QByteArray &certificate : *given) {
        const CertificateInfo info = infoOfCertificate(certificate);
        if (info.isAuthority)
            continue;
        const auto owner = ownerOfCertificate(project, secrets, certificate);
        if (!owner)
            return fail(
                refusal("certificate-invalid",
                        TlsText::tr("the certificate \"%1\" is for a key that is not in this project's secrets")
                            .arg(info.commonName),
                        advise(TlsText::tr("have a request from %1 signed, and import it with the same secrets"),
                               {taskCommand(TaskId::Certificates)})));
        const Result<QList<QByteArray>> chain = usableChain(project, owner->first, certificate, issuers, now);
        if (!chain)
            return fail(chain.error());
        if (info.until < infoOfCertificate(companyIdentity(added, owner->first).certificate).until)
            continue;
        added.insert(secret_name::companyChain(owner->first), Secret(chain->join()));
        added.insert(secret_name::companyKey(owner->first), owner->second);
    }
    if (added.isEmpty())
        return fail(refusal("certificate-invalid", TlsText::tr("the files contain only CA certificates"),
                            TlsText::tr("import the signed certificates together with their issuers")));
    return added;
}

} // namespace howdah
