#include "app/howdahctl/command_words.h"

#include "core/project/near_words.h"

#include <algorithm>

namespace howdah::ctl {

namespace {

const usage::Command *subcommandOf(const usage::Command &command, const QString &name)
{
    const auto found = std::ranges::find(command.commands, name, &usage::Command::name);
    return found == command.commands.end() ? nullptr : &*found;
}

} // namespace

QStringList inParserOrder(const usage::Command &program, QStringList words)
{
    if (words.value(0) == u"help")
        return words.mid(1) << QStringLiteral("--help");
    const usage::Command *command = subcommandOf(program, words.value(0));
    if (command == nullptr || words.size() < 3 || words[1].startsWith(u'-') || words[2].startsWith(u'-'))
        return words;
    const bool beginsWithAction = !command->commands.empty();
    const QStringList actions = command->places.size() > 1 ? command->places[1].choice : QStringList();
    const auto isAction = [&](const QString &word) {
        return beginsWithAction ? subcommandOf(*command, word) != nullptr : actions.contains(word);
    };
    if (isAction(words[1]) != isAction(words[2]) && isAction(words[1]) != beginsWithAction)
        words.swapItemsAt(1, 2);
    return words;
}

QString optionSuggestion(const usage::Command &program, const QStringList &words)
{
    const usage::Command *command = &program;
    for (const QString &word : words) {
        if (const usage::Command *below = subcommandOf(*command, word))
            command = below;
    }
    QStringList known;
    for (const usage::Argument &option : command->options)
        known += option.names;
    for (const QString &word : words) {
        const QString name = word.section(u'=', 0, 0);
        if (!name.startsWith(u"--") || known.contains(name))
            continue;
        const QString near = nearestWord(name, known);
        return near.isEmpty() ? near : QStringLiteral("unknown option %1: did you mean %2?").arg(name, near);
    }
    return {};
}

} // namespace howdah::ctl
