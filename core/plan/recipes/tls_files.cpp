#include "core/plan/recipes/tls_files.h"

#include "core/project/tls_names.h"
#include "core/tls/certificate.h"

namespace howdah {

ManagedFile tlsAuthority(const PlanContext &context)
{
    return {tlsAuthorityFile(context.project.cluster),
            context.inputs.secrets.value(QLatin1String(secret_name::authority))};
}

std::vector<ManagedFile> tlsRevoked(const PlanContext &context)
{
    const QByteArray list = bytesOfList(context.inputs.secrets.value(QLatin1String(secret_name::revoked)).reveal());
    if (!context.project.security.tls || list.isEmpty())
        return {};
    return {{tlsRevokedFile(context.project.cluster), Secret(list)}};
}

std::vector<ManagedFile> tlsFirstRevoked(const PlanContext &context)
{
    std::vector<ManagedFile> files = tlsRevoked(context);
    if (files.empty() || !context.initialized)
        return files;
    ManagedFile &file = files.front();
    for (const Host *voter : context.project.withRole(Role::Etcd)) {
        const Secret installed = context.factsOf(*voter).file(file.path).content.value_or(Secret());
        if (!bytesOfList(installed.reveal()).isEmpty()
            && revokedSerials(installed.reveal()).size() < revokedSerials(file.content.reveal()).size())
            file.content = installed;
    }
    return files;
}

ManagedFile tlsCertificate(const PlanContext &context, const Host &host, const QString &service)
{
    return {tlsCertificateFile(context.project.cluster, service),
            context.inputs.secrets.value(secret_name::hostCertificate(host.name)), service, service, 0644};
}

std::vector<ManagedFile> tlsFiles(const PlanContext &context, const Host &host, const QString &service)
{
    const QString &cluster = context.project.cluster;
    const Secrets &secrets = context.inputs.secrets;
    // The key first: it outlives its certificates, so whoever looks in between finds an old certificate that fits.
    return {tlsAuthority(context),
            {tlsKeyFile(cluster, service), secrets.value(secret_name::hostKey(host.name)), service, service, 0600},
            tlsCertificate(context, host, service)};
}

} // namespace howdah
