#include "core/plan/tuning.h"

#include "core/project/parameter_table.h"
#include "core/project/validation.h"

#include <gtest/gtest.h>

namespace howdah::test::tuning_test {
namespace {

constexpr qint64 megabyte = qint64{1} << 20;
constexpr qint64 gigabyte = qint64{1} << 30;

struct Row {
    qint64 memory;
    int cores;
    const char *sharedBuffers;
    const char *cacheSize;
    const char *maintenance;
    const char *workMem;
    const char *workers;
    const char *perGather;
    const char *autovacuum;
};

class Tuning : public testing::TestWithParam<Row> {};

TEST_P(Tuning, follows_memory_and_cores)
{
    const Row &row = GetParam();
    const QMap<QString, QString> tuned = tunedParameters({row.memory, row.cores}, {});
    EXPECT_EQ(tuned["shared_buffers"].toStdString(), row.sharedBuffers);
    EXPECT_EQ(tuned["effective_cache_size"].toStdString(), row.cacheSize);
    EXPECT_EQ(tuned["maintenance_work_mem"].toStdString(), row.maintenance);
    EXPECT_EQ(tuned["work_mem"].toStdString(), row.workMem);
    EXPECT_EQ(tuned["max_parallel_workers"].toStdString(), row.workers);
    EXPECT_EQ(tuned["max_parallel_workers_per_gather"].toStdString(), row.perGather);
    EXPECT_EQ(tuned["autovacuum_max_workers"].toStdString(), row.autovacuum);
    EXPECT_EQ(tuned["max_worker_processes"].toInt(), tuned["max_parallel_workers"].toInt() + 3);
    EXPECT_EQ(tuned["shared_preload_libraries"], "pg_stat_statements");
}

INSTANTIATE_TEST_SUITE_P(
    Hosts, Tuning,
    testing::Values(Row{0, 0, "64MB", "192MB", "16MB", "4MB", "1", "1", "3"}, // nothing is known
                    Row{512 * megabyte, 1, "128MB", "384MB", "32MB", "4MB", "1", "1", "3"},
                    Row{gigabyte, 1, "256MB", "768MB", "64MB", "4MB", "1", "1", "3"},
                    Row{2 * gigabyte, 2, "512MB", "1536MB", "128MB", "4MB", "2", "1", "3"},
                    Row{16 * gigabyte, 4, "4096MB", "12288MB", "1024MB", "10MB", "4", "2", "4"},
                    Row{16 * gigabyte - 300 * megabyte, 4, "4021MB", "12063MB", "1005MB", "10MB", "4", "2", "4"},
                    Row{64 * gigabyte, 16, "16384MB", "49152MB", "2048MB", "10MB", "16", "8", "10"},
                    Row{512 * gigabyte, 64, "131072MB", "393216MB", "2048MB", "81MB", "64", "8", "10"},
                    Row{8 * gigabyte, 3, "2048MB", "6144MB", "512MB", "5MB", "3", "2", "3"},
                    Row{8 * gigabyte, -1, "2048MB", "6144MB", "512MB", "10MB", "1", "1", "3"}));

TEST(TunedParameters, timescaledb_brings_its_library_and_workers)
{
    PostgresSettings postgres;
    postgres.extensions = QStringList{"timescaledb"};
    const QMap<QString, QString> tuned = tunedParameters({8 * gigabyte, 4}, postgres);
    EXPECT_EQ(tuned["shared_preload_libraries"], QStringLiteral("timescaledb,pg_stat_statements"));
    EXPECT_EQ(tuned["max_worker_processes"], QStringLiteral("23"));
    EXPECT_EQ(tuned["max_locks_per_transaction"], QStringLiteral("256"));
    EXPECT_EQ(tuned["timescaledb.telemetry_level"], QStringLiteral("off"));
}

TEST(TunedParameters, wal_grows_with_memory)
{
    EXPECT_EQ(tunedParameters({gigabyte, 1}, {})["max_wal_size"], QStringLiteral("2048MB"));
    EXPECT_EQ(tunedParameters({64 * gigabyte, 8}, {})["max_wal_size"], QStringLiteral("8192MB"));
    EXPECT_EQ(tunedParameters({64 * gigabyte, 8}, {})["max_slot_wal_keep_size"], QStringLiteral("65536MB"));
    EXPECT_EQ(tunedParameters({512 * gigabyte, 8}, {})["max_wal_size"], QStringLiteral("32768MB"));
}

TEST(TunedParameters, wal_leaves_room_on_the_disk)
{
    const QMap<QString, QString> small = tunedParameters({64 * gigabyte, 8, 40 * gigabyte}, {});
    EXPECT_EQ(small["max_wal_size"], QStringLiteral("5120MB"));
    EXPECT_EQ(small["max_slot_wal_keep_size"], QStringLiteral("10240MB"));
    const QMap<QString, QString> tiny = tunedParameters({gigabyte, 1, gigabyte}, {});
    EXPECT_EQ(tiny["max_wal_size"], QStringLiteral("256MB"));
    EXPECT_EQ(tiny["min_wal_size"], QStringLiteral("128MB"));
    EXPECT_EQ(tiny["wal_keep_size"], QStringLiteral("256MB"));
    EXPECT_EQ(tiny["max_slot_wal_keep_size"], QStringLiteral("256MB"));
    EXPECT_EQ(tunedParameters({64 * gigabyte, 8, 4096 * gigabyte}, {}), tunedParameters({64 * gigabyte, 8}, {}));
}

TEST(TunedParameters, a_dead_members_sender_ends_soon_where_slots_have_a_limit)
{
    EXPECT_EQ(tunedParameters({gigabyte, 1}, {})["wal_sender_timeout"], QStringLiteral("15s"));
    // A subscriber answers late while it applies a large transaction.
    PostgresSettings published;
    published.parameters.insert("wal_level", "logical");
    EXPECT_FALSE(tunedParameters({gigabyte, 1}, published).contains("wal_sender_timeout"));
}

TEST(TunedParameters, libraries_stand_in_one_list)
{
    PostgresSettings postgres;
    postgres.extensions = QStringList{"pg_stat_statements", "postgis", "timescaledb"};
    EXPECT_EQ(tunedParameters({gigabyte, 1}, postgres)["shared_preload_libraries"],
              QStringLiteral("timescaledb,pg_stat_statements"));
    postgres.extensions = QStringList{"postgis"};
    postgres.statementStatistics = false;
    EXPECT_FALSE(tunedParameters({gigabyte, 1}, postgres).contains("shared_preload_libraries"));
}

TEST(TunedParameters, libraries_of_every_database_and_of_the_project_are_loaded)
{
    PostgresSettings postgres;
    postgres.extensions = QStringList{"pgaudit"};
    postgres.databases = {Database{"app", "app", QStringList{"pg_stat_statements", "postgis"}}};
    EXPECT_EQ(tunedParameters({gigabyte, 1}, postgres)["shared_preload_libraries"],
              QStringLiteral("pg_stat_statements,pgaudit"));
    // Whoever adds one must not lose those that are needed: the audit log would stop without a word.
    for (const char *own : {"auto_explain", " 'auto_explain, pgaudit' ", "\"auto_explain\","}) {
        postgres.parameters = {{"shared_preload_libraries", own}};
        EXPECT_EQ(tunedParameters({gigabyte, 1}, postgres)["shared_preload_libraries"],
                  QStringLiteral("pg_stat_statements,pgaudit,auto_explain"))
            << own;
    }
}

TEST(TunedParameters, pg_cron_is_told_its_database)
{
    PostgresSettings postgres;
    postgres.databases = {Database{"other", "other", {}}, Database{"app", "app", QStringList{"pg_cron"}}};
    const QMap<QString, QString> tuned = tunedParameters({gigabyte, 1}, postgres);
    EXPECT_EQ(tuned["shared_preload_libraries"], QStringLiteral("pg_stat_statements,pg_cron"));
    EXPECT_EQ(tuned["cron.database_name"], QStringLiteral("app"));
    EXPECT_EQ(tuned["cron.use_background_workers"], QStringLiteral("on"));
    postgres.parameters = {{"cron.database_name", "other"}};
    EXPECT_EQ(tunedParameters({gigabyte, 1}, postgres)["cron.database_name"], QStringLiteral("other"));
}

TEST(TunedParameters, the_project_has_the_last_word)
{
    PostgresSettings postgres;
    postgres.extensions = QStringList{"timescaledb"};
    postgres.parameters = {
        {"shared_buffers", "1GB"}, {"jit", "off"}, {"shared_preload_libraries", "timescaledb,auto_explain"}};
    const QMap<QString, QString> tuned = tunedParameters({64 * gigabyte, 8}, postgres);
    EXPECT_EQ(tuned["shared_buffers"], QStringLiteral("1GB"));
    EXPECT_EQ(tuned["jit"], QStringLiteral("off"));
    EXPECT_EQ(tuned["shared_preload_libraries"], QStringLiteral("timescaledb,pg_stat_statements,auto_explain"));
    EXPECT_EQ(tuned["effective_cache_size"], QStringLiteral("49152MB")) << "each parameter stands alone";
}

TEST(TunedParameters, postgresql_takes_what_is_computed)
{
    Project project = newProject();
    PostgresSettings postgres;
    postgres.extensions = QStringList{"timescaledb", "pg_cron"};
    project.postgres.parameters = tunedParameters({512 * megabyte, 1}, postgres);
    for (const int version : {0, 14, 15, 16, 17, 18}) {
        project.postgres.version = version;
        for (const Finding &finding : validate(project))
            EXPECT_FALSE(finding.rule == "parameter-value" || finding.rule == "parameter-unknown")
                << version << ": " << finding.text.toStdString();
    }
}

TEST(ScaledTuning, SuitsHostsWithManyCores)
{
    const HostSize large{512 * gigabyte, 64};
    const PostgresSettings postgres;
    const QMap<QString, QString> scaled = tunedParameters(large, postgres, {18});
    EXPECT_EQ(scaled["max_parallel_workers_per_gather"], "8");
    EXPECT_EQ(scaled["autovacuum_vacuum_cost_limit"], "2000");
    EXPECT_EQ(scaled["io_workers"], "16");
    EXPECT_EQ(scaled["wal_compression"], "lz4");
    for (const int version : {18, 19}) {
        for (const QString &name : tunedParameters(large, postgres, {version}).keys())
            EXPECT_TRUE(std::ranges::any_of(parameterRows(),
                                            [&](const ParameterRow &row) {
                                                return row.name == name && row.first <= version && version <= row.last;
                                            }))
                << name.toStdString() << " in " << version;
    }
    EXPECT_FALSE(tunedParameters(large, postgres, {17}).contains("io_workers"));
    EXPECT_FALSE(tunedParameters(large, postgres, {14}).contains("wal_compression"));
    EXPECT_FALSE(tunedParameters(large, postgres, {18, PackageSource::Custom}).contains("wal_compression"));
}

} // namespace
} // namespace howdah::test::tuning_test
