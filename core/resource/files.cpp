#include "core/resource/files.h"

#include "core/base/text_diff.h"
#include "core/resource/originals.h"
#include "core/resource/resource_text.h"
#include "core/tools/host_script.h"

namespace howdah {

namespace {

QString octal(int mode)
{
    return QStringLiteral("%1").arg(mode, 4, 8, QLatin1Char('0'));
}

QByteArrayList linesWithoutComments(const Secret &content)
{
    QByteArrayList lines = content.reveal().split('\n');
    lines.removeIf([](const QByteArray &line) {
        const QByteArray text = line.trimmed();
        return text == "#" || text.startsWith("# ") || text.startsWith("// ");
    });
    return lines;
}

/// Comments in Howdah's own files do not count: rewording one must not reload or restart a service.
bool hasContent(const FileFact &found, const Secret &wanted)
{
    return found.content
           && (*found.content == wanted
               || (originals::hasHeader(found)
                   && linesWithoutComments(*found.content) == linesWithoutComments(wanted)));
}

bool isAsWanted(const ManagedFile &wanted, const FileFact &found)
{
    return found.kind == FileKind::File && hasContent(found, wanted.content) && found.owner == wanted.owner
           && found.group == wanted.group && found.mode == wanted.mode;
}

QString shownText(const Secret &content)
{
    const QByteArray &bytes = content.reveal();
    return bytes.contains('\0') ? ResourceText::tr("(%1 bytes of binary data)\n").arg(bytes.size())
                                : QString::fromUtf8(bytes);
}

FileDiff diffOf(const ManagedFile &wanted, const FileFact &found)
{
    FileDiff diff{wanted.path, found.content ? shownText(*found.content) : QString(), shownText(wanted.content), {}};
    diff.unified = unifiedDiff(diff.before, diff.after);
    if (diff.unified.isEmpty() && found.kind == FileKind::File)
        diff.unified =
            QStringLiteral("-%1:%2 %3\n+%4:%5 %6\n")
                .arg(found.owner, found.group, octal(found.mode), wanted.owner, wanted.group, octal(wanted.mode));
    return diff;
}

QString keptLine(const QString &path)
{
    return ResourceText::tr("keep the original of %1 in %2").arg(path, originals::directory);
}

Command writeCommand(const std::vector<ManagedFile> &files, const char *script, QStringList shown)
{
    QStringList args;
    QByteArray stream;
    for (const ManagedFile &file : files) {
        args << file.path << file.owner + QLatin1Char(':') + file.group << octal(file.mode)
             << QString::number(file.content.reveal().size()) << file.check;
        stream += file.content.reveal();
        shown << ResourceText::tr("write %1 (%2:%3, %4, %5 bytes)%6")
                     .arg(file.path, file.owner, file.group, octal(file.mode))
                     .arg(file.content.reveal().size())
                     .arg(file.check.isEmpty() ? QString()
                                               : ResourceText::tr(" after validation with %1").arg(file.check));
    }
    return Command::script(hostScript(script), args)
        .withSecretInput(Secret(std::move(stream)))
        .shownAs(shown.join(QLatin1Char('\n')));
}

/// `foreign` are the paths whose originals the facts show. Only root can keep them, so for another writer that is a command of its own.
std::vector<Command> replaceCommands(const std::vector<ManagedFile> &files, const QStringList &foreign,
                                     const QString &writer)
{
    QStringList shown;
    for (const QString &path : foreign)
        shown << keptLine(path);
    if (writer == QLatin1String("root"))
        return {writeCommand(files, "write_files_keeping_originals.sh", shown)};
    std::vector<Command> commands;
    if (!foreign.isEmpty())
        commands.push_back(
            Command::script(hostScript("keep_originals.sh"), foreign).shownAs(shown.join(QLatin1Char('\n'))));
    commands.push_back(writeFilesCommand(files).as(writer));
    return commands;
}

} // namespace

Check Files::check(const HostFacts &facts) const
{
    std::vector<ManagedFile> differing;
    Change change;
    QStringList verbs;
    QStringList foreign;
    for (const ManagedFile &wanted : files) {
        const FileFact &found = facts.file(wanted.path);
        if (isAsWanted(wanted, found))
            continue;
        if (found.kind == FileKind::Directory || found.kind == FileKind::Other)
            return Blocked{
                refusal("path-conflict",
                        ResourceText::tr("cannot write %1 on %2: not a regular file").arg(wanted.path, facts.host),
                        ResourceText::tr("move the file aside and plan again"))};
        differing.push_back(wanted);
        change.diffs.push_back(diffOf(wanted, found));
        if (originals::isExpected(wanted.path, found)) {
            foreign << wanted.path;
            verbs << ResourceText::tr("Change %1 (original kept in %2)").arg(wanted.path, originals::directory);
        } else {
            verbs << (found.kind == FileKind::Absent ? ResourceText::tr("Create %1") : ResourceText::tr("Change %1"))
                         .arg(wanted.path);
        }
    }
    if (differing.empty())
        return Unchanged{QStringLiteral("all files are up to date")};
    change.onlyWritesFiles = true;
    change.summary = verbs.join(QStringLiteral(", "));
    change.commands = replaceCommands(differing, foreign, writer);
    return change;
}

Command writeFilesCommand(const std::vector<ManagedFile> &files)
{
    return writeCommand(files, "write_files_only.sh", {});
}

} // namespace howdah
