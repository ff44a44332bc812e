// What scripts rely on when they call howdahctl: its commands, their options, and what it ends with. See tests/cases/promises/README.md.

#include "app/howdahctl/exit_code.h"
#include "tests/support/promised_fields.h"
#include "tests/support/source_path.h"
#include "tests/unit/howdahctl/run_howdahctl.h"

#include <gtest/gtest.h>

#include <QFile>
#include <QMap>
#include <QRegularExpression>
#include <QTemporaryDir>

namespace howdah::test::promises_test {
namespace {

/// An option or a positional argument.
struct Argument {
    bool takesValue = false;
    bool isRequired = false;
    QStringList words{}; ///< where there is a choice
};

using Known = QMap<QString, Argument>;

/// "  -o, --output text|json      Output format (required)"
Known argumentsIn(const QString &help)
{
    static const QRegularExpression line(
        QStringLiteral(R"(^  (-*\w[\w-]*(?:, -+[\w-]+)*)( [A-Z][^\s|]+| (\S+\|\S+))?(?:\n {3,})?.*?( \(required\))?$)"),
        QRegularExpression::MultilineOption);
    Known known;
    for (auto each = line.globalMatch(help.section("\nExamples:\n", 0, 0)); each.hasNext();) {
        const QRegularExpressionMatch found = each.next();
        const QStringList words = found.captured(3).split('|', Qt::SkipEmptyParts);
        for (const QString &name : found.captured(1).split(','))
            known.insert(name.trimmed(), {!found.captured(2).isEmpty(), !found.captured(4).isEmpty(), words});
    }
    return known;
}

/// "--output={text,json}": all of that must still be so. Returns the name.
QString expectArgument(const QString &promised, const Known &known, const std::string &command)
{
    const QString name = promised.section('=', 0, 0);
    EXPECT_TRUE(known.contains(name)) << command << " has no " << name.toStdString() << " any more";
    const Argument now = known.value(name);
    if (name.startsWith('-')) {
        EXPECT_EQ(now.takesValue, promised.contains('=')) << command << ' ' << name.toStdString();
    }
    for (const QString &word : promised.section('=', 1).remove('{').remove('}').split(',', Qt::SkipEmptyParts))
        EXPECT_TRUE(now.words.contains(word))
            << command << ' ' << name.toStdString() << " does not take " << word.toStdString() << " any more";
    return name;
}

void expectCommand(const QString &line, const QStringList &options)
{
    const QTemporaryDir folder;
    QStringList promised = line.split(' ');
    const std::string command = promised.first().toStdString();
    const Ended help = runHowdahctl(folder.path(), promised.takeFirst().split(':') << "--help");
    ASSERT_EQ(help.code, 0) << "there is no command " << command << " any more: " << help.said;
    const QString text = QString::fromUtf8(help.out);
    const Known known = argumentsIn(text);

    // The order is what counts for those without a name: "Usage: howdahctl restart [OPTIONS] project [member]"
    QStringList names;
    const QStringList usage = text.section("[OPTIONS]", 1, 1).section('\n', 0, 0).split(' ', Qt::SkipEmptyParts);
    for (qsizetype i = 0; i < promised.size(); ++i) {
        const bool isOptional = promised[i].startsWith('[');
        names << expectArgument(promised[i].remove('[').remove(']'), known, command);
        // What was wanted may be left out by now; a script that gives it does not notice.
        const QString place = usage.value(i).remove("...");
        const QString optional = '[' + names.last() + ']';
        EXPECT_TRUE(place == optional || (!isOptional && place == names.last()))
            << command << " takes its arguments in another order, or wants one that could be left out";
    }
    for (const QString &option : options)
        names << expectArgument(option, known, command);

    for (auto argument = known.begin(); argument != known.end(); ++argument)
        EXPECT_TRUE(!argument->isRequired || names.contains(argument.key()))
            << command << " wants " << argument.key().toStdString() << ", which no script gives it";
}

TEST(Promises, CommandsAndTheirOptions)
{
    QString command;
    QStringList options;
    for (const QString &line : promisedLines("commands.txt") + QStringList{""}) {
        if (line.startsWith(' ')) {
            options << line.split(' ', Qt::SkipEmptyParts);
            continue;
        }
        if (!command.isEmpty())
            expectCommand(command, options);
        command = line;
        options.clear();
    }
}

/// The arguments and options in commands.txt, by command.
QMap<QString, QStringList> promisedArguments()
{
    QMap<QString, QStringList> promised;
    QString command;
    for (QString line : promisedLines("commands.txt")) {
        QStringList words = line.remove('[').remove(']').split(' ', Qt::SkipEmptyParts);
        if (!line.startsWith(' '))
            command = words.takeFirst();
        promised[command] << words;
    }
    return promised;
}

void expectListed(const QString &command, const Known &known, const QStringList &promised)
{
    Known listed;
    for (QString argument : promised) {
        Argument &entry = listed[argument.section('=', 0, 0)];
        entry.words << argument.remove('{').remove('}').section('=', 1).split(',');
    }
    for (auto argument = known.begin(); argument != known.end(); ++argument) {
        const std::string advice = "add to commands.txt: " + (command + ' ' + argument.key()).toStdString();
        EXPECT_TRUE(listed.contains(argument.key())) << advice;
        for (const QString &word : argument->words)
            EXPECT_TRUE(listed.value(argument.key()).words.contains(word)) << advice << '=' << word.toStdString();
    }
}

TEST(Promises, NameEveryCommandAndEveryOption)
{
    const QTemporaryDir folder;
    const QString help = QString::fromUtf8(runHowdahctl(folder.path(), {"--help"}).out);
    // Blank lines separate the usage, the options, each group of commands, the exit codes and the examples.
    EXPECT_EQ(argumentsIn(help.section("\n\n", 0, 1)).keys(), (QStringList{"--help", "--version", "-h"}));
    const QMap<QString, QStringList> promised = promisedArguments();
    const QStringList commands = argumentsIn(help.section("\n\n", 2).section("Exit codes:", 0, 0)).keys();
    // A subcommand is written as "monitoring:export".
    static const QRegularExpression topLevel(QStringLiteral("^[^:]+$"));
    EXPECT_EQ(commands.join(' ').toStdString(), promised.keys().filter(topLevel).join(' ').toStdString())
        << "see commands.txt";
    for (auto command = promised.begin(); command != promised.end(); ++command) {
        const Ended own = runHowdahctl(folder.path(), command.key().split(':') << "--help");
        expectListed(command.key(), argumentsIn(QString::fromUtf8(own.out)), command.value());
    }
}

void write(const QTemporaryDir &folder, const QString &name, const QByteArray &text)
{
    QFile file(folder.filePath(name));
    ASSERT_TRUE(file.open(QIODevice::WriteOnly)) << name.toStdString();
    file.write(text);
    file.setPermissions(QFile::ReadOwner | QFile::WriteOwner);
}

/// Port 1 of this machine's loopback refuses every connection.
constexpr auto silent = R"(howdah: 1
id: 0b9f2a4e-6f0c-4e51-9d53-6a1b0c7d2e3f
cluster: shop
ssh: {port: 1}
hosts: [{name: pg1, address: 127.0.0.1, cluster_address: 10.1.0.11, roles: [postgres, etcd]}]
backup: {type: posix}
)";

TEST(Promises, ExitCodes)
{
    const QTemporaryDir folder;
    QFile good(sourcePath("/tests/cases/promises/projects/cloud.howdah"));
    ASSERT_TRUE(good.open(QIODevice::ReadOnly));
    const QByteArray text = good.readAll();
    write(folder, "good.howdah", text);
    write(folder, "wrong.howdah", QByteArray(text).replace("cluster: cloud", "cluster: ''"));
    write(folder, "unknown-key.howdah", text + "colour: blue\n");
    write(folder, "silent.howdah", silent);
    write(folder, "silent-mistyped.howdah", QByteArray(silent) + "postgres: {parameters: {work_mem: 64mb}}\n");
    for (const QString &line : promisedLines("exit-codes.txt")) {
        const int promised = line.section(' ', 0, 0).toInt();
        QStringList arguments = line.split(' ', Qt::SkipEmptyParts).mid(1);
        if (!arguments.filter("silent").isEmpty())
            arguments << "--secrets"
                      << "secrets"
                      << "--known-hosts"
                      << "known_hosts"
                      << "--no-input";
        const Ended ended = runHowdahctl(folder.path(), arguments);
        EXPECT_EQ(ended.code, promised) << "howdahctl " << arguments.join(' ').toStdString() << '\n' << ended.said;
    }
}

TEST(Promises, ExitCodesHaveTheirNumbers)
{
    EXPECT_EQ(ctl::Success, 0);
    EXPECT_EQ(ctl::Failed, 1);
    EXPECT_EQ(ctl::UsageError, 2);
    EXPECT_EQ(ctl::ConnectError, 3);
    EXPECT_EQ(ctl::BlockedPlan, 4);
    EXPECT_EQ(ctl::NotConverged, 5);
    EXPECT_EQ(ctl::Pending, 6);
    EXPECT_EQ(ctl::Interrupted, 130);
}

} // namespace
} // namespace howdah::test::promises_test
