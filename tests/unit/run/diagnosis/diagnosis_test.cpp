#include "core/run/diagnosis/diagnosis.h"
#include "core/run/diagnosis/diagnosis_patterns.h"

#include "tests/support/source_path.h"

#include <gmock/gmock.h>

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

#include <set>

namespace howdah::test::diagnosis_test {

namespace {

QStringList texts(const QJsonValue &value)
{
    QStringList list;
    for (const QJsonValue &element : value.toArray())
        list.append(element.toString());
    return list;
}

struct Case {
    QString name;
    QJsonObject json;

    [[nodiscard]] FailureOutput output() const
    {
        return {texts(json["lines"]), texts(json["errorLines"]), texts(json["diagnostics"])};
    }
};

std::vector<Case> cases()
{
    std::vector<Case> all;
    const QDir folder(test::sourcePath(QStringLiteral("/tests/cases/diagnosis")));
    for (const QString &name : folder.entryList({"*.json"}, QDir::Files, QDir::Name)) {
        QFile file(folder.filePath(name));
        EXPECT_TRUE(file.open(QIODevice::ReadOnly));
        const QJsonDocument document = QJsonDocument::fromJson(file.readAll());
        EXPECT_TRUE(document.isObject()) << name.toStdString();
        all.push_back({name, document.object()});
    }
    return all;
}

/// "howdah-error CODE", or Stop("CODE", …) in howdah.restore, which adds the prefix when it exits.
void addErrorCodes(const QString &text, std::set<std::string> &codes)
{
    static const QRegularExpression code(QStringLiteral(R"((?:howdah-error |\bStop\(")([a-z][a-z0-9-]*))"));
    for (const QRegularExpressionMatch &match : code.globalMatch(text))
        codes.insert(match.captured(1).toStdString());
}

} // namespace

TEST(Diagnosis, Cases)
{
    ASSERT_FALSE(cases().empty());
    for (const Case &example : cases()) {
        SCOPED_TRACE(example.name.toStdString());
        const Diagnosis diagnosis = diagnose(example.output());
        EXPECT_EQ(diagnosis.cause.toStdString(), example.json["cause"].toString().toStdString());
        EXPECT_THAT(diagnosis.hint.toStdString(),
                    testing::HasSubstr(example.json["hintContains"].toString().toStdString()));
        if (example.json.contains("evidence")) {
            EXPECT_EQ(diagnosis.evidence.join('\n').toStdString(),
                      texts(example.json["evidence"]).join('\n').toStdString());
        }
    }
}

TEST(Diagnosis, EveryPatternIsValidAndDecidesACase)
{
    std::vector<QRegularExpression> expressions;
    for (const FailurePattern &pattern : failurePatterns()) {
        expressions.emplace_back(pattern.expression.toString());
        EXPECT_TRUE(expressions.back().isValid()) << pattern.expression.toString().toStdString();
        const QString cause = QString::fromUtf8(pattern.cause);
        EXPECT_FALSE(cause.isEmpty());
        EXPECT_FALSE(cause.endsWith(u'.')) << cause.toStdString();
    }
    std::vector<bool> decides(expressions.size(), false);
    for (const Case &example : cases()) {
        const QStringList lines = example.output().lines + example.output().diagnostics;
        const auto first =
            std::find_if(expressions.begin(), expressions.end(), [&](const QRegularExpression &expression) {
                return std::any_of(lines.begin(), lines.end(),
                                   [&](const QString &line) { return expression.match(line).hasMatch(); });
            });
        if (first != expressions.end())
            decides[static_cast<std::size_t>(first - expressions.begin())] = true;
    }
    for (std::size_t i = 0; i < decides.size(); ++i)
        EXPECT_TRUE(decides[i]) << "no case in tests/cases/diagnosis is decided by: "
                                << expressions[i].pattern().toStdString();
}

TEST(Diagnosis, ScriptsAndPatternsHaveTheSameErrorCodes)
{
    std::set<std::string> printed;
    for (const char *folder : {"/core", "/templates"}) {
        QDirIterator files(test::sourcePath(QLatin1String(folder)), QDir::Files, QDirIterator::Subdirectories);
        while (files.hasNext()) {
            QFile file(files.next());
            ASSERT_TRUE(file.open(QIODevice::ReadOnly)) << file.fileName().toStdString();
            if (!file.fileName().contains("/core/run/diagnosis/"))
                addErrorCodes(QString::fromUtf8(file.readAll()), printed);
        }
    }
    std::set<std::string> diagnosed;
    for (const FailurePattern &pattern : failurePatterns())
        addErrorCodes(pattern.expression.toString(), diagnosed);
    ASSERT_FALSE(printed.empty());
    EXPECT_THAT(printed, testing::ContainerEq(diagnosed));
}

TEST(Diagnosis, ExplainsAFailureByTheEndOfItsOutput)
{
    const Error error = explained({ErrorKind::RemoteExit,
                                   "the full backup of demo to bucket b at s3.lab:443 failed",
                                   {},
                                   "P00   INFO: backup command begin\n"
                                   "P00  ERROR: [049]: unable to connect to 's3.lab:443': timeout\n"
                                   "Failed to start pgbackrest_demo@full.service"});
    EXPECT_EQ(error.kind, ErrorKind::RemoteExit);
    EXPECT_EQ(error.what.toStdString(),
              "the full backup of demo to bucket b at s3.lab:443 failed: the repository is unreachable: "
              "unable to connect to 's3.lab:443': timeout");
    EXPECT_EQ(error.hint.toStdString(), "Check the endpoint, port, firewall and proxy from this host.");
    EXPECT_THAT(error.evidence.toStdString(), testing::HasSubstr("[049]"));
    EXPECT_THAT(error.evidence.toStdString(), testing::Not(testing::HasSubstr("INFO")));
}

TEST(Diagnosis, ARetriedConnectionKeepsItsCause)
{
    const Error error = explained({ErrorKind::RemoteExit,
                                   "the backup failed",
                                   {},
                                   "    [HostConnectError] on retry at 60ms: timeout connecting to 's3.lab:443'"});
    EXPECT_THAT(error.what.toStdString(), testing::EndsWith(": timeout connecting to 's3.lab:443'"));
}

TEST(Diagnosis, TheCleanShutdownOfAReplicaDoesNotExplainAFailedRestart)
{
    const Error error = explained({ErrorKind::RemoteExit,
                                   "the restart failed",
                                   {},
                                   "[589] FATAL:  terminating walreceiver process due to administrator command\n"
                                   "Job for patroni_demo.service failed because the control process exited."});
    EXPECT_THAT(error.what.toStdString(), testing::HasSubstr("patroni_demo.service"));
}

TEST(Diagnosis, AShutdownExplainsATerminatedCommandAndTheLogOfSudoDoesNot)
{
    QStringList journal{"   admin : PWD=/ ; USER=root ; COMMAND=/usr/bin/sh -c 'echo No space left on device'",
                        "   admin : (command continued) active/exited | failed/*) state=ended"};
    const Diagnosis unexplained = diagnose({{"Terminated"}, {}, journal});
    EXPECT_EQ(unexplained.code, "");
    EXPECT_EQ(unexplained.evidence, QStringList{"Terminated"});
    journal << "howdah-error host-restarting";
    EXPECT_EQ(diagnose({{"Terminated"}, {}, journal}).code, "host-restarting");
}

TEST(Diagnosis, LeavesAFailureThatNothingExplains)
{
    const Error error{ErrorKind::RemoteExit, "it failed", "look", "one\ntwo"};
    EXPECT_EQ(explained(error), error);
}

} // namespace howdah::test::diagnosis_test
