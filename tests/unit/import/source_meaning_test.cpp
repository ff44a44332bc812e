// An import means what the files meant to Patroni, Ansible and PostgreSQL, or it is refused.

#include "core/import/import.h"
#include "core/project/validation.h"

#include <gtest/gtest.h>

namespace howdah::test::source_meaning_test {
namespace {

Result<ImportedProject> importOf(const QByteArrayList &texts)
{
    std::vector<importing::ForeignFile> files;
    for (const QByteArray &text : texts)
        files.push_back({QStringLiteral("f%1").arg(files.size() + 1), text});
    return importTexts(files);
}

ImportedProject imported(const QByteArrayList &texts)
{
    const Result<ImportedProject> result = importOf(texts);
    EXPECT_TRUE(result.has_value()) << (result ? "" : result.error().what.toStdString());
    return result.value_or(ImportedProject());
}

bool notes(const ImportedProject &result, const char *text)
{
    return result.notes.join('\n').contains(text);
}

/// `postgresql`: further entries of that section, each after a comma.
QByteArray patroni(const QByteArray &rest, const QByteArray &postgresql = {})
{
    return "scope: shop\nname: db1\npostgresql: {connect_address: '10.1.0.1:5432'" + postgresql + "}\n" + rest + "\n";
}

QByteArray dcs(const QByteArray &settings)
{
    return patroni("bootstrap: {dcs: {" + settings + "}}");
}

QByteArray pigsty(const QByteArray &variables, const QByteArray &replica = {})
{
    return "all: {children: {pg: {hosts: {10.1.0.1: {pg_seq: 1, pg_role: primary}, 10.1.0.2: {pg_seq: 2" + replica
           + "}}, vars: {pg_cluster: shop, " + variables + "}}}}\n";
}

constexpr auto second = "scope: shop\nname: db2\npostgresql: {connect_address: '10.1.0.2:5432'}\n";
constexpr auto inventory = "[master]\ndb1\n[replica]\ndb2\n[all:vars]\npatroni_cluster_name=shop\n";

TEST(SourceMeaning, SynchronousModeIsReadAsPatroniDoes)
{
    for (const QByteArray off : {"False", "no", "OFF", "0", "'false'"})
        EXPECT_EQ(imported({dcs("synchronous_mode: " + off)}).project.patroni.synchronousMode, SynchronousMode::Off)
            << off.data();
    for (const QByteArray on : {"True", "yes", "ON", "1", "'on'", "quorum"})
        EXPECT_EQ(imported({dcs("synchronous_mode: " + on)}).project.patroni.synchronousMode, SynchronousMode::On)
            << on.data();
    EXPECT_EQ(imported({dcs("synchronous_mode: quorum")}).project.patroni.quorumCommit, QuorumCommit::On);
}

TEST(SourceMeaning, ARepositoryHostBecomesTheBackupHost)
{
    const auto withHost = [](const QByteArray &address) {
        return imported({patroni(""), "[global]\nrepo1-host=" + address + "\nrepo1-path=/srv/backups\n"}).project;
    };
    const Project project = withHost("10.1.0.9");
    EXPECT_EQ(project.backup.type, RepositoryType::Host);
    EXPECT_EQ(project.backup.path, "/srv/backups");
    const Host *host = project.findHost(project.backup.host.name);
    ASSERT_NE(host, nullptr);
    EXPECT_EQ(host->address, "10.1.0.9");
    EXPECT_EQ(host->roles, std::set{Role::Backup});
    EXPECT_EQ(withHost("10.1.0.1").backup.type, RepositoryType::None) << "that is a member";
}

TEST(SourceMeaning, FailoverSettingsOfTheSourceReplaceTheDefaults)
{
    const PatroniSettings plain = imported({dcs("synchronous_node_count: 2")}).project.patroni;
    EXPECT_EQ(plain.primaryStartTimeout, PatroniSettings().primaryStartTimeout);
    EXPECT_EQ(plain.failsafeMode, PatroniSettings().failsafeMode);
    EXPECT_EQ(plain.synchronousNodeCount, std::nullopt) << "it has no effect without synchronous mode";
    EXPECT_EQ(imported({dcs("master_start_timeout: 0")}).project.patroni.primaryStartTimeout, 0);
    EXPECT_EQ(imported({dcs("primary_start_timeout: 40")}).project.patroni.primaryStartTimeout, 40);
    EXPECT_EQ(imported({dcs("failsafe_mode: no")}).project.patroni.failsafeMode, FailsafeMode::Off);
}

TEST(SourceMeaning, WatchdogModesAndTags)
{
    for (const QByteArray off : {"false", "Off", "no", "disabled", "unknown"})
        EXPECT_EQ(imported({patroni("watchdog: {mode: " + off + "}")}).project.patroni.watchdog, WatchdogMode::Off)
            << off.data();
    EXPECT_EQ(imported({patroni("watchdog: {mode: Require}")}).project.patroni.watchdog, WatchdogMode::Required);
    const auto tags = [](const QByteArrayList &texts) { return imported(texts).project.hosts.at(0).tags; };
    EXPECT_TRUE(tags({patroni("tags: {nofailover: 'false'}")}).noFailover) << "Patroni applies bool() to the text";
    EXPECT_FALSE(tags({patroni("tags: {nofailover: No}")}).noFailover);
    EXPECT_TRUE(tags({patroni("tags: {failover_priority: 0}")}).noFailover);
    EXPECT_EQ(tags({patroni("tags: {failover_priority: 3}")}).failoverPriority, 3);
    EXPECT_TRUE(tags({QByteArray(inventory) + "patroni_tags=room=1, nosync=True\n"}).noSync);
    const MemberTags listed =
        tags({"+ Cluster: shop (1) +\n| Member | Host | Tags |\n| db1 | 10.1.0.1 | clonefrom: true |\n"
              "|  |  | nofailover: true |\n"});
    EXPECT_TRUE(listed.cloneFrom && listed.noFailover);
}

TEST(SourceMeaning, NumbersAreThoseOfYaml11)
{
    const Project project =
        imported({dcs("ttl: 050, loop_wait: 0xB, retry_timeout: '012', maximum_lag_on_failover: 1_000, "
                      "postgresql: {parameters: {log_file_mode: 0640, Work_Mem: 4MB, archive_timeout: 1:30}}")})
            .project;
    EXPECT_EQ(project.patroni.ttl, 40);
    EXPECT_EQ(project.patroni.loopWait, 11);
    EXPECT_EQ(project.patroni.retryTimeout, 12);
    EXPECT_EQ(project.patroni.maximumLagOnFailover, 1000);
    EXPECT_EQ(project.postgres.parameters,
              (QMap<QString, QString>{{"log_file_mode", "0640"}, {"work_mem", "4MB"}, {"archive_timeout", "90"}}));
    EXPECT_EQ(imported({inventory, "patroni_ttl: 050\n"}).project.patroni.ttl, 40);
    EXPECT_TRUE(notes(imported({dcs("ttl: -1")}), "bootstrap.dcs.ttl (line 4)"));
}

TEST(SourceMeaning, ClusterWideParametersComeFromTheDynamicConfiguration)
{
    const ImportedProject result =
        imported({patroni("bootstrap: {dcs: {postgresql: {parameters: {max_connections: 200, work_mem: 1MB}}}}",
                          ", parameters: {max_connections: 300, work_mem: 2MB}")});
    EXPECT_EQ(result.project.postgres.parameters,
              (QMap<QString, QString>{{"max_connections", "200"}, {"work_mem", "2MB"}}));
    EXPECT_TRUE(notes(result, " postgresql.parameters.max_connections"));
    EXPECT_TRUE(notes(result, "dcs.postgresql.parameters.work_mem"));
}

TEST(SourceMeaning, AnOldVersionKeepsItsParameters)
{
    const Project project =
        imported({patroni({}, ", data_dir: /var/lib/postgresql/12/main, parameters: {max_connections: 800, "
                              "shared_buffers: 16GB, wal_keep_segments: 8}")})
            .project;
    EXPECT_EQ(project.postgres.parameters.size(), 3);
    for (const Finding &finding : validate(project))
        EXPECT_EQ(finding.severity == Severity::Problem,
                  finding.rule == "postgres-version" || finding.rule.endsWith("-unanswered"))
            << finding.text.toStdString();
}

TEST(SourceMeaning, TheFirstMatchingHbaRuleStaysTheFirst)
{
    struct Case {
        const char *rules;
        const char *hba;
        const char *networks;
    };
    for (const Case &one : std::vector<Case>{
             {"host all all 10.2.0.0/16 md5, host all all 0.0.0.0/0 reject, 'host all all ::/0 reject'", "",
              "10.2.0.0/16"},
             {"host all all 10.2.0.0 255.255.0.0 md5", "", "10.2.0.0/16"},
             {"host all all 10.2.0.7/32 reject, host all all 10.2.0.0/16 md5", "host all all 10.2.0.7/32 reject",
              "10.2.0.0/16"},
             {"host all all 10.2.0.0/16 md5, host all all 10.0.0.0/8 reject",
              "hostssl all all 10.2.0.0/16 scram-sha-256;host all all 10.0.0.0/8 reject", "10.2.0.0/16"},
             {"host all all 10.2.0.0/16 md5, host all bob 10.2.0.7/32 trust", "", "10.2.0.0/16"},
             {"host all all 0.0.0.0/0 md5, host all all 10.0.0.0/8 trust", "", ""},
             {"host all all 0.0.0.0/0 reject, 'host all all ::/0 md5'", "", ""},
             {"host all all all reject, host all all 10.2.0.0/16 md5", "", ""},
             {"host shop bob 0.0.0.0/0 md5", "hostssl shop bob 0.0.0.0/0 scram-sha-256", ""},
             {"hostssl all all 10.2.0.0/16 md5", "", "10.2.0.0/16"},
             {"hostssl all all 10.2.0.0/16 md5, host all all 10.3.0.0/16 md5", "", "10.2.0.0/16;10.3.0.0/16"},
         }) {
        const PostgresSettings postgres =
            imported({patroni({}, QByteArray(", pg_hba: [") + one.rules + "]")}).project.postgres;
        EXPECT_EQ(postgres.hba.join(';').toStdString(), one.hba) << one.rules;
        EXPECT_EQ(postgres.clientNetworks.join(';').toStdString(), one.networks) << one.rules;
    }
}

TEST(SourceMeaning, TheNewClusterRequiresTlsAndHasPasswordsOfItsOwn)
{
    const ImportedProject result = imported({pigsty("pg_replication_password: DBUser.Replicator, "
                                                    "pg_databases: [{name: meta, owner: postgres}]")});
    EXPECT_FALSE(result.secrets.contains("postgres/replication"));
    EXPECT_EQ(result.project.postgres.databases, (std::vector<Database>{{"meta", {}, {}}}));
    EXPECT_FALSE(imported({patroni({}, ", pg_hba: [host all all 10.2.0.0/16 md5]")}).project.security.plainClients);
}

TEST(SourceMeaning, PigstySortsItsHbaRules)
{
    const PostgresSettings postgres = imported({pigsty("pg_default_hba_rules: [{user: app, addr: 10.2.0.0/16, order: "
                                                       "500}], pg_hba_rules: [{addr: world, auth: deny}, "
                                                       "{rules: [host all app 10.2.0.7/32 reject], order: 10}, {addr: "
                                                       "10.3.0.0/16, role: offline, order: 20}]")})
                                          .project.postgres;
    EXPECT_EQ(postgres.hba.join(';').toStdString(),
              "host all app 10.2.0.7/32 reject;hostssl all app 10.2.0.0/16 scram-sha-256");
    EXPECT_TRUE(postgres.clientNetworks.isEmpty());
}

TEST(SourceMeaning, BackupsKeepTheirEncryptionAndSchedule)
{
    const QByteArray repository = "[global]\nrepo1-path=/mnt/backup\nrepo1-cipher-type=aes-256-cbc\n";
    EXPECT_TRUE(imported({"[master]\ndb1\n", "postgresql_cluster: {name: shop}\n", repository}).project.backup.encrypt);
    const BackupSettings backup = imported({inventory, repository,
                                            "pgbackrest_install: true\npgbackrest_cron_jobs: [{minute: 0, hour: 1, "
                                            "job: pgbackrest --type=diff backup}, "
                                            "{minute: 0, hour: 2, job: pgbackrest expire}, {minute: '{{ 60 | random "
                                            "}}', job: pgbackrest --type=full backup}]\n"})
                                      .project.backup;
    EXPECT_EQ(backup.differentialSchedule, "*-*-* 01:00:00");
    EXPECT_EQ(backup.fullSchedule, "");
}

TEST(SourceMeaning, KeysForOneRoleAreNamedAndNotAppliedToEveryMember)
{
    const QByteArray keys = "parameters_primary: {work_mem: 77MB}, pg_hba_replica: ['host all all 10.7.0.0/16 md5']";
    for (const QByteArray &file : {patroni({}, ", " + keys), dcs("postgresql: {" + keys + "}")}) {
        const ImportedProject result = imported({file});
        EXPECT_TRUE(notes(result, "parameters_primary") && notes(result, "pg_hba_replica")) << file.data();
        EXPECT_FALSE(result.project.postgres.parameters.contains("work_mem"));
    }
}

TEST(SourceTopology, IsRefusedIfAProjectCannotRepresentIt)
{
    const QByteArray table = "+ Cluster: shop (1) +\n| Member | Host | Role | Tags |\n";
    const QByteArray hosts = inventory;
    for (const auto &[files, cause] : std::vector<std::pair<QByteArrayList, const char *>>{
             {{dcs("standby_cluster: {host: 10.9.0.1}")}, "a standby cluster"},
             {{patroni({}), "ttl: 30\nloop_wait: 10\nstandby_cluster: {restore_command: cp}\n"}, "a standby cluster"},
             {{table + "| db1 | 10.1.0.1 | Standby Leader | |\n"}, "a standby cluster"},
             {{hosts, "patroni_standby_cluster: {host: 10.9.0.1}\n"}, "a standby cluster"},
             {{pigsty("pg_upstream: 10.9.0.1")}, "a standby cluster"},
             {{patroni("citus: {group: 0, database: citus}")}, "a Citus cluster"},
             {{"+ Citus cluster: shop +\n| Group | Member | Host |\n| 0 | db1 | 10.1.0.1 |\n"}, "a Citus cluster"},
             {{pigsty("pg_mode: citus")}, "a Citus cluster"},
             {{pigsty("pg_mode: mssql")}, "other than PostgreSQL"},
             {{second, patroni("tags: {replicatefrom: db2}")}, "a cascading replica"},
             {{table + "| db1 | 10.1.0.1 | Replica | replicatefrom: db2 |\n"}, "a cascading replica"},
             {{hosts + "[replica]\ndb3 patroni_tags=replicatefrom=db2\n"}, "a cascading replica"},
             {{pigsty({}, ", pg_role: replica, pg_upstream: 10.1.0.3")}, "a cascading replica"},
             {{second, patroni({}, ", recovery_conf: {recovery_min_apply_delay: 4h}")}, "a delayed replica"},
             {{hosts, "postgresql_parameters: [{option: recovery_min_apply_delay, value: 1h}]\n"}, "a delayed replica"},
             {{second, patroni({}, ", parameters_replica: {recovery_min_apply_delay: 4h}")}, "a delayed replica"},
             {{pigsty({}, ", pg_delay: 1d")}, "a delayed replica"},
             {{patroni("tags: {nostream: true}")}, "does not stream"},
             {{table + "| a | 10.1.0.1:5432 | Leader | |\n| b | 10.1.0.1:5433 | Replica | |\n"}, "one member per host"},
             {{hosts + "ansible_host=10.1.0.1\n"}, "one member per host"},
         }) {
        const Result<ImportedProject> result = importOf(files);
        EXPECT_TRUE(!result && result.error().what.contains(cause) && !result.error().hint.isEmpty())
            << files.last().data();
    }
}

TEST(SourceTopology, DefaultsOfSuchKeysAreNoReasonToRefuse)
{
    EXPECT_TRUE(importOf({inventory, "patroni_standby_cluster: {host: '', port: '5432'}\n"}));
    EXPECT_TRUE(importOf({pigsty("pg_mode: pgsql, pg_delay: 0, pg_upstream: '', pg_instances: {}")}));
    EXPECT_TRUE(
        importOf({second, patroni("tags: {nostream: false}", ", recovery_conf: {recovery_min_apply_delay: 0ms}")}));
    EXPECT_TRUE(importOf({dcs("standby_cluster: {host: 10.9.0.1}"), "ttl: 30\nloop_wait: 10\n"})) << "it was promoted";
}

} // namespace
} // namespace howdah::test::source_meaning_test
