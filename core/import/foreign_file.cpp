#include "core/import/foreign_file.h"

#include "core/base/unicode.h"
#include "core/import/import_text.h"
#include "core/project/file/yaml_parser.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

namespace howdah::importing {

namespace {

/// Ansible takes a folder, a file without an ending, or one of YAML or JSON; the first that is there.
const QStringList &endings()
{
    static const QStringList known{QString(), QStringLiteral(".yml"), QStringLiteral(".yaml"), QStringLiteral(".json")};
    return known;
}

/// Hidden files, backups of editors and what has another ending are none of Ansible's.
void collect(const QString &folder, QStringList &paths)
{
    const QDir dir(folder);
    for (const QFileInfo &entry : dir.entryInfoList(QDir::AllEntries | QDir::NoDotAndDotDot, QDir::Name)) {
        const QString ending = entry.suffix().isEmpty() ? QString() : QLatin1Char('.') + entry.suffix();
        if (entry.fileName().endsWith(QLatin1Char('~')))
            continue;
        if (entry.isDir() && ending.isEmpty() && !entry.isSymLink())
            collect(entry.filePath(), paths);
        else if (entry.isFile() && endings().contains(ending))
            paths << entry.filePath();
    }
}

} // namespace

Result<ForeignFile> readForeignFile(const QString &path)
{
    const auto failed = [&](const QString &cause) {
        return fail(ErrorKind::Io, ImportText::tr("could not read %1: %2").arg(path, cause));
    };
    if (QFileInfo(path).isDir())
        return fail(
            ErrorKind::Io, ImportText::tr("could not read %1: it is a directory").arg(path),
            ImportText::tr(
                "Specify the inventory file in that directory. Its group_vars and host_vars are read automatically."));
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return failed(file.errorString());
    ForeignFile read{path, withLineFeeds(file.read(yamlSizeLimit + 1))};
    if (file.error() != QFileDevice::NoError)
        return failed(file.errorString());
    if (read.text.size() > yamlSizeLimit)
        return fail(errorAt(path, {}, ImportText::tr("the file exceeds the size limit of %1 bytes").arg(yamlSizeLimit),
                            ImportText::tr("Check that this is the right file. From a large inventory, only the "
                                           "cluster's groups and their variables are needed.")));
    return read;
}

Result<std::vector<ForeignFile>> variablesBeside(const QString &inventory, const QString &folder, const QString &name)
{
    if (name.contains(QLatin1Char('/'))) // a host may be called anything, and leads nowhere else
        return std::vector<ForeignFile>();
    // Said as the inventory was named: "hosts.cfg" has "group_vars/all.yml", and no path of this computer.
    const QString place =
        inventory.contains(QLatin1Char('/')) ? QFileInfo(inventory).path() + QLatin1Char('/') : QString();
    QStringList paths;
    for (const QString &ending : endings()) {
        const QString path = place + folder + QLatin1Char('/') + name + ending;
        const QFileInfo found(path);
        if (!found.exists())
            continue;
        if (found.isDir())
            collect(path, paths);
        else
            paths << path;
        break;
    }
    std::vector<ForeignFile> files;
    for (const QString &path : paths) {
        Result<ForeignFile> read = readForeignFile(path);
        if (!read)
            return fail(read.error());
        files.push_back(std::move(*read));
    }
    return files;
}

bool isVault(const ForeignFile &file)
{
    return file.text.startsWith("$ANSIBLE_VAULT");
}

} // namespace howdah::importing
