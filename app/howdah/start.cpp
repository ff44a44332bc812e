#include "app/howdah/start.h"

#include "app/howdah/windows.h"
#include "app/usage/usage.h"

#include <QCommandLineParser>

#include <algorithm>
#include <set>
#include <string_view>

namespace howdah {

namespace {

usage::Argument argumentOf(const QCommandLineOption &option)
{
    usage::Argument argument{{}, option.valueName().toUpper(), {}, option.description()};
    for (const QString &name : option.names())
        argument.names << (name.size() > 1 ? QStringLiteral("--") : QStringLiteral("-")) + name;
    return argument;
}

} // namespace

bool onlyTells(int argc, char **argv)
{
    const std::set<std::string_view> words{"-h", "--help", "--help-all", "-v", "--version", "--man", "--complete"};
    return std::any_of(argv + 1, argv + argc, [&](const char *word) { return words.contains(word); });
}

std::optional<Start> readStart()
{
    const QString file = QStringLiteral("file");
    const QString stepKind = QStringLiteral("name");
    const QCommandLineOption knownHosts(QStringLiteral("known-hosts"),
                                        QObject::tr("Known hosts file (default: ~/.ssh/known_hosts)."), file);
    const QCommandLineOption secrets(QStringLiteral("secrets"),
                                     QObject::tr("Secrets file (mode 0600) to use instead of the keychain."), file);
    const QCommandLineOption step(
        QStringLiteral("step"),
        QObject::tr("Step to start at: %1.").arg(Windows::stepNames().join(QStringLiteral(", "))), stepKind);
    const QString projects = QObject::tr("Project files to open.");

    QCommandLineParser parser;
    parser.setApplicationDescription(
        QObject::tr("Deploy and operate highly available PostgreSQL clusters on your own hosts."));
    const QList<QCommandLineOption> told{parser.addHelpOption(), parser.addVersionOption()};
    parser.addOptions({knownHosts, secrets, step});
    parser.addPositionalArgument(QStringLiteral("project"), projects, QStringLiteral("[project.howdah…]"));

    usage::Command command{QCoreApplication::applicationName(), parser.applicationDescription()};
    command.places.push_back({{QStringLiteral("project")}, usage::projectFile, {}, projects, false, true});
    for (const QCommandLineOption &option : told + QList{knownHosts, secrets, step})
        command.options.push_back(argumentOf(option));
    command.options.back().choice = Windows::stepNames();
    if (usage::answers(command))
        return std::nullopt;

    parser.process(QCoreApplication::arguments());
    ui::Access access;
    access.knownHostsFile = parser.value(knownHosts);
    access.secretsFile = parser.value(secrets);
    return Start{parser.positionalArguments(), parser.value(step), access};
}

} // namespace howdah
