#include "app/howdahctl/command_guide.h"

#include "core/base/task_table.h"

#include <QStringList>

#include <algorithm>
#include <string>

namespace howdah::ctl {

namespace {

/// The first word of the row's command.
std::string commandNameOf(const TaskRow &row)
{
    const std::string command = row.command;
    return command.substr(0, command.find(' '));
}

/// CLI11 lists groups and commands in the order of their definition.
class GuideFormatter final : public CLI::Formatter {
public:
    std::string make_subcommands(const CLI::App *app, CLI::AppFormatMode) const override
    {
        std::string text;
        std::string group;
        for (const CLI::App *command : commandsInGuideOrder(*app)) {
            if (command->get_group() != group)
                text += "\n" + command->get_group() + ":\n";
            group = command->get_group();
            text += make_subcommand(command);
        }
        return text;
    }
};

} // namespace

std::vector<const CLI::App *> commandsInGuideOrder(const CLI::App &app)
{
    std::vector<const CLI::App *> commands = app.get_subcommands([](const CLI::App *) { return true; });
    const auto position = [rows = taskTable()](const CLI::App *command) {
        return std::ranges::find(rows, command->get_name(), commandNameOf) - rows.begin();
    };
    if (app.get_parent() == nullptr)
        std::ranges::stable_sort(commands, {}, position);
    return commands;
}

void addCommandGuide(CLI::App &app)
{
    const std::string exitCodes = app.get_footer();
    for (const TaskRow &row : taskTable()) {
        for (const QString &example : QString::fromLatin1(row.examples).split(u'\n', Qt::SkipEmptyParts)) {
            CLI::App *command = app.get_subcommand(commandNameOf(row));
            // A command without notes of its own inherits the program's.
            std::string notes = command->get_footer() == exitCodes ? std::string() : command->get_footer();
            if (command->get_group() != row.group)
                notes += notes.empty() ? "Examples:" : "\n\nExamples:";
            command->group(row.group)->footer(notes.append("\n  howdahctl ").append(example.toStdString()));
        }
    }
    app.formatter(std::make_shared<GuideFormatter>());
    app.footer(exitCodes
               + "\n\nExamples:\n  howdahctl new prod.howdah\n  howdahctl deploy prod.howdah\n"
                 "  howdahctl status prod.howdah\n  howdahctl restore --help\n  howdahctl manual troubleshooting");
}

} // namespace howdah::ctl
