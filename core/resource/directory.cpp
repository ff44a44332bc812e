#include "core/resource/directory.h"

#include "core/resource/resource_text.h"
#include "core/tools/host_script.h"

namespace howdah {

namespace {

/// Root touches nothing here but the name itself; what follows a link is done with the rights of the account that may have put it there.
std::vector<Command> madeByOwner(const Directory &wanted, const FileFact &found, const QString &octal)
{
    const QString ownership = wanted.owner + QLatin1Char(':') + wanted.group;
    std::vector<Command> commands;
    if (found.kind == FileKind::Directory && (found.owner != wanted.owner || found.group != wanted.group))
        commands.push_back(
            Command::program({QStringLiteral("chown"), QStringLiteral("--no-dereference"), ownership, wanted.path}));
    commands.push_back(
        Command::program({QStringLiteral("install"), QStringLiteral("-d"), QStringLiteral("-m"), octal, wanted.path})
            .as(wanted.maker));
    return commands;
}

Command madeByRoot(const Directory &wanted, const QString &octal)
{
    const Command install =
        Command::program({QStringLiteral("install"), QStringLiteral("-d"), QStringLiteral("-o"), wanted.owner,
                          QStringLiteral("-g"), wanted.group, QStringLiteral("-m"), octal, wanted.path});
    if (wanted.owner == u"root")
        return install;
    return Command::script(hostScript("make_directory.sh"), {wanted.owner + u':' + wanted.group, octal, wanted.path})
        .shownAs(install.shellWords());
}

} // namespace

Check Directory::check(const HostFacts &facts) const
{
    // install(1) leaves setgid alone, which is somebody's choice and does no harm.
    constexpr int setgid = 02000;
    const FileFact &found = facts.file(path);
    if (found.kind == FileKind::Directory && found.owner == owner && found.group == group
        && (found.mode & ~setgid) == mode)
        return Unchanged{QStringLiteral("%1 exists").arg(path)};
    // Owner and mode would land on its target, which the facts do not show: such a plan would never become empty.
    if (found.kind == FileKind::Link)
        return Blocked{refusal(
            "path-conflict",
            ResourceText::tr("%1 on %2 is a symbolic link to %3").arg(path, facts.host, found.linkTarget),
            ResourceText::tr("specify the link's target in the project, or replace %1 with a directory").arg(path))};
    if (!found.problem.isEmpty())
        return Blocked{refusal("host-unreadable",
                               ResourceText::tr("could not access %1 on %2: %3").arg(path, facts.host, found.problem),
                               ResourceText::tr("make the path accessible to root and plan again"))};
    if (found.kind != FileKind::Absent && found.kind != FileKind::Directory)
        return Blocked{refusal("path-conflict",
                               ResourceText::tr("%1 on %2 is a file, not a directory").arg(path, facts.host),
                               ResourceText::tr("move the file aside and plan again"))};

    const QString octal = QStringLiteral("%1").arg(mode, 4, 8, QLatin1Char('0'));
    Change change;
    change.summary =
        found.kind == FileKind::Absent
            ? ResourceText::tr("Create %1 (%2, %3)").arg(path, owner, octal)
            : ResourceText::tr("Set the owner of %1 to %2:%3 and its mode to %4").arg(path, owner, group, octal);
    if (maker != QLatin1String("root"))
        change.commands = madeByOwner(*this, found, octal);
    else
        change.commands.push_back(madeByRoot(*this, octal));
    return change;
}

} // namespace howdah
