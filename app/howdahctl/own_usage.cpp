#include "app/howdahctl/own_usage.h"

#include "app/howdahctl/arguments.h"
#include "app/howdahctl/command_guide.h"

#include "core/base/home_path.h"
#include "core/manual/manual.h"
#include "core/project/file/project_file.h"
#include "core/project/required_secrets.h"

#include <QDir>
#include <QRegularExpression>

namespace howdah::ctl {

namespace {

QString text(const std::string &words)
{
    return QString::fromStdString(words);
}

/// As a shell hands it over: quoted, and with ~ for the home.
QString fileOf(QString word)
{
    static const QRegularExpression quotes(QStringLiteral(R"(["']|\\(?=.))"));
    return expandHome(word.remove(quotes));
}

} // namespace

usage::Argument argumentOf(const CLI::Option &option)
{
    usage::Argument argument;
    for (const std::string &name : option.get_snames())
        argument.names << QLatin1Char('-') + text(name);
    for (const std::string &name : option.get_lnames())
        argument.names << QLatin1String("--") + text(name);
    if (option.get_positional())
        argument.names = {text(option.get_name(true))};
    // "TEXT:{text,json}", "INT:POSITIVE"
    static const QRegularExpression choice(QStringLiteral("\\{([^}]*)\\}"));
    const QString type = text(option.get_type_name());
    argument.value = option.get_items_expected_max() == 0 ? QString() : type.section(QLatin1Char(':'), 0, 0);
    argument.choice = choice.match(type).captured(1).split(QLatin1Char(','), Qt::SkipEmptyParts);
    argument.help = text(option.get_description());
    argument.isRequired = option.get_required();
    argument.isRepeated = option.get_items_expected_max() > 1;
    return argument;
}

usage::Command usageOf(const CLI::App &app)
{
    usage::Command command{text(app.get_name()), text(app.get_description()), {}, {}, text(app.get_footer()), {},
                           text(app.get_group())};
    for (const CLI::Option *option : app.get_options())
        (option->get_positional() ? command.places : command.options).push_back(argumentOf(*option));
    for (const CLI::App *below : commandsInGuideOrder(app))
        command.commands.push_back(usageOf(*below));
    return command;
}

QStringList namesOfKind(const QString &kind, const QStringList &places)
{
    if (kind == QLatin1String(pageKind))
        return manualPages();
    const Result<Project> project = loadProject(fileOf(places.value(0)), Purpose::Tend);
    if (!project)
        return {};
    QStringList names;
    if (kind == QLatin1String(memberKind) || kind == QLatin1String(hostKind)) {
        for (const Host &host : project->hosts) {
            if (kind == QLatin1String(hostKind) || host.roles.contains(Role::Postgres))
                names << host.name;
        }
    } else if (kind == QLatin1String(databaseKind)) {
        for (const Database &database : project->postgres.databases)
            names << database.name;
    } else if (kind == QLatin1String(secretKind)) {
        for (const RequiredSecret &secret : requiredSecrets(*project))
            names << secret.name;
    }
    return names;
}

} // namespace howdah::ctl
