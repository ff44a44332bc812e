// Project files with each key and word that somebody may have in a file of theirs. NAME.means has what the release that added the file wrote
// for it. Nothing updates these: a file that is read otherwise changes a running cluster.

#include "core/project/file/project_file.h"
#include "core/project/file/yaml_parser.h"
#include "core/project/file/yaml_writer.h"
#include "core/project/required_secrets.h"
#include "core/project/tls_names.h"
#include "core/project/validation.h"
#include "tests/support/case_files.h"
#include "tests/support/promised_fields.h"

#include "core/secrets/unknown_secrets.h"

#include <gtest/gtest.h>

#include <QRegularExpression>

namespace howdah::test::promises_test {
namespace {

QString folder()
{
    return sourcePath(QStringLiteral("/tests/cases/promises/projects/"));
}

QStringList files()
{
    return QDir(folder()).entryList({QStringLiteral("*.howdah")}, QDir::Files, QDir::Name);
}

YamlValue yamlOf(const QByteArray &text, const QString &fileName)
{
    const Result<YamlValue> value = parseYaml(text, fileName);
    EXPECT_TRUE(value) << describe(value.error()).toStdString();
    return value.value_or(YamlValue());
}

/// Puts every value of `stated` into `document`, except for the format and the key that format 2 lacks.
void overlay(YamlValue &document, const YamlValue &stated)
{
    if (stated.kind != YamlValue::Kind::Map) {
        document = stated;
        return;
    }
    for (const YamlEntry &entry : stated.entries) {
        if (entry.key == u"howdah" || entry.key == u"tuning")
            continue;
        auto own = std::ranges::find(document.entries, entry.key, &YamlEntry::key);
        if (own == document.entries.end())
            own = document.entries.insert(own, {entry.key, {}, YamlValue::ofMap({})});
        overlay(own->value, entry.value);
    }
}

/// "hosts[].ssh.port" and "hosts[].ssh.port=22" for everything that a document says.
void collect(const YamlValue &value, const QString &path, QStringList &said)
{
    said << path;
    if (value.kind == YamlValue::Kind::Text)
        said << path + '=' + value.text;
    for (const YamlValue &item : value.items)
        collect(item, path + "[]", said);
    for (const YamlEntry &entry : value.entries)
        collect(entry.value, path.isEmpty() ? entry.key : path + '.' + entry.key, said);
}

/// Every key of the project file, and every word where there is a choice, in the same form. The reader itself names them to whom writes what it
/// does not know.
void askReader(const QStringList &path, QStringList &known)
{
    const QString nonsense = QStringLiteral("xqzjv");
    const auto complaintOf = [&](QString text) {
        for (auto key = path.crbegin(); key != path.crend(); ++key)
            text = key->endsWith("[]") ? QStringLiteral("{%1: [%2]}").arg(key->chopped(2), text)
                                       : QStringLiteral("{%1: %2}").arg(*key, text);
        text.insert(1, path.isEmpty() ? "howdah: 2, " : path.first() == "howdah" ? "" : "howdah: 2, ");
        const Result<Project> read = parseProject(text.toUtf8(), QStringLiteral("asked"));
        return read ? QString() : read.error().what + '\n' + read.error().hint;
    };
    const QString here = path.join('.');
    const auto goInto = [&](const QString &complaint, const QStringList &at) {
        static const QRegularExpression keys(QStringLiteral("Valid keys here: (.*)\\.$"));
        const QRegularExpressionMatch found = keys.match(complaint);
        if (!complaint.contains("unknown key") || !found.hasMatch())
            return false;
        for (const QString &key : found.captured(1).split(", ")) {
            known << (at + QStringList{key}).join('.');
            askReader(at + QStringList{key}, known);
        }
        return true;
    };
    if (goInto(complaintOf(QStringLiteral("{%1: 1}").arg(nonsense)), path))
        return;
    QStringList each = path;
    each.last() += "[]";
    if (goInto(complaintOf(QStringLiteral("[{%1: 1}]").arg(nonsense)), each))
        return;
    static const QRegularExpression words(QStringLiteral("must be one of (.*), and "));
    if (const QRegularExpressionMatch found = words.match(complaintOf(nonsense)); found.hasMatch()) {
        for (const QString &word : found.captured(1).split(", "))
            known << here + '=' + word;
    }
}

TEST(Promises, ProjectFilesMeanWhatTheyMeant)
{
    ASSERT_FALSE(files().isEmpty());
    for (const QString &file : files()) {
        const Result<Project> project = parseDeployedProject(readAll(folder() + file), file);
        ASSERT_TRUE(project) << describe(project.error()).toStdString();
        const QString means = QFileInfo(file).baseName() + ".means";
        YamlValue document = yamlOf(formatProject(*project), file);
        overlay(document, yamlOf(readAll(folder() + means), means));
        EXPECT_EQ(formatProject(parseProject(writeYaml(document), means).value_or(Project())).toStdString(),
                  formatProject(*project).toStdString())
            << file.toStdString();
    }
}

TEST(Promises, ProjectFilesStayValid)
{
    for (const QString &file : files()) {
        if (file == "defaults.howdah")
            continue; // no cluster
        const Result<Project> project = loadProject(folder() + file);
        ASSERT_TRUE(project) << describe(project.error()).toStdString();
        for (const Finding &finding : validate(*project))
            EXPECT_EQ(finding.severity, Severity::Warning)
                << file.toStdString() << ", " << finding.field.toStdString() << ": " << finding.text.toStdString();
    }
}

TEST(Promises, ARecordOfFormat1KeepsTheDefaultsOfThatFormat)
{
    Result<Project> stated = parseDeployedProject(readAll(folder() + "defaults.howdah"), "defaults.howdah");
    const Result<Project> omitted = parseDeployedProject("howdah: 1", "omitted");
    ASSERT_TRUE(stated && omitted);
    stated->backup.encrypt = true; // there is no repository yet
    EXPECT_EQ(formatProject(*stated).toStdString(), formatProject(*omitted).toStdString());
}

TEST(Promises, NameEveryKeyAndEveryWord)
{
    QStringList known;
    askReader({}, known);
    ASSERT_GT(known.size(), 80);
    QStringList said;
    for (const QString &file : files())
        collect(yamlOf(readAll(folder() + file), file), {}, said);
    for (const QString &one : known)
        EXPECT_TRUE(said.contains(one)) << "no file of " << folder().toStdString() << " has " << one.toStdString();
}

TEST(Promises, SecretsKeepTheirNames)
{
    using namespace secret_name;
    QStringList names{authority,
                      authorityKey,
                      nextAuthorityKey,
                      revoked,
                      hostCertificate("pg1"),
                      hostKey("pg1"),
                      hostCertificate("pooler@lb1"),
                      hostKey("pooler@lb1"),
                      hostCertificate("backup@lb1"),
                      hostKey("backup@lb1"),
                      replaced(superuser),
                      superseded(superuser),
                      unknownMarker(superuser)};
    for (const char *file : {"bucket.howdah", "company.howdah", "azure-sftp.howdah", "sftp-azure.howdah",
                             "sftp-s3.howdah", "monitoring.howdah", "pooler.howdah", "users.howdah"}) {
        const Result<Project> project = loadProject(folder() + file);
        ASSERT_TRUE(project) << describe(project.error()).toStdString();
        for (const RequiredSecret &secret : requiredSecrets(*project))
            names << secret.name;
    }
    QStringList promised = promisedLines("secrets.txt");
    names.removeDuplicates();
    names.sort();
    promised.sort();
    EXPECT_EQ(names.join('\n').toStdString(), promised.join('\n').toStdString()) << "see secrets.txt";
}

} // namespace
} // namespace howdah::test::promises_test
