#include "core/tls/authority_file.h"

#include "core/project/site/peer_site.h"
#include "core/project/tls_names.h"
#include "core/tls/company_certificates.h"
#include "core/tls/tls_text.h"

#include <QFile>
#include <QSaveFile>

namespace howdah {

Result<> saveAuthority(const Project &project, const Secrets &secrets, const QString &path, bool replaces)
{
    // With both, a client works before and after the change to the company's CA.
    QByteArray certificate =
        secrets.value(QLatin1String(secret_name::authority)).reveal() + companyRoots(project, secrets).join();
    if (hasPeerSite(project) && !certificate.isEmpty())
        certificate +=
            secrets.value(secret_name::peerAuthority).reveal() + secrets.value(secret_name::peerCompanyRoots).reveal();
    if (certificate.isEmpty())
        return fail(ErrorKind::Usage,
                    TlsText::tr("the CA certificate of cluster %1 is not stored on this computer").arg(project.cluster),
                    TlsText::tr("copy %1 from any host in the cluster").arg(tlsAuthorityFile(project.cluster)));
    if (QFile present(path); !replaces && present.exists()) {
        if (present.open(QIODevice::ReadOnly) && present.read(certificate.size() + 1) == certificate)
            return {};
        return fail(ErrorKind::Usage, TlsText::tr("%1 already exists and was not overwritten").arg(path),
                    TlsText::tr("choose another name, or move the existing file"));
    }
    QSaveFile file(path);
    if (!file.open(QIODevice::WriteOnly) || file.write(certificate) != certificate.size() || !file.commit())
        return fail(ErrorKind::Io, TlsText::tr("could not write %1: %2").arg(path, file.errorString()));
    return {};
}

} // namespace howdah
