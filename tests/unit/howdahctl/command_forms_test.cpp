// The forms that a command accepts, and the help that a mistake gets.

#include "tests/support/promised_fields.h"
#include "tests/unit/howdahctl/run_howdahctl.h"

#include <gmock/gmock.h>

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>

namespace howdah::test::command_forms_test {
namespace {

using testing::HasSubstr;
using testing::Not;

/// The project's only host refuses every connection, so a command that was parsed exits with code 3.
class CommandForms : public testing::Test {
protected:
    void SetUp() override
    {
        write("p.howdah",
              "howdah: 1\nid: 0b9f2a4e-6f0c-4e51-9d53-6a1b0c7d2e3f\ncluster: shop\nssh: {port: 1}\n"
              "hosts: [{name: pg1, address: 127.0.0.1, cluster_address: 10.1.0.11, roles: [postgres, etcd]}]\n"
              "postgres: {parameters: {app.jwt_secret: FAKE12345678}}\n");
        write("secrets", "{}");
    }
    void write(const QString &name, const QByteArray &text) const
    {
        QFile file(folder_.filePath(name));
        ASSERT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(text);
        file.setPermissions(QFile::ReadOwner | QFile::WriteOwner);
    }
    [[nodiscard]] Ended run(const QString &words) const { return runHowdahctl(folder_.path(), words.split(' ')); }
    [[nodiscard]] Ended runOffline(const QString &words) const { return run(words + " --secrets secrets --no-input"); }

    QTemporaryDir folder_;
};

TEST_F(CommandForms, AnAliasBehavesAsTheFirstForm)
{
    for (const auto &[first, alias] : std::initializer_list<std::pair<const char *, const char *>>{
             {"switchover p.howdah --candidate pg1", "switchover p.howdah pg1"},
             {"failover p.howdah pg1", "failover p.howdah --candidate pg1"},
             {"logs p.howdah pg1 --of etcd", "logs p.howdah pg1 etcd"},
             {"site p.howdah promote", "site promote p.howdah"},
             {"migrate p.howdah status", "migrate status p.howdah"},
             {"monitoring test p.howdah", "monitoring p.howdah test"},
             {"reinit p.howdah pg1 --overwrite", "reinit p.howdah pg1 --delete-data"},
             {"ping p.howdah -o json", "ping p.howdah --json"}}) {
        const Ended expected = runOffline(first);
        const Ended found = runOffline(alias);
        EXPECT_THAT(expected.said, Not(HasSubstr("--help"))) << first;
        EXPECT_EQ(std::tie(found.code, found.out, found.said), std::tie(expected.code, expected.out, expected.said))
            << alias;
    }
    EXPECT_EQ(runOffline("failover p.howdah").code, 2);
    EXPECT_EQ(runOffline("switchover p.howdah pg1 --candidate pg2").code, 2);
}

TEST_F(CommandForms, HelpBeginsWithTheCommandsOwnOptions)
{
    const QByteArray help = run("help restore").out;
    EXPECT_EQ(help, run("restore --help").out);
    EXPECT_LT(help.indexOf("  --to TIME"), help.indexOf("  --secrets FILE"));
    EXPECT_FALSE(QString::fromUtf8(help).contains(QRegularExpression("INT:|TEXT:|Excludes:|REQUIRED")));
    EXPECT_EQ(run("help monitoring export").out, run("monitoring export --help").out);
    EXPECT_EQ(run("help").out, run("--help").out);
}

TEST_F(CommandForms, AMisspellingGetsASuggestion)
{
    for (const auto &[words, meant] : std::initializer_list<std::pair<const char *, const char *>>{
             {"switchover p.howdah --canidate pg1", "--candidate"}, {"help restor", "\"restore\""}}) {
        const Ended ended = run(words);
        EXPECT_EQ(ended.code, 2) << words;
        EXPECT_THAT(ended.said, HasSubstr(meant));
    }
}

TEST_F(CommandForms, TheManualIsSearched)
{
    EXPECT_THAT(run("manual failover").out.toStdString(), HasSubstr("high-availability"));
    EXPECT_EQ(run("manual --search failover").out, run("manual failover").out);
    EXPECT_EQ(run("manual --search qqqq").code, 1);
}

TEST_F(CommandForms, TheExamplesOfANewProjectAreValid)
{
    ASSERT_EQ(run("new new.howdah").code, 0);
    QFile file(folder_.filePath("new.howdah"));
    ASSERT_TRUE(file.open(QIODevice::ReadOnly));
    QString text = QString::fromUtf8(file.readAll());
    text.replace(QRegularExpression(R"(# ([a-z][a-z0-9_]*: ))"), "\\1").replace("type: none", "type: s3");
    for (const char *key : {"\n  key: ", "\n    devices: ", "\ndisks: ", "\n  data_parent: ", "\n  s3: "})
        EXPECT_TRUE(text.contains(key)) << key;
    write("examples.howdah", text.toUtf8());
    const Ended ended = run("check examples.howdah --offline");
    EXPECT_EQ(ended.code, 0) << ended.out.toStdString() << ended.said;
}

TEST_F(CommandForms, AKeyWithTheWrongIndentationIsNamedWithItsPlace)
{
    write("wrong.howdah", "howdah: 1\nbackup:\n  type: s3\n  s3:\n    bucket: b\n  region: eu-central-1\n");
    EXPECT_THAT(run("check wrong.howdah --offline").said, HasSubstr("\"backup.s3.region\""));
}

TEST_F(CommandForms, ResultsAreJson)
{
    const auto json = [](const Ended &ended) { return QJsonValue(QJsonDocument::fromJson(ended.out).object()); };
    EXPECT_EQ(json(runOffline("ping p.howdah --json"))["hosts"][0]["reachable"], false);
    EXPECT_TRUE(
        json(runOffline("connect p.howdah --json --for uri"))["connection"].toString().startsWith("postgresql://"));
    for (const char *command : {"backup", "pull", "give-back"})
        EXPECT_TRUE(json(runOffline(command + QString(" p.howdah --json")))["error"]["code"].isString()) << command;
    write("patroni.yml",
          "scope: a\nname: pg1\nrestapi: {connect_address: 'pg1.example.invalid:8008'}\n"
          "etcd3: {hosts: 'pg1.example.invalid:2379'}\npostgresql: {connect_address: 'pg1.example.invalid:5432'}\n");
    EXPECT_EQ(json(run("import patroni.yml -o imported.howdah --json"))["done"], true);
}

TEST_F(CommandForms, ASupportBundleIsWrittenWhileTheClusterIsDown)
{
    const Ended ended = runOffline("support-bundle p.howdah b.tar.gz --json");
    ASSERT_EQ(ended.code, 0) << ended.said;
    expectPromised("support-bundle.txt", {QJsonDocument::fromJson(ended.out).object()});
    QProcess tar;
    tar.start("tar", {"-xzOf", folder_.filePath("b.tar.gz")});
    ASSERT_TRUE(tar.waitForFinished());
    const std::string all = tar.readAllStandardOutput().toStdString();
    EXPECT_THAT(all, HasSubstr("app.jwt_secret"));
    EXPECT_THAT(all, Not(HasSubstr("FAKE")));
    EXPECT_EQ(QFileInfo(folder_.filePath("b.tar.gz")).permissions() & (QFile::ReadGroup | QFile::ReadOther), 0);
    EXPECT_EQ(runOffline("support-bundle p.howdah b.tar.gz").code, 2) << "an existing file is not overwritten";
}

} // namespace
} // namespace howdah::test::command_forms_test
