#include "core/adopt/adoption.h"
#include "core/plan/recipes/adoption/take_over.h"
#include "core/plan/recipes/patroni/access_rules.h"
#include "core/project/validation.h"
#include "core/workflow/give_back/give_back.h"
#include "tests/unit/plan/plan_golden.h"
#include "tests/unit/plan/plan_text.h"
#include "tests/unit/plan/scenarios.h"

#include <gmock/gmock.h>

namespace howdah::test::take_over_test {
namespace {

using testing::HasSubstr;

constexpr auto oldData = "/var/lib/postgresql/17/main";
constexpr auto newData = "/var/lib/postgresql/data_prod";

constexpr auto told =
    R"(data /var/lib/postgresql/17/main
programs /usr/lib/postgresql/17/bin
home /var/lib/postgresql
database {"name": "shop", "owner": "shop", "locales": ["de_DE.UTF-8"], "extensions": ["hstore", "postgis"]}
database {"name": "Old Stuff", "owner": "shop", "locales": ["C"], "extensions": []}
server {"identifier": "7", "own": ["port", "work_mem"], "slots": [{"name": "audit", "database": "shop", "plugin": "pgoutput"}], )"
    R"("settings": {"server_version_num": "170009", "port": "5432", "work_mem": "7MB", "random_page_cost": "4", "wal_level": "logical"}, )"
    R"("hba": "# who may\r\nhost  all guest all\treject # no more\r\nhost all all \\\n 10.2.0.0/16 md5\nhost shop all 10.3.0.0/16 md5\n"}
)";

/// pg2 is a primary, pg1 its standby, and pg3 has nothing.
class TakeOver : public testing::Test {
protected:
    TakeOver()
    {
        const Project plain = plainProject();
        for (const Host *host : plain.withRole(Role::Postgres)) {
            wish.members << host->address;
            hosts.push_back({host->address, bareHost(*host), {}});
            hosts.back().facts.hostname = host->name;
        }
        for (FoundHost *host : {&hosts.front(), &hosts[1]}) {
            const bool standby = host == &hosts.front();
            host->server = parseFoundServer(told).value();
            host->server.standby = host->server.streams = standby;
            host->facts.control[oldData] = {
                "7", standby ? "in archive recovery" : "in production", 17, "1", "0/1500000", {}};
            host->facts.postgres = PostgresFacts{
                standby, {"postgres", "shop"}, {{"shop", "shop", QStringList{"hstore", "postgis"}}}, {}, {}};
            host->facts.listeners.push_back({"0.0.0.0", 5432, "postgres", 9, oldData});
            host->facts.installed.insert({{"postgresql-17", "17.9-1"}, {"postgresql-client-17", "17.9-1"}});
        }
        project = adoptionOf(wish, hosts).project;
        for (const FoundHost &host : hosts)
            facts[host.facts.hostname] = host.facts;
    }
    [[nodiscard]] Plan planned() const { return plan(project, facts, markedInputs(project)); }
    [[nodiscard]] static std::string first(const std::vector<Error> &errors)
    {
        return errors.empty() ? "" : describe(errors.front()).toStdString();
    }
    [[nodiscard]] std::string obstacle() const { return first(adoptionOf(wish, hosts).obstacles); }
    /// As a run leaves it that is cut right behind the rename.
    void renamed(const char *name, const char *role)
    {
        HostFacts &host = facts[name];
        host.control[newData] = host.control.take(oldData);
        host.files[newData] = directoryOf("postgres", "postgres", 0700, false);
        for (const QString &path : QStringList{"/etc/patroni_prod.yml", take_over::open, take_over::role})
            host.files[path].kind = FileKind::File;
        host.files[take_over::role].content = Secret(QByteArray(role));
        host.postgres = {};
        host.listeners.clear();
    }

    AdoptionWish wish;
    std::vector<FoundHost> hosts;
    Project project;
    ClusterFacts facts;
};

TEST_F(TakeOver, the_project_says_what_the_server_does_and_tunes_nothing)
{
    EXPECT_EQ(obstacle(), "");
    const PostgresSettings &postgres = project.postgres;
    EXPECT_EQ(postgres.parameters,
              (QMap<QString, QString>{{"work_mem", "7MB"}, {"random_page_cost", "4"}, {"wal_level", "logical"}}));
    EXPECT_EQ(postgres.hba, (QStringList{"host all guest all reject", "host all all 10.2.0.0/16 md5",
                                         "host shop all 10.3.0.0/16 md5"}));
    EXPECT_EQ(postgres.clientNetworks, QStringList{"10.2.0.0/16"});
    EXPECT_EQ(postgres.databases, (std::vector<Database>{{"shop", "shop", {"hstore"}}}));
    EXPECT_EQ(postgres.extensions, QStringList{"postgis"});
    EXPECT_EQ(postgres.locale, "de_DE.UTF-8");
    EXPECT_EQ(postgres.logicalSlots.size(), 1U);
}

TEST_F(TakeOver, no_rule_for_everybody_comes_before_those_of_the_server)
{
    const QStringList rules = hbaRules(project, facts);
    const qsizetype own = rules.indexOf("host all guest all reject");
    ASSERT_GT(own, 0);
    EXPECT_EQ(rules.first(own).filter(" all all "), QStringList());
}

TEST_F(TakeOver, data_on_a_mount_of_their_own_stay_there_and_no_foreign_folder_changes_hands)
{
    hosts[1].server.liesByHome = false;
    hosts[1].server.data = "/mnt/fast/pg";
    hosts[1].server.ownerAbove = "root";
    EXPECT_EQ(adoptionOf(wish, hosts).project.postgres.dataParent, "/mnt/fast/howdah");
}

TEST_F(TakeOver, what_is_in_the_way_is_named_before_there_is_a_project)
{
    hosts[1].server.hba << "include_dir more";
    EXPECT_THAT(obstacle(), HasSubstr("is not a valid pg_hba.conf line"));
    hosts[1].server.hba << "hostssl all all all cert";
    EXPECT_THAT(obstacle(), HasSubstr("rule 5 in pg_hba.conf requires client certificates"));
    hosts[1].server.physicalSlots["barman"] = "10.9.9.9";
    EXPECT_THAT(obstacle(), HasSubstr("slot barman"));
    hosts[0].server.standby = false;
    EXPECT_THAT(obstacle(), HasSubstr("are both primaries"));
    hosts[0].server.standby = hosts[1].server.standby = true;
    EXPECT_THAT(obstacle(), HasSubstr("its primary is not among the specified hosts"));
    EXPECT_FALSE(parseFoundServer("data /x\nserver {\"identi")) << "half an answer is not a server without settings";
}

TEST_F(TakeOver, nobody_is_interrupted_before_all_is_ready_and_the_primary_comes_first)
{
    const Plan plan = planned();
    ASSERT_EQ(first(plan.blocked), "");
    for (const char *earlier : {"pg1/old-server", "pg2/roles", "pg3/packages", "pg3/etcd"})
        EXPECT_TRUE(waitsFor(plan, "pg2/take-over", earlier)) << earlier;
    EXPECT_TRUE(waitsFor(plan, "pg2/patroni", "pg2/take-over"));
    EXPECT_TRUE(waitsFor(plan, "pg1/take-over", "pg2/patroni"));
    EXPECT_TRUE(waitsFor(plan, "pg3/patroni", "pg2/patroni"));
    EXPECT_EQ(plan.find("pg2/databases"), nullptr);
    EXPECT_THAT(textOf(plan).toStdString(), Not(HasSubstr("archive_command"))) << "its archive is its own";
}

TEST_F(TakeOver, a_standby_gets_the_configuration_of_the_primary_also_after_an_interruption)
{
    const auto sent = [&] {
        const Plan plan = planned();
        EXPECT_THAT(textOf(plan).toStdString(), Not(HasSubstr("hunter2")));
        QByteArray input;
        for (const Command &command : plan.find("pg1/old-server")->changes.front().commands)
            input += command.input();
        return input;
    };
    MemberFacts &primary = facts["pg2"].member.emplace();
    primary.identFile = Secret(QByteArray("jobs root jobs\n"));
    primary.baseSettings = Secret(QByteArray("archive_command = 'push hunter2'\n"));
    primary.requirements.push_back({"directory", "/srv/archive", "archive_command", {}, "yes"});
    EXPECT_EQ(sent(), "jobs root jobs\narchive_command = 'push hunter2'\n");
    for (const char *earlier : {"pg1/requirements", "pg3/requirements"})
        EXPECT_TRUE(waitsFor(planned(), "pg2/take-over", earlier)) << earlier;

    renamed("pg2", "primary\n");
    facts["pg2"].member.reset();
    facts["pg2"].files[take_over::state + QStringLiteral("/settings")].content = Secret(QByteArray("saved\n"));
    EXPECT_EQ(sent(), "saved\n");
}

TEST_F(TakeOver, one_that_was_cut_goes_on_and_takes_small_data_for_no_leavings)
{
    renamed("pg2", "primary\n");
    const Plan plan = planned();
    ASSERT_EQ(first(plan.blocked), "");
    EXPECT_TRUE(waitsFor(plan, "pg1/take-over", "pg2/take-over"));
    EXPECT_THAT(textOf(plan).toStdString(), Not(HasSubstr("interrupted initdb")));
}

TEST_F(TakeOver, makes_no_role_on_a_server_that_did_not_tell_which_it_has)
{
    renamed("pg2", "primary\n");
    facts["pg2"].patroni = QJsonObject{{"state", "running"}, {"role", "primary"}};
    const Plan plan = planned();
    ASSERT_EQ(first(plan.blocked), "");
    EXPECT_THAT(textOf(plan).toStdString(), Not(HasSubstr("Create role shop")));
}

TEST_F(TakeOver, ends_neither_in_an_empty_cluster_nor_in_two_that_take_writes)
{
    facts["pg2"].postgres.found()->passwords["replicator"] = seenOf(Secret(QByteArray("theirs")), "replicator");
    EXPECT_THAT(first(planned().blocked), HasSubstr("role replicator, which Patroni uses"));
    facts["pg1"].control[oldData].systemIdentifier = "8";
    EXPECT_THAT(first(planned().blocked), HasSubstr("is not a replica of pg2"));
    facts["pg1"].control[oldData] = facts["pg2"].control[oldData];
    renamed("pg2", "primary\n");
    EXPECT_THAT(first(planned().blocked), HasSubstr("on pg1 is a primary"));
    facts = bareFacts(project);
    EXPECT_THAT(first(planned().blocked), HasSubstr("would start empty"));
}

TEST_F(TakeOver, is_given_back_when_nobody_else_could_lead_and_only_with_the_newest_data)
{
    EXPECT_TRUE(planGiveBack(project, facts, {}).isEmpty());
    renamed("pg2", "primary\n");
    renamed("pg1", "standby\n");
    facts["pg3"].files["/etc/metrics_guard_prod.nft"].content = Secret(QByteArray("# Written by Howdah.\n"));
    facts["pg3"].files["/etc/keepalived/keepalived_prod.conf"].content = Secret(QByteArray("# Written by Howdah.\n"));
    const Plan plan = planGiveBack(project, facts, {});
    EXPECT_TRUE(waitsFor(plan, "pg3/virtual-ip-remove", "pg1/give-back"));
    EXPECT_TRUE(waitsFor(plan, "pg2/give-back", "pg3/stop-monitoring"));
    EXPECT_TRUE(waitsFor(plan, "pg3/remove-monitoring", "pg1/give-back"));
    EXPECT_TRUE(waitsFor(plan, "pg2/give-back", "pg1/leave"));
    EXPECT_TRUE(waitsFor(plan, "pg1/give-back", "pg2/give-back"));
    facts["pg1"].control[newData].walBacklogs = QStringList{"/data1/backlog-7"};
    EXPECT_EQ(planGiveBack(project, facts, {}).blocked.at(0).code, "archiving-failed");
    facts["pg1"].control[newData].timeline = "3";
    EXPECT_THAT(first(planGiveBack(project, facts, {}).blocked), HasSubstr("pg1 has the newest data"));
}

/// With a load balancer at 10.2.0.13, and backups.
class ExistingSetup : public TakeOver {
protected:
    ExistingSetup()
    {
        wish.balancers << "10.2.0.13";
        hosts.push_back({"10.2.0.13", bareHost(planHost("lb1", "10.2.0.13", {Role::Haproxy})), {}});
        hosts.back().facts.hostname = "lb1";
        facts["lb1"] = hosts.back().facts;
        project = adoptionOf(wish, hosts).project;
        project.backup = fullProject().backup;
    }
    [[nodiscard]] std::string notes() const { return adoptionOf(wish, hosts).notes.join('\n').toStdString(); }
    [[nodiscard]] std::string planNotes() const
    {
        QStringList all;
        for (const Step &step : planned().steps) {
            for (const Note &note : step.notes())
                all << note.what;
        }
        return all.join('\n').toStdString();
    }
    [[nodiscard]] std::string commandsOf(const char *id) const
    {
        QStringList all;
        for (const Step &step : planned().steps) {
            for (const Change &change : step.id == id ? step.changes : std::vector<Change>()) {
                for (const Command &command : change.commands)
                    all << command.display();
            }
        }
        return all.join('\n').toStdString();
    }
    void put(const char *path, const char *content)
    {
        facts["pg2"].files[path].kind = FileKind::File;
        facts["pg2"].files[path].content = Secret(QByteArray(content));
    }
    void set(const char *name, const char *value)
    {
        ServerSettings settings = facts["pg2"].settings.value_or(ServerSettings());
        settings.inForce[name].value = value;
        facts["pg2"].settings = settings;
        hosts[1].server.settings[name] = value;
    }
};

TEST_F(ExistingSetup, pgbackrest_configuration_is_used_until_the_server_has_stopped)
{
    put("/etc/pgbackrest.conf", "[global]\nrepo1-cipher-pass=x\n[main]\npg1-path=/var/lib/postgresql/17/main/\n");
    EXPECT_EQ(first(planned().blocked), "");
    EXPECT_THAT(planNotes(), HasSubstr("/var/lib/howdah/originals/etc/pgbackrest.conf"));
    EXPECT_THAT(commandsOf("pg2/patroni-files"), Not(HasSubstr("write /etc/pgbackrest.conf ")));
    put("/etc/pgbackrest.conf", "[main]\npg1-path=/srv/another\n");
    EXPECT_THAT(first(planned().blocked), HasSubstr("stanzas of another server: main"));
}

TEST_F(ExistingSetup, configuration_that_overrides_howdahs_is_refused)
{
    put("/etc/pgbackrest/pgbackrest.conf", "[main]\n");
    EXPECT_THAT(first(planned().blocked), HasSubstr("/etc/pgbackrest/pgbackrest.conf instead"));
    FileFact &file = facts["pg2"].files["/etc/pgbackrest/pgbackrest.conf"];
    file.kind = FileKind::Link;
    file.linkTarget = "../pgbackrest.conf";
    EXPECT_EQ(first(planned().blocked), "");
    facts["pg2"].files["/etc/pgbackrest/conf.d"] = directoryOf("root", "root", 0755, false);
    EXPECT_THAT(first(planned().blocked), HasSubstr("conf.d"));
}

TEST_F(ExistingSetup, the_stanza_is_created_with_the_servers_own_path)
{
    set("data_directory", "/srv/link");
    EXPECT_THAT(commandsOf("pg2/take-over"), HasSubstr("--pg1-path=/srv/link"));
}

TEST_F(ExistingSetup, the_first_backup_has_the_default_retries)
{
    EXPECT_THAT(commandsOf("pg2/first-backup"), HasSubstr("--stanza=prod --type=full backup"));
}

TEST_F(ExistingSetup, after_a_give_back_a_new_member_waits_for_a_new_backup)
{
    EXPECT_FALSE(waitsFor(planned(), "pg3/patroni", "pg2/first-backup"));
    put("/usr/local/sbin/howdah-give-back", "");
    EXPECT_TRUE(waitsFor(planned(), "pg3/patroni", "pg2/first-backup"));
    EXPECT_FALSE(waitsFor(planned(), "pg2/first-backup", "pg3/patroni"));
}

TEST_F(ExistingSetup, matches_the_golden_plans)
{
    project.id = plainProject().id; // that of an adoption is random
    expectGoldenPlan("adoption", planned());
    renamed("pg2", "primary\n");
    renamed("pg1", "standby\n");
    put("/var/lib/howdah/originals.pending", "");
    put("/var/lib/howdah/archiving-unverified", "");
    expectGoldenPlan("give_back", planGiveBack(project, facts, {}));
}

TEST_F(ExistingSetup, an_interrupted_second_adoption_does_not_use_a_backup_of_the_first)
{
    renamed("pg2", "primary");
    project.backup.type = RepositoryType::Posix;
    project.backup.path = "/backup";
    project.backup.encrypt = false;
    put("/etc/pgbackrest.conf", "# Written by Howdah.\n[global]\nrepo1-path=/backup\n[prod]\n");
    const auto planWithBackupFrom = [&](int start) {
        const QJsonObject backup{{"type", "full"}, {"timestamp", QJsonObject{{"start", start}, {"stop", start + 9}}}};
        facts["pg2"].backupInfo = QJsonArray{QJsonObject{
            {"name", project.cluster}, {"status", QJsonObject{{"code", 0}}}, {"backup", QJsonArray{backup}}}};
        return planned();
    };
    EXPECT_FALSE(waitsFor(planWithBackupFrom(1000), "pg3/patroni", "pg2/first-backup"));
    EXPECT_EQ(commandsOf("pg2/first-backup"), "") << "the backup of a first adoption is valid";
    put("/var/lib/howdah/taken-over/adopted-again", "2000\n");
    EXPECT_TRUE(waitsFor(planWithBackupFrom(1000), "pg3/patroni", "pg2/first-backup"));
    EXPECT_THAT(commandsOf("pg2/first-backup"), HasSubstr("--type=full backup"));
    EXPECT_EQ(first(planWithBackupFrom(3000).blocked), "");
    EXPECT_EQ(commandsOf("pg2/first-backup"), "");
}

TEST_F(ExistingSetup, give_back_restores_files_and_verifies_archiving_until_it_works)
{
    put("/var/lib/howdah/originals.pending", "");
    put("/var/lib/howdah/archiving-unverified", "");
    EXPECT_TRUE(waitsFor(planGiveBack(project, facts, {}), "pg2/verify-archiving", "pg2/give-back"));
}

TEST_F(ExistingSetup, no_rule_lets_clients_of_the_balancer_in_without_a_password)
{
    const auto isRefused = [&](const QStringList &rules) {
        hosts[1].server.hba = project.postgres.hba = rules;
        Project created = project;
        for (Host &host : created.hosts)
            host.adopt.clear();
        const auto says = [](const std::string &text) { return text.find("without a password") != std::string::npos; };
        const bool refused = says(obstacle());
        EXPECT_EQ(says(first(planned().blocked)), refused);
        EXPECT_EQ(says(first(plan(created, bareFacts(created), markedInputs(created)).blocked)), refused);
        return refused;
    };
    for (const char *address : {"10.2.0.13/32", "10.2.0.0 255.255.0.0", "0.0.0.0/0", "all", "samenet", "lb1.example"})
        EXPECT_TRUE(isRefused({QString("host all postgres %1 trust").arg(address)})) << address;
    for (const char *address : {"10.2.0.14/32", "127.0.0.1/32", "::/0", "samehost"})
        EXPECT_FALSE(isRefused({QString("host all postgres %1 trust").arg(address)})) << address;
    EXPECT_TRUE(isRefused({"host all all 10.2.0.0/16 ident map=all"}));
    const QString guard = "host all all 10.2.0.13/32 scram-sha-256";
    EXPECT_FALSE(isRefused({guard, "host a,b c all trust", "local all all trust"}));
    EXPECT_TRUE(isRefused({guard, "host replication all all trust"}));
    EXPECT_TRUE(isRefused({"hostssl all all all md5", "host all all all trust"}));
}

TEST_F(ExistingSetup, reject_rules_that_the_balancer_bypasses_are_named)
{
    const QString reject = "host payroll all 10.2.0.14/32 reject";
    hosts[1].server.hba = project.postgres.hba = QStringList{reject, "host all all 10.2.0.0/16 md5"};
    EXPECT_THAT(notes(), HasSubstr(reject.toStdString()));
    EXPECT_EQ(adoptionOf(wish, hosts).project.postgres.clientNetworks, QStringList());
    EXPECT_THAT(planNotes(), HasSubstr(reject.toStdString()));
    project.postgres.hba.prepend("host payroll all 10.2.0.13/32 reject");
    EXPECT_THAT(planNotes(), Not(HasSubstr("bypass")));
}

TEST_F(ExistingSetup, listen_addresses_are_kept_or_the_change_is_announced)
{
    hosts[0].server.settings["listen_addresses"] = "localhost," + hosts[0].address;
    set("listen_addresses", qPrintable("localhost, " + hosts[1].address));
    EXPECT_EQ(adoptionOf(wish, hosts).project.postgres.listen, Listen::Cluster);
    EXPECT_THAT(notes(), Not(HasSubstr("listen_addresses")));
    set("listen_addresses", "10.9.0.1");
    project = adoptionOf(wish, hosts).project;
    EXPECT_THAT(notes(), HasSubstr("from '10.9.0.1' to '*'"));
    EXPECT_THAT(planNotes(), HasSubstr("from '10.9.0.1' to '*'"));
}

TEST_F(ExistingSetup, clients_that_the_balancer_would_reject_are_named)
{
    hosts[1].server.clients = {{"shop", "shop", "10.2.0.14"}, {"shop", "shop", "10.3.0.14"}, {"a", "b", "localhost"}};
    EXPECT_THAT(notes(), HasSubstr("postgres.client_networks: 10.3.0.14."));
    project.postgres.clientNetworks.clear();
    EXPECT_THAT(validate(project), Contains(testing::Field(&Finding::rule, QString("no-clients"))));
}

TEST_F(ExistingSetup, what_is_not_carried_over_is_named)
{
    hosts[1].server = parseFoundServer(QByteArray(told) + "environment AWS_PROFILE\nwal /srv/wal\n").value();
    hosts[1].server.tablespaces << "/srv/space";
    EXPECT_THAT(notes(), AllOf(HasSubstr("AWS_PROFILE"), HasSubstr("/srv/wal"), HasSubstr("/srv/space")));
}

TEST_F(ExistingSetup, pg_hba_conf_is_read_as_bytes)
{
    const auto read = [](const char *escaped) {
        return parseFoundServer(QByteArray(R"(server {"identifier": "7", "hba": ")") + escaped + "\"}").value().hba;
    };
    EXPECT_EQ(read(R"(# f\\374r\nlocal all \\\\\n M\\303\\274ller peer\n)"), QStringList{"local all Müller peer"});
    hosts[1].server.hba = read(R"(local all M\\374ller peer\n)");
    EXPECT_THAT(obstacle(), HasSubstr("not valid UTF-8"));
}

/// The same servers, under a Patroni with an etcd.
class MoveOfPatroni : public TakeOver {
protected:
    MoveOfPatroni()
    {
        for (FoundHost *host : {&hosts.front(), &hosts[1]}) {
            host->server.patroni = parseFoundServer(R"(patroni-unit patroni.service
patroni-members [{"Member": "old-pg1", "Host": "10.1.0.11", "Tags": {"nofailover": true}}, {"Member": "old-pg2"}]
patroni-config {"ttl": 45, "synchronous_mode": true}
patroni-member old-)" + host->facts.hostname.toUtf8())
                                       ->patroni;
            host->facts.listeners.insert(host->facts.listeners.end(),
                                         {{"*", 8008, "patroni"}, {"*", 2379, "etcd"}, {"*", 2380, "etcd"}});
            host->facts.units["etcd.service"].active = "active";
            facts[host->facts.hostname] = host->facts;
        }
        project = adoptionOf(wish, hosts).project;
    }
};

TEST_F(MoveOfPatroni, takes_timing_and_tags_along)
{
    EXPECT_EQ(obstacle(), "");
    EXPECT_EQ(project.patroni.ttl, 45);
    EXPECT_EQ(project.patroni.synchronousMode, SynchronousMode::On);
    EXPECT_TRUE(project.hosts[0].tags.noFailover);
    EXPECT_EQ(project.hosts[1].tags, MemberTags());
}

TEST_F(MoveOfPatroni, touches_nothing_of_the_old_etcd)
{
    EXPECT_EQ(project.etcd, (EtcdSettings{2381, 2382, true}));
    EXPECT_EQ(project.patroni.restPort, 8009);
    const Plan plan = planned();
    ASSERT_EQ(first(plan.blocked), "");
    EXPECT_THAT(textOf(plan).toStdString(), AllOf(HasSubstr("etcd_prod.service"), Not(HasSubstr("etcd.service")),
                                                  Not(HasSubstr("/etc/default/etcd"))));
}

TEST_F(MoveOfPatroni, leaves_no_member_behind_and_takes_no_name_or_port_of_the_old_one)
{
    hosts[0].server = {};
    EXPECT_THAT(obstacle(), HasSubstr("member old-pg1 (10.1.0.11) would remain in the old cluster"));
    hosts[1].server.patroni.file = "/etc/patroni_prod.yml";
    EXPECT_THAT(obstacle(), HasSubstr("choose another name"));
    facts["pg2"].patroni = QJsonObject();
    EXPECT_THAT(first(planned().blocked), HasSubstr("set patroni.rest_port"));
    facts["pg2"].units["patroni_prod.service"].active = "active";
    EXPECT_THAT(first(planned().blocked), HasSubstr("choose a different cluster name"));
}

TEST_F(MoveOfPatroni, is_what_a_deployment_to_a_watched_cluster_points_to)
{
    project.patroni.foreign = {"patroni.service", oldData};
    EXPECT_THAT(first(planned().blocked), HasSubstr("howdahctl adopt"));
    EXPECT_TRUE(planned().steps.empty());
}

TEST_F(TakeOver, TheProtectionsOutlastTheAdoptedHosts)
{
    const QStringList rules = hbaRules(project, facts);
    for (Host &host : project.hosts)
        host.adopt.clear();
    ASSERT_NE(hbaRules(project, facts), rules);
    project.postgres.adopted = true;
    EXPECT_TRUE(isAdopted(project));
    EXPECT_EQ(hbaRules(project, facts), rules);
    EXPECT_THAT(first(planGiveBack(project, facts, markedInputs(project)).blocked),
                HasSubstr("the adopted hosts have been removed"));
}

TEST(AdoptedCluster, DeploysWithoutAnAdoptedHostButIsNeverCreatedEmpty)
{
    Simulation fresh(plainProject());
    fresh.project.postgres.adopted = true;
    const Plan refused = fresh.plan();
    ASSERT_FALSE(refused.blocked.empty());
    EXPECT_THAT(refused.blocked.front().what.toStdString(), HasSubstr("would start empty"));
    Simulation running = converged(plainProject());
    running.project.postgres.adopted = true;
    EXPECT_TRUE(running.plan().blocked.empty());
}

} // namespace
} // namespace howdah::test::take_over_test
