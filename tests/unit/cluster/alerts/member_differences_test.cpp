// The comparison of each member with the leader, as alerts and the preview of a switchover show it.

#include "core/facts/member/requirements.h"
#include "core/workflow/operation/operation_handler.h"
#include "tests/unit/cluster/live_cluster.h"

#include <gmock/gmock.h>

namespace howdah::test::member_differences_test {
namespace {

using testing::HasSubstr;
using testing::Not;

class MemberDifferences : public testing::Test {
protected:
    MemberDifferences()
    {
        for (const char *name : {"pg1", "pg2", "pg3"}) {
            cluster.facts[name].settings.emplace();
            cluster.facts[name].member =
                parseMemberFacts("begin\nident\t" + QByteArray("jobs root jobs\n").toHex()
                                 + "\nmap\tjobs\ncustom\tapp.key\t01\n"
                                   "requirement\tyes\tlibrary\t$libdir/timescaledb-2.19.2\t\tdatabase app\n"
                                   "requirement\tglibc 2.41\tcollation\tsv_SE.utf8\t\tdatabase app\n"
                                   "requirement\t7 12\tdictionary\tshop.syn\t\tdatabase app\n"
                                   "requirement\tyes\tlog-directory\t/srv/log\tlog_directory\t\n"
                                   "requirement\t\tfile\t/on/another/host\tarchive_command\t\ncomplete\n");
            set(name, "archive_command", "push --password=hunter2 %p");
            set(name, "fsync", "on");
            set(name, "work_mem", "4096");
            set(name, "primary_slot_name", name);
        }
    }
    void set(const char *host, const char *name, const char *value)
    {
        cluster.facts[host].settings->inForce[name] = {
            value, {"string"}, "configuration file", "/d/postgresql.base.conf"};
    }
    MemberFacts &member(const char *host) { return *cluster.facts[host].member; }
    [[nodiscard]] std::string alerts() const
    {
        QString text;
        for (const Alert &alert : cluster.alerts()) {
            if (alert.kind == AlertKind::MemberDiffers)
                text += name(alert.level) + ": " + alert.what + " " + alert.next + "\n";
        }
        return text.toStdString();
    }
    [[nodiscard]] std::string preview(const char *candidate) const
    {
        return forecast(Switchover{candidate}, cluster.project, cluster.status()).effects.join('\n').toStdString();
    }

    LiveCluster cluster;
};

} // namespace

TEST_F(MemberDifferences, MissingRequirementsAreProblems)
{
    EXPECT_EQ(alerts(), "");
    for (Requirement &requirement : member("pg2").requirements)
        requirement.found.clear();
    for (const char *what :
         {"is missing library $libdir/timescaledb-2.19.2, which database app", "is missing locale sv_SE.utf8",
          "is missing text search file shop.syn", "has no writable directory /srv/log, which parameter log_dir"}) {
        EXPECT_THAT(alerts(), HasSubstr(std::string("problem: pg2 ") + what));
        EXPECT_THAT(preview("pg2"), HasSubstr(what));
    }
    EXPECT_THAT(alerts(), Not(HasSubstr("/on/another/host")));
    EXPECT_THAT(preview("pg3"), Not(HasSubstr("is missing")));
    EXPECT_THAT(preview("pg3"), Not(HasSubstr("has no writable")));
}

TEST_F(MemberDifferences, ASwitchoverPrefersACandidateWithoutCriticalDifferences)
{
    const auto chosen = [&] {
        return std::get<Switchover>(decided(Switchover{}, cluster.status())).candidate.toStdString();
    };
    set("pg2", "work_mem", "8192");
    EXPECT_EQ(chosen(), "pg2") << "only a warning";
    member("pg2").requirements[0].found.clear();
    EXPECT_EQ(chosen(), "pg3");
    member("pg3").requirements[0].found.clear();
    EXPECT_EQ(chosen(), "pg2") << "there is no better candidate";
}

TEST_F(MemberDifferences, WhatTheLeaderLacksIsReportedAfterAPromotionOrARestore)
{
    member("pg1").requirements[2].found.clear();
    EXPECT_THAT(alerts(), HasSubstr("problem: pg1 is missing text search file shop.syn"));
    for (const char *host : {"pg1", "pg2", "pg3"})
        member(host).requirements[0].found.clear();
    EXPECT_THAT(alerts(), HasSubstr("warning: pg1 is missing library $libdir/timescaledb-2.19.2"));
}

TEST_F(MemberDifferences, OtherVersionsAreWarnings)
{
    member("pg3").requirements[1].found = "glibc 2.36";
    member("pg3").requirements[2].found = "8 13";
    EXPECT_THAT(alerts(), HasSubstr("warning: Collation versions differ: pg3 uses glibc 2.36"));
    EXPECT_THAT(alerts(), HasSubstr("warning: The text search file shop.syn differs"));
}

TEST_F(MemberDifferences, DiscardedWalIsReportedBeforeAndAfterTheSwitchover)
{
    set("pg2", "archive_command", "/bin/true");
    EXPECT_THAT(alerts(), HasSubstr("problem: If promoted, pg2 would discard WAL"));
    EXPECT_THAT(alerts() + preview("pg2"), Not(HasSubstr("hunter2")));
    std::swap(cluster.facts["pg1"].settings, cluster.facts["pg2"].settings);
    EXPECT_THAT(alerts(), HasSubstr("problem: The leader pg1 discards WAL"));
    EXPECT_THAT(alerts(), HasSubstr("archive_command from pg2"));
}

TEST_F(MemberDifferences, SettingsAreComparedUnlessPatroniManagesThem)
{
    set("pg2", "work_mem", "8192");
    EXPECT_THAT(alerts(), HasSubstr("warning: pg2 and the leader pg1 have different values for: work_mem."));
    cluster.facts["pg1"].patroniConfig =
        QJsonObject{{"postgresql", QJsonObject{{"parameters", QJsonObject{{"work_mem", "4096"}}}}}};
    EXPECT_EQ(alerts(), "");
    set("pg2", "fsync", "off");
    member("pg3").customSettings.clear();
    EXPECT_THAT(alerts(), HasSubstr("problem: pg2 and the leader pg1 have different values for: fsync."));
    EXPECT_THAT(alerts(), HasSubstr("problem: pg3 and the leader pg1 have different values for: app.key."));
}

TEST_F(MemberDifferences, OnlyTheEntriesOfUsedIdentMapsCount)
{
    member("pg2").identFile = Secret(QByteArray("# comment\njobs\troot  \"jobs\" # cron\nunused a b\n"));
    EXPECT_EQ(alerts(), "");
    member("pg2").identFile = Secret(QByteArray("\n"));
    EXPECT_THAT(alerts(), HasSubstr("problem: The user name map jobs"));
}

TEST_F(MemberDifferences, AnIncompleteAnswerIsUnknown)
{
    cluster.facts["pg1"].member = parseMemberFacts("begin\n");
    EXPECT_THAT(alerts(), HasSubstr("unknown: Reading the databases on pg1"));
    EXPECT_THAT(alerts(), Not(HasSubstr("problem")));
    EXPECT_THAT(preview("pg2"), HasSubstr("could not check whether pg1"));
}

TEST_F(MemberDifferences, ThePreviewNamesUnloggedTablesAndRepositoryErrors)
{
    EXPECT_THAT(preview("pg2"), Not(HasSubstr("nlogged")));
    member("pg1").unloggedTables << "app.public.basket";
    cluster.facts["pg1"].backupInfo.emplace();
    cluster.facts["pg2"].backupInfo.reset();
    cluster.facts["pg2"].backupFault = "no answer within 8 s";
    EXPECT_THAT(preview("pg2"), HasSubstr("lose their contents: app.public.basket."));
    EXPECT_THAT(preview("pg2"), HasSubstr("pg2 cannot read the backup repository"));
    EXPECT_THAT(preview("pg3"), Not(HasSubstr("repository")));
}

} // namespace howdah::test::member_differences_test
