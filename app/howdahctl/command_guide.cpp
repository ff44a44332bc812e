#include "app/howdahctl/command_guide.h"

#include "app/howdahctl/arguments.h"
#include "app/howdahctl/own_usage.h"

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

/// "  -o, --output text|json      Output format". CLI11's own form has the notation of its validators.
std::string optionLine(const CLI::Option &option)
{
    const usage::Argument argument = argumentOf(option);
    QString head = QStringLiteral("  ") + argument.names.join(QStringLiteral(", "));
    if (!argument.choice.isEmpty())
        head += u' ' + argument.choice.join(u'|');
    else if (!option.get_positional() && !argument.value.isEmpty())
        head += u' ' + argument.value;
    QString help = argument.help;
    for (const CLI::Option *needed : option.get_needs()) {
        if (const QString name = QString::fromStdString(needed->get_name()); !help.contains(name))
            help += QStringLiteral("; requires ") + name;
    }
    if (argument.isRequired)
        help += QStringLiteral(" (required)");
    constexpr int column = 30;
    head = head.size() + 2 > column ? head + u'\n' + QString(column, u' ') : head.leftJustified(column);
    return (head + help + u'\n').toStdString();
}

/// CLI11 lists groups and commands in the order of their definition.
class GuideFormatter final : public CLI::Formatter {
public:
    std::string make_help(const CLI::App *app, std::string name, CLI::AppFormatMode mode) const override
    {
        std::string places;
        std::string own;
        std::string common;
        for (const CLI::Option *option : app->get_options()) {
            const bool isCommon =
                option->get_group() == commonGroup || (option == app->get_help_ptr() && app->get_parent() != nullptr);
            (option->get_positional() ? places : isCommon ? common : own) += optionLine(*option);
        }
        const auto section = [](const std::string &title, const std::string &lines) {
            return lines.empty() ? lines : "\n" + title + ":\n" + lines;
        };
        return make_description(app) + make_usage(app, name) + section("Arguments", places) + section("Options", own)
               + section(commonGroup, common) + make_subcommands(app, mode) + "\n" + app->get_footer() + "\n";
    }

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

void useFormatter(CLI::App &app, const std::shared_ptr<GuideFormatter> &formatter)
{
    app.formatter(formatter);
    for (CLI::App *command : app.get_subcommands([](const CLI::App *) { return true; }))
        useFormatter(*command, formatter);
}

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
    useFormatter(app, std::make_shared<GuideFormatter>());
    app.footer(exitCodes
               + "\n\nExamples:\n  howdahctl new prod.howdah\n  howdahctl deploy prod.howdah\n"
                 "  howdahctl status prod.howdah\n  howdahctl help restore\n  howdahctl manual --search failover");
}

} // namespace howdah::ctl
