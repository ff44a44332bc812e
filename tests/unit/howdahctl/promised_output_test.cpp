// What scripts read with -o json, of commands that say more than core does. The program asks a sshd of the test's own, behind which every command
// is answered by a script: nothing is done on this machine, and nothing leaves it.

#include "core/project/file/project_file.h"
#include "core/record/cluster_record.h"
#include "core/record/shared_project.h"
#include "tests/support/local_script.h"
#include "tests/support/loopback_sshd.h"
#include "tests/support/promised_fields.h"
#include "tests/support/source_path.h"
#include "tests/unit/howdahctl/run_howdahctl.h"

#include <gtest/gtest.h>

#include <QDateTime>
#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>

namespace howdah::test::promised_output_test {
namespace {

// The script that gathers facts comes as input, every other as an argument. What starts etcd brings the whole host back.
constexpr auto answers = R"sh(#!/bin/bash
read -r _ _ address _ <<<"$SSH_CONNECTION"
if [ "$1" = -s ]; then
    cat >/dev/null
    exec cat "$HOME/facts-$address"
fi
case ${*:3} in
*run.guard*) echo taken ;;
*/dev/tcp/*) cat >/dev/null && cat "$HOME/facts-rest" ;;
*'--no-block start'*etcd*) cat "$HOME/facts-later" >"$HOME/facts-$address" ;;
*psql*) if [ -e "$HOME/facts-sql" ]; then cat >/dev/null && cat "$HOME/facts-sql"; fi ;;
esac
)sh";

void write(const QString &path, const QByteArray &text, QIODevice::OpenMode mode = QIODevice::WriteOnly)
{
    QFile file(path);
    ASSERT_TRUE(file.open(mode)) << path.toStdString();
    file.write(text);
    file.setPermissions(QFile::ReadOwner | QFile::WriteOwner);
}

QByteArray recorded(const QString &name)
{
    QFile file(sourcePath("/tests/cases/facts/" + name + ".out"));
    EXPECT_TRUE(file.open(QIODevice::ReadOnly)) << name.toStdString();
    return file.readAll();
}

class PromisedOutput : public testing::Test {
protected:
    void SetUp() override
    {
        ASSERT_EQ(sshd_.problem(), QString());
        sshd_.fakeProgram("sudo",
                          "#!/bin/bash\nwhile [ $# -gt 0 ] && [ \"$1\" != -- ]; do shift; done\nshift\nexec \"$@\"\n");
        // Used instead of sudo when the test runs as root. The real one resets PATH and so bypasses these programs.
        sshd_.fakeProgram("runuser", "#!/bin/bash\nexec /bin/sh -c \"$5\"\n");
        sshd_.fakeProgram("sh", answers);
        sshd_.fakeProgram("bash", "#!/bin/false\n"); // tries the ways to other hosts and to package sources
        write(sshd_.path("secrets"), "{}");
        answer("rest", "HTTP/1.0 202 Accepted\r\n\r\nreload scheduled\n");
        QFile key(sshd_.path("host_key.pub"));
        ASSERT_TRUE(key.open(QIODevice::ReadOnly));
        const QByteArray known = key.readAll();
        for (const char *address : {"127.0.0.1", "127.0.0.2", "127.0.0.3"})
            write(sshd_.knownHostsFile(),
                  '[' + QByteArray(address) + "]:" + QByteArray::number(sshd_.port()) + ' ' + known, QIODevice::Append);
    }

    void answer(const QString &who, const QByteArray &facts) const { write(sshd_.path("facts-" + who), facts); }

    /// Hosts from pg1 on; `more` goes on with the last of them.
    void project(const QByteArray &cluster, int hosts, const QByteArray &more = {}) const
    {
        QByteArray text = "howdah: 1\nid: 0b9f2a4e-6f0c-4e51-9d53-6a1b0c7d2e3f\ncluster: " + cluster
                          + "\nssh: {user: \"" + sshd_.user().toUtf8() + "\", port: " + QByteArray::number(sshd_.port())
                          + ", key: \"" + sshd_.keyFile().toUtf8() + "\"}\nhosts:\n";
        for (int host = 1; host <= hosts; ++host) {
            const QByteArray number = QByteArray::number(host);
            text += "  - name: pg" + number + "\n    address: 127.0.0." + number + "\n    cluster_address: 10.98.0.1"
                    + number + "\n    roles: [postgres, etcd]\n";
        }
        write(sshd_.path("asked.howdah"), text + more);
    }

    [[nodiscard]] Ended run(const QStringList &arguments) const
    {
        const QStringList common{"asked.howdah", "--no-input",    "--secrets",
                                 "secrets",      "--known-hosts", sshd_.knownHostsFile()};
        return runHowdahctl(sshd_.path({}), arguments.first().split(' ') + common + arguments.mid(1));
    }

    /// What the command prints, with this exit code.
    QJsonValue ask(int code, const QStringList &arguments) const
    {
        const Ended ended = run(arguments + QStringList{"-o", "json"});
        EXPECT_EQ(ended.code, code) << arguments.join(' ').toStdString() << '\n' << ended.said;
        const QJsonDocument document = QJsonDocument::fromJson(ended.out);
        EXPECT_FALSE(document.isNull()) << ended.out.toStdString();
        return document.isArray() ? QJsonValue(document.array()) : QJsonValue(document.object());
    }

    [[nodiscard]] QByteArray content(const QString &name) const { return contentOf(sshd_.path(name)); }
    [[nodiscard]] bool exists(const QString &name) const { return QFile::exists(sshd_.path(name)); }
    [[nodiscard]] QByteArray projectCopies() const
    {
        QByteArray all;
        for (const QString &name : QDir(sshd_.path({})).entryList({"asked.howdah.before-*"}))
            all += content(name);
        return all;
    }
    void put(const QString &name, const QByteArray &text) const { write(sshd_.path(name), text); }

    /// The only member has these facts, and a record with three revisions by another user, and the project is the last of them.
    void recordRevisions(QByteArray facts = recorded("hosts/debian12-fresh")) const
    {
        std::optional<ClusterRecord> record;
        for (const char *parameters :
             {"jit: 'off', work_mem: 4MB", "jit: 'off', work_mem: 8MB", "work_mem: 1GB, statement_timeout: 5"}) {
            const QByteArray databases = record ? "[{name: app}]" : "[]";
            project("shop", 1,
                    "postgres: {data_parent: /data1, databases: " + databases + ", parameters: {" + parameters
                        + "}}\n");
            const Project deployed = parseProject(content("asked.howdah"), {}).value_or(Project());
            record = withState(record, {sharedProject(deployed), {{"unused", Secret(QByteArray(parameters))}}},
                               {0, parameters, "alice@laptop", "alice", QDateTime::currentDateTimeUtc(), true});
        }
        const QByteArray text = formatRecord(record.value_or(ClusterRecord()));
        const QByteArray path = recordFile("shop").toUtf8() + '\0';
        const QByteArray stat = "f|600|root|root|" + QByteArray::number(text.size()) + "|||.|";
        answer("127.0.0.1",
               facts.replace(" files-asked\n", QByteArray(" files-asked\n" + path))
                   .replace(" files\n", QByteArray(" files\n" + path + QByteArray(stat).replace('|', '\0')))
                   .replace(" files-content\n", QByteArray(" files-content\n" + path + "0:" + text)));
    }
    void storeSecrets(const QByteArray &json) const { write(sshd_.path("secrets"), json); }

private:
    LoopbackSshd sshd_{{"ListenAddress 127.0.0.2", "ListenAddress 127.0.0.3"}};
};

TEST_F(PromisedOutput, OfPlan)
{
    const QByteArray fresh = recorded("hosts/debian12-fresh");
    answer("127.0.0.1", QByteArray(fresh).replace("\"fstype\": null", "\"fstype\": \"LVM2_member\""));
    project("shop", 1,
            "    devices: {/data1: /dev/loop4}\n"
            "    tags: {failover_priority: 2}\n" // causes a note: this Patroni ignores the tag
            "disks: {mode: format, mount_points: [/data1], allow_wipe: [{host: pg1, device: 'path:/dev/loop4'}]}\n");
    const QJsonValue steps = ask(6, {"plan", "--check"});
    answer("127.0.0.1", QByteArray(fresh).replace("Names=etcd.service\nLoadState=loaded\nActiveState=inactive",
                                                  "Names=etcd.service\nLoadState=loaded\nActiveState=active"));
    const QJsonValue blocked = ask(4, {"plan"});
    for (const char *address : {"127.0.0.1", "127.0.0.2", "127.0.0.3"})
        answer(address, fresh);
    project("shop", 3);
    const QJsonValue replicated = QJsonDocument::fromJson(run({"plan", "-o", "json"}).out).object();
    // Only a restore has undo commands.
    const QByteArray backup = R"("backup":[{"label":"F","type":"full","timestamp":{"stop":1}}])";
    answer("127.0.0.1", recorded("hosts/debian13-leader").replace(R"("backup":[])", backup));
    project("main", 1, "backup: {type: posix}\n");
    const QJsonValue restore = ask(6, {"restore", "--to", "2020-01-01T00:00:00Z", "--dry-run"});
    answer("127.0.0.1", recorded("hosts/debian13-leader").replace("/data1/pg/main", "/data1/data_demo"));
    project("demo", 1, "postgres: {data_parent: /data1, parameters: {synchronous_commit: 'off'}}\n");
    const QJsonValue reduced = QJsonDocument::fromJson(run({"plan", "-o", "json"}).out).object();
    expectPromised("plan.txt", {steps, blocked, replicated, restore, reduced}, {"error"});
    EXPECT_EQ(blocked["blocked"][0]["code"], "foreign-etcd");
    EXPECT_EQ(blocked["error"]["code"], "foreign-etcd");
}

TEST_F(PromisedOutput, OfClone)
{
    answer("127.0.0.1", recorded("hosts/debian12-fresh"));
    project("shop", 1, "# a comment\n");
    put("prod.howdah", "howdah: 1\nid: 5c1d7e0a-3b52-4f6e-9a41-7d2c8e9f0b13\ncluster: prod\n"
                       "hosts: [{name: db1, address: 127.0.0.9, roles: [postgres, etcd]}]\n"
                       "backup: {type: posix, encrypt: true}\n");
    put("prod.secrets", R"({"backup/cipher-pass": "fake-passphrase", "postgres/superuser": "fake-password"})");
    const QByteArray before = content("asked.howdah");
    EXPECT_EQ(run({"clone prod.howdah", "--source-secrets", "secrets"}).code, 2);
    EXPECT_EQ(run({"clone prod.howdah", "--source-secrets", "prod.secrets", "--repo", "2"}).code, 4);
    EXPECT_EQ(content("asked.howdah"), before);

    expectPromised("clone.txt", {ask(0, {"clone prod.howdah", "--source-secrets", "prod.secrets", "--to-lsn", "0/1"})});
    EXPECT_TRUE(content("asked.howdah").contains("target_type: lsn"));
    EXPECT_EQ(content("asked.howdah.before-clone"), before);
    EXPECT_EQ(QJsonDocument::fromJson(content("secrets")).object(),
              (QJsonObject{{"source/cipher-pass", "fake-passphrase"}}));
}

TEST_F(PromisedOutput, OfCheck)
{
    for (const char *address : {"127.0.0.1", "127.0.0.2", "127.0.0.3"})
        answer(address, recorded("hosts/debian12-fresh"));
    project("shop", 3);
    const QJsonValue checked = ask(1, {"check"});
    expectPromised("check.txt", {checked, ask(0, {"check", "--offline"})}, {"protection"});
    EXPECT_EQ(checked["protection"]["source"].toString(), "project");
    project("''", 1);
    QStringList severities;
    for (const QJsonValue finding : ask(2, {"check", "--offline"})["findings"].toArray())
        severities << finding["severity"].toString();
    expectWords("check.findings.severity", severities);
}

TEST_F(PromisedOutput, OfCheckOnARunningCluster)
{
    answer("127.0.0.1", recorded("hosts/debian13-leader"));
    project("demo", 1);
    EXPECT_EQ(ask(1, {"check"})["protection"]["source"].toString(), "cluster");
}

TEST_F(PromisedOutput, OfStatusAndOperations)
{
    answer("127.0.0.1", recorded("hosts/debian13-leader"));
    project("demo", 1);
    const QJsonValue status = ask(0, {"status"});
    EXPECT_TRUE(status["members"].isArray() && status["alerts"].isArray()) << "more of them: status.txt, alerts.txt";
    EXPECT_EQ(status["protection"]["source"].toString(), "cluster") << "more of it: protection.txt";
    EXPECT_FALSE(status["protection"]["met"].toBool(true)) << "which does not affect the exit code";
    expectPromised("operation.txt", {ask(0, {"reload", "pg1", "--yes"})});
}

TEST_F(PromisedOutput, OfStatusLeadsFromAnAlertToItsEntry)
{
    answer("127.0.0.1", recorded("recovery/debian13-leader-power-cut"));
    project("demo", 1);
    const QJsonValue status = ask(1, {"status"});
    const QString kind = status["alerts"][status["alert_groups"][0]["alerts"][0].toInt()]["kind"].toString();
    EXPECT_TRUE(run({"status"}).out.contains("howdahctl manual alerts#" + kind.toUtf8() + '\n'));
    const QTemporaryDir folder;
    EXPECT_TRUE(runHowdahctl(folder.path(), {"manual", "alerts#" + kind}).out.startsWith("## " + kind.toUtf8()));
}

TEST_F(PromisedOutput, OfErrors)
{
    EXPECT_EQ(ask(2, {"status"})["error"]["code"], "io");
    answer("127.0.0.1", recorded("hosts/debian13-leader"));
    project("demo", 1);
    EXPECT_EQ(ask(2, {"status", "--colour"})["error"]["code"], "usage");
    EXPECT_TRUE(ask(0, {"reload", "pg1", "--yes"})["error"].isUndefined());
    const QJsonValue unknown = ask(4, {"reload", "pg9", "--yes"})["error"];
    const QJsonValue unconfirmed = ask(2, {"reload", "pg1"})["error"];
    EXPECT_EQ(unknown["code"], "unknown-member");
    EXPECT_EQ(unconfirmed["code"], "not-confirmed");
    expectPromised("error.txt", {unknown, unconfirmed});

    answer("rest", "HTTP/1.0 400 Bad Request\r\n\r\nrefused\n");
    const QJsonValue rejected = ask(4, {"reload", "pg1", "--yes"});
    EXPECT_EQ(rejected["error"]["code"], "request-rejected");
    expectPromised("operation.txt", {rejected}, {"error"});
}

TEST_F(PromisedOutput, OfDeploy)
{
    answer("127.0.0.1", recorded("hosts/debian12-fresh"));
    project("shop", 1);
    const QJsonValue result = ask(2, {"deploy"});
    EXPECT_EQ(result["error"]["code"], "not-confirmed");
    EXPECT_EQ(result["done"], false);
    expectPromised("deploy.txt", {result}, {"error"});
}

TEST_F(PromisedOutput, OfTheRevisionsNeedsOnlySsh)
{
    answer("127.0.0.1", recorded("hosts/debian12-fresh"));
    project("shop", 1);
    EXPECT_EQ(ask(4, {"history", "--revisions"})["error"]["code"], "no-record");
    recordRevisions();
    const QJsonValue history = ask(0, {"history", "--revisions"});
    expectPromised("revisions.txt", {history});
    EXPECT_EQ(history["revisions"][1]["changes"][1]["before"], "4MB");
    for (const QStringList &command : {QStringList{"history"}, QStringList{"history", "--revisions"}})
        EXPECT_TRUE(run(command).out.contains("statement_timeout: not set → 5 ms"));
}

TEST_F(PromisedOutput, OfARevertChangesTheFileOnlyAfterConsent)
{
    recordRevisions();
    const QByteArray deployed = content("asked.howdah");
    EXPECT_EQ(ask(0, {"revert", "--to", "3"})["planned_steps"], 0);
    EXPECT_EQ(ask(2, {"revert", "--to", "4"})["error"]["code"], "usage");
    EXPECT_EQ(ask(6, {"revert", "--yes", "--dry-run"})["revert"]["revision"], 2);
    EXPECT_EQ(ask(2, {"revert"})["error"]["code"], "not-confirmed");
    EXPECT_EQ(content("asked.howdah"), deployed);

    const QByteArray misspelled = deployed + "backup: {retain_dyas: 9}\n";
    put("asked.howdah", misspelled);
    EXPECT_EQ(run({"revert", "--yes"}).code, 2);
    EXPECT_EQ(content("asked.howdah"), misspelled);

    put("asked.howdah", QByteArray(deployed).replace("1GB", "64mb") + "thresholds: {stall_seconds: 99}\n");
    const QJsonValue result = QJsonDocument::fromJson(run({"revert", "--to", "1", "--yes", "-o", "json"}).out).object();
    const Project saved = parseProject(content("asked.howdah"), {}).value_or(Project());
    EXPECT_EQ(saved.postgres.parameters, (QMap<QString, QString>{{"jit", "off"}, {"work_mem", "4MB"}}));
    EXPECT_EQ(saved.thresholds.stallSeconds, 99);
    EXPECT_TRUE(projectCopies().contains("64mb"));
    EXPECT_EQ(result["revert"]["replaced_edits"][0]["before"], "64mb");
    EXPECT_EQ(result["revert"]["kept_edits"][0]["key"], "thresholds.stall_seconds");
    expectPromised("revert.txt", {result["revert"]}, {"changes", "replaced_edits", "kept_edits"});
}

TEST_F(PromisedOutput, OfARevertOfAnotherUsersChangeNeedsNoOverwrite)
{
    recordRevisions(recorded("hosts/debian13-leader").replace("/data1/pg/main", "/data1/data_shop"));
    const auto isStale = [&](const char *command) {
        const QByteArray out = run({command, "--dry-run", "-o", "json"}).out;
        EXPECT_TRUE(QJsonDocument::fromJson(out)["blocked"].isArray()) << out.toStdString();
        return out.contains("\"stale-files\"");
    };
    EXPECT_FALSE(isStale("revert"));
    put("asked.howdah",
        content("asked.howdah").replace("work_mem: 1GB, statement_timeout: 5", "jit: 'off', work_mem: 8MB"));
    EXPECT_TRUE(isStale("deploy"));
}

TEST_F(PromisedOutput, OfConnectHasNoPasswordForPsql)
{
    project("shop", 1, "postgres: {databases: [{name: app, owner: app}]}\n");
    storeSecrets(R"({"database-owner/app": "fake-owner-password"})");
    const auto connect = [&](const char *form) {
        return run({"connect", "--database", "app", "--for", form, "--with-password"});
    };
    EXPECT_TRUE(connect("uri").out.contains("fake-owner-password"));
    const Ended refused = connect("psql");
    EXPECT_EQ(refused.code, 2);
    EXPECT_EQ(refused.out, "");
    EXPECT_EQ(refused.said.find("fake-owner-password"), std::string::npos);
}

TEST_F(PromisedOutput, OfADryRun)
{
    answer("127.0.0.1", recorded("hosts/debian13-leader"));
    project("demo", 1);
    storeSecrets(R"({"patroni/rest": "fake-rest-password"})");
    const Ended ended = run({"reload", "pg1", "--yes", "--dry-run", "--full"});
    EXPECT_EQ(ended.code, 6) << ended.said;
    for (const char *part :
         {"$ POST /reload", "| set -- ", "| <<< •••••", "wait until the cluster status confirms the change"})
        EXPECT_TRUE(ended.out.contains(part)) << part << '\n' << ended.out.toStdString();
    EXPECT_EQ(ask(6, {"reload", "pg1", "--dry-run"})["steps"][0]["changes"][0]["wait_after"],
              "the cluster status confirms the change");
    EXPECT_EQ(ask(4, {"reload", "pg9", "--dry-run"})["blocked"].toArray().size(), 1);
    EXPECT_EQ(run({"recover", "--dry-run"}).code, 0);
    EXPECT_FALSE(exists("data/howdah/runs")) << "no host was locked, and nothing ran";
}

TEST_F(PromisedOutput, OfADryRunOfARotationStoresNoNewPassword)
{
    answer("127.0.0.1", recorded("hosts/debian12-fresh"));
    project("shop", 1);
    EXPECT_EQ(run({"deploy", "--dry-run"}).code, 6);
    const QByteArray before = content("secrets");
    EXPECT_EQ(run({"rotate", "--yes", "--dry-run"}).code, 6);
    EXPECT_EQ(content("secrets"), before);
}

TEST_F(PromisedOutput, OfTheRunLogOfAnOperation)
{
    answer("127.0.0.1", recorded("hosts/debian13-leader"));
    project("demo", 1);
    const auto showsCommand = [](const Ended &ended) { return ended.said.find("| POST /reload") != std::string::npos; };
    EXPECT_FALSE(showsCommand(run({"reload", "pg1", "--yes"})));
    EXPECT_TRUE(showsCommand(run({"reload", "pg1", "--yes", "--verbose", "--journal", "reload.jsonl"})));
    EXPECT_TRUE(content("reload.jsonl").contains(R"("step":"pg1/reload")"));
    EXPECT_EQ(run({"reload", "pg1", "--yes", "--journal", "missing/reload.jsonl"}).code, 2);
}

TEST_F(PromisedOutput, OfRecover)
{
    answer("127.0.0.1", recorded("recovery/debian13-leader-power-cut"));
    answer("later", recorded("hosts/debian13-leader"));
    project("cold", 1);
    expectPromised("recover-command.txt", {ask(6, {"recover"}), ask(0, {"recover", "--yes"})},
                   {"picture", "outcome.status", "error"});
}

TEST_F(PromisedOutput, OfRecoverWithOutdatedSecretsOrNone)
{
    answer("later", recorded("hosts/debian13-leader"));
    project("cold", 1);
    for (const char *secrets : {"{}", R"({"postgres/superuser": "outdated", "patroni/rest": "outdated"})"}) {
        answer("127.0.0.1", recorded("recovery/debian13-leader-power-cut"));
        storeSecrets(secrets);
        EXPECT_EQ(run({"recover", "--yes"}).code, 0) << secrets;
        EXPECT_EQ(content("facts-127.0.0.1"), content("facts-later")) << "etcd was not started";
        EXPECT_EQ(content("secrets"), secrets);
    }
}

TEST_F(PromisedOutput, OfTheAnswersToOperations)
{
    answer("127.0.0.1", recorded("hosts/debian13-leader"));
    project("demo", 1);
    QStringList words{ask(0, {"reload", "pg1", "--yes"})["answer"].toString()};
    words << ask(0, {"restart", "pg1", "--yes", "--at",
                     QDateTime::currentDateTimeUtc().addDays(1).toString(Qt::ISODate)})["answer"]
                 .toString();
    answer("rest", "HTTP/1.0 400 Bad Request\r\n\r\nrefused\n");
    words << ask(4, {"reload", "pg1", "--yes"})["answer"].toString();
    answer("rest", "");
    words << ask(5, {"reload", "pg1", "--yes"})["answer"].toString();
    expectWords("operation.answer", words);
}

TEST_F(PromisedOutput, OfActivity)
{
    answer("127.0.0.1", recorded("hosts/debian13-leader"));
    answer(
        "sql",
        R"({"states": {"active": 2}, "busy": 2, "sessions": [{"pid": 7, "transaction_seconds": 12, "waits_for": [9]}, {"pid": 9}]})");
    project("demo", 1);
    expectPromised("activity.txt", {ask(0, {"activity"})});
}

TEST_F(PromisedOutput, OfConfigAndHistoryIsThatOfPatroni)
{
    answer("127.0.0.1", recorded("hosts/debian13-leader"));
    project("demo", 1);
    const QJsonObject config{{"ttl", 30}, {"postgresql", QJsonObject{{"use_slots", true}}}};
    answer("rest", "HTTP/1.0 200 OK\r\n\r\n" + QJsonDocument(config).toJson());
    EXPECT_TRUE(ask(0, {"config"}) == config);
    const QJsonArray history{
        QJsonValue(QJsonArray{1, 4096, "no recovery target specified", "2026-01-01T00:00:00+00:00", "pg1"})};
    answer("rest", "HTTP/1.0 200 OK\r\n\r\n" + QJsonDocument(history).toJson());
    EXPECT_TRUE(ask(0, {"history"}) == history);
}

TEST_F(PromisedOutput, OfLosses)
{
    answer("127.0.0.1", recorded("hosts/debian13-leader"));
    project("demo", 1);
    answer("rest", "HTTP/1.0 200 OK\r\n\r\n"
                   R"([[1, 4096, "no recovery target specified", "2026-01-01T00:00:00+00:00", "pg1"],
                       [2, 8192, "no recovery target specified"]])");
    const QJsonValue losses = ask(0, {"history", "--losses"});
    expectPromised("loss-timelines.txt", {losses[0], losses[1]},
                   {"former_leader", "lost", "unknown_because", "unconfirmed", "transactions"});
    EXPECT_EQ(losses[0]["fork_lsn"].toString(), "0/1000");
}

} // namespace
} // namespace howdah::test::promised_output_test
