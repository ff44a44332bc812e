#include "core/project/file/project_file.h"

#include "core/base/unicode.h"
#include "core/project/file/project_reader.h"
#include "core/project/file/project_writer.h"
#include "core/project/file/reader_text.h"
#include "core/project/file/yaml_parser.h"
#include "core/project/file/yaml_writer.h"

#include <QFile>
#include <QSaveFile>

namespace howdah {

namespace {

const auto formatKey = QStringLiteral("howdah");

tl::unexpected<Error> notAProject(const QString &fileName, YamlPosition position, const QString &what)
{
    return fail(errorAt(fileName, position, what,
                        ReaderText::tr("A project file begins with \"howdah: %1\". Create one with `howdahctl new`.")
                            .arg(projectFormat)));
}

Result<int> formatOf(const YamlValue &document, const QString &fileName)
{
    if (document.kind == YamlValue::Kind::Null)
        return notAProject(fileName, {}, ReaderText::tr("the file is empty"));
    if (document.kind != YamlValue::Kind::Map)
        return notAProject(fileName, document.position, ReaderText::tr("the file is not a YAML map of settings"));
    const YamlValue *format = document.find(formatKey);
    if (format == nullptr)
        return notAProject(fileName, document.position, ReaderText::tr("the key \"howdah\" is missing"));
    bool ok = false;
    const int number = format->text.toInt(&ok, 10);
    if (!ok || number < 1)
        return notAProject(fileName, format->position,
                           ReaderText::tr("\"howdah\" must be the file format version number"));
    return number;
}

Result<Project> without(Result<ProjectReading> reading, Purpose purpose)
{
    if (!reading)
        return fail(reading.error());
    for (const ReadFault &fault : reading->faults) {
        if (isInTheWay(fault.finding, purpose))
            return fail(fault.error);
    }
    return std::move(reading->project);
}

} // namespace

std::vector<Finding> findingsOf(const ProjectReading &reading)
{
    std::vector<Finding> findings;
    for (const ReadFault &fault : reading.faults)
        findings.push_back(fault.finding);
    return findings;
}

Result<ProjectReading> readProjectText(const QByteArray &text, const QString &fileName, OmittedKeys omitted)
{
    const Result<YamlValue> document = parseYaml(withLineFeeds(text), fileName);
    if (!document)
        return fail(document.error());
    const Result<int> format = formatOf(*document, fileName);
    if (!format)
        return fail(format.error());
    switch (*format) {
    case 1: return readProjectDocument(upgradeFormat1(*document, omitted), fileName);
    case projectFormat: return readProjectDocument(*document, fileName);
    default:
        return fail(
            errorAt(fileName, document->find(formatKey)->position,
                    ReaderText::tr("the file has format version %1, but this version of Howdah supports only up to %2")
                        .arg(*format)
                        .arg(projectFormat),
                    ReaderText::tr("Open the file with a newer version of Howdah.")));
    }
}

Result<ProjectReading> readProject(const QString &fileName)
{
    QFile file(fileName);
    if (!file.open(QIODevice::ReadOnly))
        return fail(ErrorKind::Io, ReaderText::tr("%1: could not read the file: %2").arg(fileName, file.errorString()));
    // One byte past the limit is enough for the parser to refuse; the rest of a disk image stays unread.
    const QByteArray text = file.read(yamlSizeLimit + 1);
    if (file.error() != QFileDevice::NoError)
        return fail(ErrorKind::Io, ReaderText::tr("%1: could not read the file: %2").arg(fileName, file.errorString()));
    return readProjectText(text, fileName);
}

Result<Project> parseProject(const QByteArray &text, const QString &fileName, Purpose purpose)
{
    return without(readProjectText(text, fileName), purpose);
}

Result<Project> parseDeployedProject(const QByteArray &text, const QString &fileName)
{
    return without(readProjectText(text, fileName, OmittedKeys::FormerDefaults), Purpose::Deploy);
}

Result<Project> loadProject(const QString &fileName, Purpose purpose)
{
    return without(readProject(fileName), purpose);
}

QByteArray formatProject(const Project &project)
{
    return writeYaml(projectDocument(project));
}

Result<> saveProject(const Project &project, const QString &fileName)
{
    return saveProjectText(formatProject(project), fileName);
}

Result<> saveProjectText(const QByteArray &text, const QString &fileName)
{
    QSaveFile file(fileName);
    if (!file.open(QIODevice::WriteOnly) || file.write(text) != text.size() || !file.commit())
        return fail(ErrorKind::Io, ReaderText::tr("%1: could not write the file: %2").arg(fileName, file.errorString()),
                    ReaderText::tr("The file was not changed."));
    return {};
}

} // namespace howdah
