#include "core/tls/authority_file.h"

#include "core/project/tls_names.h"
#include "core/tls/tls_text.h"

#include <QFile>
#include <QSaveFile>

namespace howdah {

Result<> saveAuthority(const Project &project, const Secrets &secrets, const QString &path, bool replaces)
{
    const QByteArray certificate = secrets.value(QLatin1String(secret_name::authority)).reveal();
    if (certificate.isEmpty())
        return fail(ErrorKind::Usage,
                    TlsText::tr("this computer does not know the CA of cluster %1").arg(project.cluster),
                    TlsText::tr("copy %1 from any of its hosts").arg(tlsAuthorityFile(project.cluster)));
    if (QFile present(path); !replaces && present.exists()) {
        if (present.open(QIODevice::ReadOnly) && present.read(certificate.size() + 1) == certificate)
            return {};
        return fail(ErrorKind::Usage, TlsText::tr("%1 is there already and is not overwritten").arg(path),
                    TlsText::tr("choose another name, or move it away"));
    }
    QSaveFile file(path);
    if (!file.open(QIODevice::WriteOnly) || file.write(certificate) != certificate.size() || !file.commit())
        return fail(ErrorKind::Io, TlsText::tr("%1 cannot be written: %2").arg(path, file.errorString()));
    return {};
}

} // namespace howdah
