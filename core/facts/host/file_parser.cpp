#include "core/facts/host/file_parser.h"

#include "core/facts/facts_text.h"
#include "core/facts/sections.h"

#include <algorithm>

namespace howdah {

namespace {

constexpr int entriesOfARecord = 9;

FileKind kindOf(const QByteArray &letter)
{
    if (letter == "f")
        return FileKind::File;
    if (letter == "d")
        return FileKind::Directory;
    if (letter == "l")
        return FileKind::Link;
    return FileKind::Other;
}

using Contents = QMap<QByteArray, QByteArray>;

/// No path holds a NUL, and no line a line end: so nothing in a file can pass for the content of another.
Contents contentsByPath(const QByteArray &lines)
{
    Contents contents;
    for (qsizetype at = 0; at < lines.size();) {
        const qsizetype nul = lines.indexOf('\0', at);
        const qsizetype colon = nul < 0 ? -1 : lines.indexOf(':', nul);
        const qsizetype end = colon < 0 ? -1 : lines.indexOf('\n', colon);
        if (end < 0)
            break;
        QByteArray &content = contents[lines.mid(at, nul - at)];
        if (lines.mid(nul + 1, colon - nul - 1) == "0") // a path may be asked for twice
            content.clear();
        content += lines.mid(colon + 1, end - colon);
        at = end + 1;
    }
    return contents;
}

Result<FileFact> parseRecord(const QByteArray &section, const QByteArrayList &record, const Contents &contents)
{
    bool modeIsNumber = false;
    bool sizeIsNumber = false;
    FileFact file;
    file.kind = kindOf(record[1]);
    file.mode = record[2].toInt(&modeIsNumber, 8);
    file.owner = text(record[3]);
    file.group = text(record[4]);
    file.size = record[5].toLongLong(&sizeIsNumber);
    file.linkTarget = text(record[6]);
    file.empty = record[7] == "empty";
    if (!modeIsNumber || !sizeIsNumber || (record[8] != "." && record[8] != "!"))
        return brokenSection(section, QStringLiteral("malformed record"), record[0]);
    const QByteArray content = contents.value(record[0]);
    if (record[8] == "." && (content.size() == file.size || content.size() - 1 == file.size))
        file.content = Secret(content.left(file.size));
    return file;
}

bool saysAbsent(const QByteArray &error)
{
    return error.endsWith(": No such file or directory") || error.endsWith(": Not a directory");
}

} // namespace

Result<> parseFiles(const QByteArray &section, const QByteArrayList &asked, const QByteArray &records,
                    const QByteArray &content, const QByteArray &errors, QMap<QString, FileFact> &files)
{
    if (const std::optional<QString> message = noAnswerIn(errors))
        return fail(
            ErrorKind::Parse, FactsText::tr("could not read files on the host: %1").arg(*message),
            FactsText::tr("Check whether the host is overloaded or a file system is not responding, then try again."));
    const QByteArrayList found = entries(records);
    if (found.size() % entriesOfARecord != 0)
        return brokenSection(section, QStringLiteral("incomplete record"), found.isEmpty() ? "" : found.last());
    const Contents contents = contentsByPath(content);
    QByteArrayList missing = asked;
    for (qsizetype i = 0; i < found.size(); i += entriesOfARecord) {
        const QByteArrayList record = found.mid(i, entriesOfARecord);
        const Result<FileFact> file = parseRecord(section, record, contents);
        if (!file)
            return fail(file.error());
        if (!missing.removeOne(record[0]))
            return brokenSection(section, QStringLiteral("unexpected path"), record[0]);
        files.insert(text(record[0]), *file);
    }

    // Absence must be said, once for each path: a find that was ended, or is not there, says nothing.
    qsizetype absences = 0;
    for (const QByteArray &error : lines(errors)) {
        if (saysAbsent(error)) {
            ++absences;
            continue;
        }
        const auto named = [&](const QByteArray &path) { return error.contains("'" + path + "': "); };
        const auto path = std::find_if(missing.begin(), missing.end(), named);
        if (path != missing.end()) {
            FileFact file;
            file.kind = FileKind::Other;
            file.empty = false;
            file.problem = text(error.mid(error.lastIndexOf(": ") + 2));
            files.insert(text(*path), file);
            missing.erase(path);
        }
    }
    if (missing.size() > absences)
        return brokenSection(section, QStringLiteral("some paths were not checked"), errors);
    for (const QByteArray &path : missing)
        files.insert(text(path), FileFact());
    return {};
}

} // namespace howdah
