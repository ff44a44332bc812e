// Host scripts are files that lint checks, and they call psql, pgBackRest, Patroni and etcdctl only through core/tools.

#include "tests/support/source_path.h"

#include <gtest/gtest.h>

#include <QDirIterator>
#include <QFile>
#include <QMap>
#include <QRegularExpression>

namespace howdah::test::scripts_test {
namespace {

/// Path → text, of the files with such names.
QMap<QString, QString> filesIn(const QStringList &folders, const QStringList &names)
{
    QMap<QString, QString> files;
    for (const QString &folder : folders) {
        QDirIterator it(sourcePath() + '/' + folder, names, QDir::Files, QDirIterator::Subdirectories);
        while (it.hasNext()) {
            QFile file(it.next());
            EXPECT_TRUE(file.open(QIODevice::ReadOnly));
            files.insert(file.fileName().mid(sourcePath().size() + 1), QString::fromUtf8(file.readAll()));
        }
    }
    return files;
}

QMap<QString, QString> cppFiles()
{
    return filesIn({"core", "app", "ui"}, {"*.cpp", "*.h"});
}

QMap<QString, QString> scriptFiles()
{
    return filesIn({"core"}, {"*.sh", "*.py", "*.pl"});
}

QString withoutComments(QString text)
{
    static const QRegularExpression comment(R"((?m)^\s*(//|#).*$)");
    return text.remove(comment);
}

/// The paths of the files that contain the pattern outside of comments, one on each line.
std::string matching(const QMap<QString, QString> &files, const char *pattern)
{
    const QRegularExpression form(pattern);
    std::string paths;
    for (auto file = files.begin(); file != files.end(); ++file) {
        if (withoutComments(file.value()).contains(form))
            paths += file.key().toStdString() + '\n';
    }
    return paths;
}

QMap<QString, QString> scriptsAndTemplates()
{
    QMap<QString, QString> files = scriptFiles();
    files.insert(filesIn({"templates"}, {"*"}));
    files.removeIf([](const auto &file) { return file.key().startsWith("templates/documents/"); }); // for people
    return files;
}

/// Counts the lines of multi-line raw strings other than SQL, HTML and patterns, and of plain strings that expand a shell parameter.
qsizetype embeddedLines(QString text)
{
    static const QRegularExpression raw(R"re((?s)\bR"(\w*)\((.*?)\)\1")re");
    static const QRegularExpression plain(R"re("(?:[^"\\\n]|\\.)*")re");
    static const QRegularExpression parameter(R"(\\"\$[\w@{(])");
    qsizetype lines = 0;
    for (auto it = raw.globalMatch(text); it.hasNext();) {
        const QRegularExpressionMatch match = it.next();
        if (!QStringList{"sql", "html", "re", "x"}.contains(match.captured(1)))
            lines += match.captured(2).count('\n');
    }
    for (auto it = plain.globalMatch(text.remove(raw)); it.hasNext();) {
        const QString literal = it.next().captured();
        if (literal.contains(parameter))
            lines += literal.chopped(2).count("\\n") + 1;
    }
    return lines;
}

TEST(HostScripts, embedded_lines_are_counted)
{
    EXPECT_EQ(embeddedLines("auto a = R\"sh(cd /\nls\n)sh\";"), 2);
    EXPECT_EQ(embeddedLines(R"re(script("cd \"$1\"\nls\n");)re"), 2);
    EXPECT_EQ(embeddedLines("auto a = R\"sql(SELECT\n1\n)sql\"; tr(\"one\\ntwo\");"), 0);
}

TEST(HostScripts, little_shell_is_embedded_in_cpp)
{
    const QMap<QString, QString> files = cppFiles();
    qsizetype total = 0;
    QStringList places;
    for (auto file = files.begin(); file != files.end(); ++file) {
        // The scripts of core/remote run on the user's computer, and that layer is below the loader.
        const qsizetype lines = file.key().startsWith("core/remote/") ? 0 : embeddedLines(file.value());
        total += lines;
        if (lines > 0)
            places << QStringLiteral("%1: %2").arg(file.key()).arg(lines);
    }
    EXPECT_LE(total, 20) << "move the script to a file, and load it with hostScript():\n"
                         << places.join('\n').toStdString();
}

TEST(HostScripts, lint_sees_every_shell_script)
{
    const QMap<QString, QString> scripts = filesIn({"core"}, {"*.sh"});
    for (auto file = scripts.begin(); file != scripts.end(); ++file)
        EXPECT_TRUE(file->startsWith("# shellcheck shell=") && !file->contains("{{")) << file.key().toStdString();

    const QMap<QString, QString> templates = filesIn({"templates"}, {"*"});
    for (auto file = templates.begin(); file != templates.end(); ++file) {
        const QString golden = "/tests/golden/files/" + file.key().section('/', -1);
        EXPECT_TRUE(!file->contains("\n#!/bin/sh\n") || QFile::exists(sourcePath() + golden))
            << file.key().toStdString() << " is linted through its golden, which is missing";
    }
}

// In the C locale, Python 3.6 rejects any other program on its command line.
TEST(HostScripts, python_is_ascii)
{
    const QMap<QString, QString> scripts = filesIn({"core"}, {"*.py"});
    for (auto file = scripts.begin(); file != scripts.end(); ++file)
        EXPECT_EQ(file->toUtf8().size(), file->size()) << file.key().toStdString();
}

TEST(HostScripts, each_has_a_unique_name_and_is_used_and_each_that_is_used_exists)
{
    QMap<QString, QString> scripts = scriptFiles();
    scripts.insert(filesIn({"core"}, {"*.sql"}));
    scripts.removeIf([](const auto &file) {
        return file.key().startsWith("core/programs/howdah/") && !file.key().endsWith("/howdah/progress.py");
    });
    QStringList used;
    const auto collect = [&](const QMap<QString, QString> &files, const char *pattern) {
        const QRegularExpression form(pattern);
        for (const QString &text : files) {
            for (auto it = form.globalMatch(withoutComments(text)); it.hasNext();)
                used << it.next().captured(1);
        }
    };
    collect(scripts, R"((?m)(?:^\. |\$\(cat )(core/[\w/.]+))");
    for (QString &path : used) {
        EXPECT_TRUE(scripts.contains(path)) << path.toStdString();
        path = path.section('/', -1);
    }
    collect(filesIn({"core"}, {"*.cpp"}), R"re("(\w+\.(?:sh|py|pl|sql))")re");
    used.removeDuplicates();
    used.sort();

    QStringList names;
    for (const QString &path : scripts.keys())
        names << path.section('/', -1);
    names.sort();
    EXPECT_EQ(used.join('\n').toStdString(), names.join('\n').toStdString());
}

// Files in templates/ run on a host without Howdah, and the restore and the upgrade are Python programs. They have their own calls.
TEST(HostScripts, tools_are_called_from_one_place)
{
    QMap<QString, QString> files = scriptsAndTemplates();
    files.removeIf([](const auto &file) { return file.key().startsWith("core/programs/howdah/"); });
    EXPECT_EQ(matching(files, R"((?<!\w)psql"?\)?,? +"?-)"), "core/tools/scripts/psql.sh\n"
                                                             "templates/copy-leader\n"
                                                             "templates/give-back\n"
                                                             "templates/leads-here\n");
    EXPECT_EQ(matching(files, R"((?<![\w^])pgbackrest"?,? +"?(-|\$))"),
              "core/plan/member_check/wal_command.sh\n"
              "core/tools/scripts/pgbackrest.sh\n"
              "templates/pgbackrest_CLUSTER@.service\n"
              "templates/pgbackrest_server_CLUSTER.service\n");
    EXPECT_EQ(matching(files, R"((?<!\w)patronictl"?,? +"?[a-z-])"), "core/tools/scripts/patronictl.sh\n"
                                                                     "templates/give-back\n"
                                                                     "templates/pc\n");
    EXPECT_EQ(matching(files, R"(command -v patroni\b)"), "core/tools/scripts/patroni_python.sh\n");
    EXPECT_EQ(matching(files, R"((?<!\w)etcdctl"?,? +"?[a-z-])"), "core/tools/scripts/etcdctl.sh\n");
    EXPECT_EQ(matching(cppFiles(), R"re("/?(psql|pgbackrest|patronictl|etcdctl)"\)?,\s*(QStringLiteral\()?"-)re"),
              "core/tools/tool_calls.cpp\n");
}

// Apart from http.sh, rest.py and foreign_patroni.py, these test whether a port is open, read a certificate, send a request to S3, or
// carry rsync.
TEST(HostScripts, patroni_has_one_http_client)
{
    EXPECT_EQ(
        matching(scriptsAndTemplates(), R"(/dev/tcp/|\bs_client\b|\b(curl|wget) |\bwrap_socket\b|\bHTTPConnection\b)"),
        "core/facts/live/probe_links.py\n"
        "core/facts/live/resident_http.py\n"
        "core/plan/recipes/patroni/await_certificate.sh\n"
        "core/plan/recipes/time_connections.sh\n"
        "core/preflight/backup/send_https.py\n"
        "core/preflight/backup/send_https.sh\n"
        "core/preflight/ports/probe_ports.sh\n"
        "core/programs/howdah/rest.py\n"
        "core/programs/howdah/upgrade/tunnel.py\n"
        "core/tools/scripts/closed_servers.sh\n"
        "core/tools/scripts/foreign_patroni.py\n"
        "core/tools/scripts/http.sh\n"
        "core/workflow/alerting/send_test_alert.py\n"
        "templates/virtual_ip/check_CLUSTER\n");
}

} // namespace
} // namespace howdah::test::scripts_test
