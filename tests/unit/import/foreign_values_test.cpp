// The small translations between other programs' forms and ours.

#include "core/import/ansible/group_meaning.h"
#include "core/import/ansible/references.h"
#include "core/import/cron_schedule.h"
#include "core/import/hidden_secrets.h"
#include "core/import/import.h"
#include "core/import/patroni/member_list.h"
#include "core/import/project_values.h"
#include "core/project/calendar.h"
#include "core/project/required_secrets.h"

#include <gtest/gtest.h>

namespace howdah::test::foreign_values_test {
namespace {

using namespace importing;

TEST(CronSchedule, IsWrittenForSystemd)
{
    const auto calendar = [](const char *cron) {
        const std::optional<QString> found = calendarOfCron(QString::fromUtf8(cron).split(QLatin1Char(' ')));
        return found.value_or(QStringLiteral("!")).toStdString();
    };
    EXPECT_EQ(calendar("00 01 * * *"), "*-*-* 01:00:00");
    EXPECT_EQ(calendar("30 3 * * 0"), "Sun *-*-* 03:30:00");
    EXPECT_EQ(calendar("30 3 * * 1-6"), "Mon..Sat *-*-* 03:30:00");
    EXPECT_EQ(calendar("0 1 * * 2,3,7"), "Tue,Wed,Sun *-*-* 01:00:00");
    EXPECT_EQ(calendar("0 1 * * 0-3"), "Sun,Mon..Wed *-*-* 01:00:00");
    EXPECT_EQ(calendar("0 1 * * sat"), "Sat *-*-* 01:00:00");
    EXPECT_EQ(calendar("0 */6 1 * *"), "*-*-01 00/6:00:00");
    EXPECT_EQ(calendar("0 1 1 * 1"), "!") << "cron takes either day, systemd wants both";
    EXPECT_EQ(calendar("0 1 * *"), "!");
    EXPECT_EQ(calendar("x 1 * * *"), "!");
    EXPECT_TRUE(parseCalendar(QStringLiteral("Mon..Sat *-*-* 03:30:00")));
}

TEST(GroupMeaning, WholeWordsCount)
{
    const auto meaning = [](const char *group) {
        const GroupMeaning found = meaningOf(QString::fromUtf8(group));
        std::string text;
        for (const auto &[is, word] : {std::pair{found.postgres, "postgres "},
                                       {found.leader, "leader "},
                                       {found.replica, "replica "},
                                       {found.etcd, "etcd "},
                                       {found.haproxy, "haproxy "},
                                       {found.foreign, "foreign "}})
            text += is ? word : "";
        return text + found.cluster.toStdString();
    };
    EXPECT_EQ(meaning("master"), "leader ");
    EXPECT_EQ(meaning("replicas"), "replica ");
    EXPECT_EQ(meaning("pghosts"), "postgres ");
    EXPECT_EQ(meaning("dbservers"), "postgres ");
    EXPECT_EQ(meaning("postgres_master"), "postgres leader ");
    EXPECT_EQ(meaning("pg-standby-2"), "postgres replica ");
    EXPECT_EQ(meaning("etcd_cluster"), "etcd ");
    EXPECT_EQ(meaning("balancers"), "haproxy ");
    EXPECT_EQ(meaning("prod_master"), "leader prod");
    EXPECT_EQ(meaning("redis_master"), "leader foreign redis");
    EXPECT_EQ(meaning("kube_control_plane"), "foreign kube_control_plane");
    EXPECT_EQ(meaning("pgbackrest"), "foreign pgbackrest");
    EXPECT_EQ(meaning("marketing"), "marketing");
    EXPECT_EQ(meaning("all"), "");
}

TEST(MemberList, AddressesWithAndWithoutPorts)
{
    EXPECT_EQ(hostOf(QStringLiteral("192.0.2.11:5432")), QStringLiteral("192.0.2.11"));
    EXPECT_EQ(hostOf(QStringLiteral("[2001:db8::1]:5432")), QStringLiteral("2001:db8::1"));
    EXPECT_EQ(hostOf(QStringLiteral("2001:db8::1")), QStringLiteral("2001:db8::1"));
    EXPECT_EQ(hostOf(QStringLiteral("https://db1.example.net:2379/")), QStringLiteral("db1.example.net"));
    EXPECT_EQ(hostOf(QStringLiteral("db1")), QStringLiteral("db1"));
    EXPECT_EQ(portOf(QStringLiteral("192.0.2.11:5432")), 5432);
    EXPECT_EQ(portOf(QStringLiteral("2001:db8::1")), 0);
    EXPECT_EQ(portOf(QStringLiteral("*:5433")), 5433);
}

TEST(MemberList, EveryFormOfPatronictl)
{
    const QByteArray older = "+---------+--------+------------+--------+---------+----+\n"
                             "| Cluster | Member |    Host    |  Role  |  State  | TL |\n"
                             "+---------+--------+------------+--------+---------+----+\n"
                             "|   till  |   a    | 192.0.2.11 | Leader | running |  1 |\n"
                             "+---------+--------+------------+--------+---------+----+\n";
    const QByteArray columns = "Cluster\tMember\tHost\tRole\tState\ntill\ta\t192.0.2.11\tLeader\trunning\n";
    for (const QByteArray &text : {older, columns}) {
        const std::vector<ListedMember> members = membersOfTable(text);
        ASSERT_EQ(members.size(), 1U) << text.toStdString();
        EXPECT_EQ(members[0].cluster, QStringLiteral("till"));
        EXPECT_EQ(members[0].name, QStringLiteral("a"));
        EXPECT_EQ(members[0].address, QStringLiteral("192.0.2.11"));
        EXPECT_TRUE(members[0].isLeader);
    }
}

TEST(References, OnlyPlainVariablesAreReplaced)
{
    const auto text = [](const char *value) { return Variable{YamlValue::ofText(QString::fromUtf8(value)), {}}; };
    Variables variables{{QStringLiteral("version"), text("17")},
                        {QStringLiteral("folder"), text("/data/{{ version }}")},
                        {QStringLiteral("ring"), text("{{ ring }}")},
                        {QStringLiteral("word"), text("S3")}};
    variables.insert(
        QStringLiteral("ports"),
        {YamlValue::ofMap({{QStringLiteral("master"), {}, YamlValue::ofText(QStringLiteral("5000"))}}), {}});
    VariableView view;
    view.add(std::make_shared<const Variables>(variables));
    const auto resolved = [&](const char *from) {
        return withoutReferences(QString::fromUtf8(from), view).value_or(QStringLiteral("!")).toStdString();
    };
    EXPECT_EQ(resolved("plain"), "plain");
    EXPECT_EQ(resolved("{{ folder }}/main"), "/data/17/main");
    EXPECT_EQ(resolved("{{ ports.master }}"), "5000");
    EXPECT_EQ(resolved("{{ hour | default('3') }}"), "3");
    EXPECT_EQ(resolved("{{ hour | default(version) | int }}"), "17");
    EXPECT_EQ(resolved("{{ word | lower }}"), "s3");
    EXPECT_EQ(resolved("{{ hour }}"), "!");
    EXPECT_EQ(resolved("{{ ring }}"), "!");
    EXPECT_EQ(resolved("{{ a if b else c }}"), "!");
    EXPECT_EQ(resolved("{% if a %}b{% endif %}"), "!");
}

TEST(HiddenSecrets, WhateverAFileCallsASecretIsMasked)
{
    const QMap<QString, Secret> known{{"backup/s3-key", Secret(QByteArray("AKIA1234"))}};
    for (const auto &[text, shown] : std::vector<std::pair<const char *, const char *>>{
             {"s3_key_secret: hunter2", "s3_key_secret: •••••"},
             {"minio_secret_key: 'hunter2'", "minio_secret_key: •••••"},
             {"{access_key: hunter2, secret_key: hunter2}", "{access_key: •••••, secret_key: •••••}"},
             {"{ option: \"repo1-s3-key-secret\", value: \"hunter2\" }",
              "{ option: \"repo1-s3-key-secret\", value: ••••• }"},
             {"db ansible_host=10.0.0.1 ansible_ssh_pass=hunter2 x=1",
              "db ansible_host=10.0.0.1 ansible_ssh_pass=••••• x=1"},
             {"ansible_ssh_private_key_file=~/.ssh/shop", "ansible_ssh_private_key_file=~/.ssh/shop"},
             {"pg_port: 5433", "pg_port: 5433"},
             {"comment: uses AKIA1234", "comment: uses •••••"},
         })
        EXPECT_EQ(withoutSecrets(QString::fromUtf8(text), known).toStdString(), shown);
}

TEST(ProjectValues, AClusterKeepsItsNameAsFarAsItCan)
{
    QStringList notes;
    EXPECT_EQ(clusterNameOf("prod", notes), "prod");
    EXPECT_TRUE(notes.isEmpty());
    EXPECT_EQ(clusterNameOf("Café München 2", notes), "cafe_munchen_2");
    EXPECT_EQ(clusterNameOf(QStringLiteral("Café München 2").normalized(QString::NormalizationForm_D), notes),
              "cafe_munchen_2");
    ASSERT_EQ(notes.size(), 2);
    EXPECT_EQ(clusterNameOf("Касса", notes), "");
    EXPECT_TRUE(notes.last().contains("Касса"));
}

TEST(ProjectValues, WhereTheDataGo)
{
    const auto parent = [](const char *folder, const QStringList &points = {}) {
        return dataParentOf(QString::fromUtf8(folder), points).toStdString();
    };
    EXPECT_EQ(parent("/pgdata/17/main"), "/pgdata");
    EXPECT_EQ(parent("/pgdata/17/main", {QStringLiteral("/pgdata/17"), QStringLiteral("/pg")}), "/pgdata/17");
    EXPECT_EQ(parent("/data1/data_prod/"), "/data1");
    EXPECT_EQ(parent("/var/lib/postgresql/17/main"), "");
    EXPECT_EQ(parent("data/postgresql0"), "");
    EXPECT_EQ(parent("/data"), "");
}

TEST(FoundSecrets, LandUnderTheNamesOfTheStoreAndNowhereElse)
{
    const Result<ImportedProject> imported = importTexts(
        {{QStringLiteral("hosts"), "[master]\ndb1\n[etcd_cluster]\n"},
         {QStringLiteral("vars"), "patroni_cluster_name: shop\npatroni_superuser_password: 'p w{%'\n"
                                  "aws_secret_access_key: '{{ hidden }}'\nhidden: k3y\ngrafana_admin_password: other\n"
                                  "postgresql_users: [{name: till, password: t1ll}, {name: guest, password: gu3st}]\n"
                                  "postgresql_databases: [{db: till, owner: till}]\n"}});
    ASSERT_TRUE(imported.has_value()) << imported.error().what.toStdString();
    const QMap<QString, Secret> expected{
        {QLatin1String(secret_name::s3KeySecret), Secret(QStringLiteral("k3y"))},
        {secret_name::databaseOwner(QStringLiteral("till")), Secret(QStringLiteral("t1ll"))}};
    EXPECT_EQ(imported->secrets, expected);
    for (const QString &note : imported->notes)
        EXPECT_FALSE(note.contains(QLatin1String("k3y")) || note.contains(QLatin1String("p w"))) << note.toStdString();
}

} // namespace
} // namespace howdah::test::foreign_values_test
