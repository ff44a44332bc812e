#include "core/base/whole_file.h"

#include "core/base/amount.h"

#include <QCoreApplication>

namespace howdah {

namespace {

struct FileText {
    Q_DECLARE_TR_FUNCTIONS(howdah::WholeFile)
};

} // namespace

Result<QByteArray> readWholeFile(QFile &file, qint64 limit)
{
    constexpr qint64 chunkSize = qint64{64} * 1024;
    const auto tooLarge = [&] {
        return fail(ErrorKind::Io,
                    FileText::tr("could not read %1: the file exceeds the size limit of %2")
                        .arg(file.fileName(), bytesText(limit)),
                    FileText::tr("check that this is the right file"));
    };
    if (file.size() > limit)
        return tooLarge();
    QByteArray content;
    content.reserve(file.size());
    // Pipes and devices have no size.
    for (QByteArray chunk = file.read(chunkSize); !chunk.isEmpty(); chunk = file.read(chunkSize)) {
        content += chunk;
        if (content.size() > limit)
            return tooLarge();
    }
    if (file.error() != QFileDevice::NoError)
        return fail(ErrorKind::Io, FileText::tr("could not read %1: %2").arg(file.fileName(), file.errorString()));
    return content;
}

} // namespace howdah
