#include "core/plan/package_folder.h"

#include "core/base/amount.h"
#include "core/base/whole_file.h"
#include "core/plan/plan_text.h"

#include <QCryptographicHash>
#include <QDir>
#include <QDirIterator>
#include <QFile>

#include <algorithm>

namespace howdah {

Result<std::vector<CarriedFile>> readPackageFolder(const QString &folder)
{
    constexpr qint64 folderLimit = qint64{2} << 30U; // all files are held in memory
    qint64 total = 0;
    std::vector<CarriedFile> files;
    QDirIterator it(folder,
                    {QStringLiteral("*.deb"), QStringLiteral("*.rpm"), QStringLiteral("*.xml"),
                     QStringLiteral("*.xml.*"), QStringLiteral("*.sqlite.*")},
                    QDir::Files, QDirIterator::Subdirectories);
    while (it.hasNext()) {
        QFile file(it.next());
        if (!file.open(QIODevice::ReadOnly))
            return fail(ErrorKind::Io,
                        PlanText::tr("could not read file %2 in %1 (packages.folder): %3")
                            .arg(folder, it.fileName(), file.errorString()),
                        PlanText::tr("give your account read access to the file"));
        total += file.size();
        if (total > folderLimit)
            return fail(ErrorKind::Io,
                        PlanText::tr("the packages in %1 (packages.folder) exceed the size limit of %2")
                            .arg(folder, bytesText(folderLimit)),
                        PlanText::tr("remove the packages that the hosts do not need"));
        const Result<QByteArray> content = readWholeFile(file, folderLimit);
        if (!content)
            return fail(content.error());
        CarriedFile one{QDir(folder).relativeFilePath(file.fileName()), *content, {}};
        one.sha256 = QCryptographicHash::hash(one.content, QCryptographicHash::Sha256).toHex();
        files.push_back(std::move(one));
    }
    std::sort(files.begin(), files.end(),
              [](const CarriedFile &one, const CarriedFile &other) { return one.name < other.name; });
    const auto has = [&](const char *end) {
        return std::any_of(files.begin(), files.end(),
                           [&](const CarriedFile &file) { return file.name.endsWith(QLatin1String(end)); });
    };
    if (!has(".deb") && !has(".rpm"))
        return fail(ErrorKind::Io, PlanText::tr("%1 (packages.folder) contains no packages").arg(folder),
                    PlanText::tr("put the .deb or .rpm files of all packages and their dependencies in that folder"));
    const bool hasIndex = std::any_of(files.begin(), files.end(), [](const CarriedFile &file) {
        return file.name == QLatin1String("repodata/repomd.xml");
    });
    if (has(".rpm") && !hasIndex)
        return fail(ErrorKind::Io,
                    PlanText::tr("%1 (packages.folder) contains RPM files but no repository metadata").arg(folder),
                    PlanText::tr("create the metadata on a host with dnf: createrepo_c %1").arg(folder));
    return files;
}

bool hasPackage(const std::vector<CarriedFile> &files, const QString &package)
{
    return std::any_of(files.begin(), files.end(), [&](const CarriedFile &file) {
        return file.name.section(QLatin1Char('/'), -1).startsWith(package + QLatin1Char('_'));
    });
}

} // namespace howdah
