#include "core/project/parameter_table.h"
#include "tests/unit/project/rules/validation_change.h"

namespace howdah::test::parameter_value_test {
namespace {

struct Setting {
    const char *name;
    const char *value;
    const char *rule;      ///< "" = nothing is found
    const char *hint = ""; ///< what it must say
    Severity severity = Severity::Problem;
    int version = 0;
};

TEST(ParameterValue, IsReadAsPostgresqlReadsIt)
{
    for (const Setting &setting : std::vector<Setting>{
             {"work_mem", "64mb", "parameter-value", "64MB"},
             {"max_wal_size", "16G", "parameter-value", "16GB"},
             {"max_wal_size", "1GiB", "parameter-value", "1GB"},
             {"checkpoint_timeout", "5m", "parameter-value", "5min"},
             {"shared_buffers", "25%", "parameter-value", "TB, GB, MB, kB, B"},
             {"random_page_cost", "1,1", "parameter-value", "1.1"},
             {"work_mem", "64ms", "parameter-value", "kB"},
             {"work_mem", "", "parameter-value", "kB"},
             {"max_connections", "200kB", "parameter-value", "without a unit"},
             {"max_connections", "300000", "parameter-value", "262143"},
             {"wal_compression", "brotli", "parameter-value", "lz4"},
             {"jit", "maybe", "parameter-value", "on, off"},
             {"autovacuum_vacuum_scale_factor", "0.02", ""},
             {"work_mem", "64 MB", ""},
             {"work_mem", "0.5GB", ""},
             {"vacuum_buffer_usage_limit", "64kB", "parameter-value", "128kB"},
             {"notify_buffers", "33", "parameter-value", "16"},
             {"log_statement_sample_rate", "0x10", "parameter-value", "0 to 1"},
             {"wal_compression", "true", ""},
             {"huge_pages", "tr", "parameter-value", "try"},
             {"log_min_messages", "debug", ""},
             {"jit", "of", ""},
             {"log_file_mode", "0640", ""},
             {"default_transaction_isolation", "repeatable read", ""},
             {"cron.timezone", "anything at all", ""},
             {"somebodys.own", "anything at all", ""},
             {"timescaledb.telemetry_level", "off", ""},
             {"pg_stat_statements.max", "20000", ""},
             {"pgaudit.log_parameter_max_size", "100", ""},
             {"pg_stat_statements.max", "many", "parameter-value", "without a unit", warning},
             {"pg_stat_statements.trak", "all", "parameter-unknown", "pg_stat_statements.track", warning},
             {"auto_explain.log_min_duration", "3sec", "parameter-value", "min, s, ms", warning},
             {"max_connections", "20", "parameter-value", "25", warning},
             {"wal_keep_size", "8MB", "parameter-value", "16MB", warning},
             {"shared_bufers", "8GB", "parameter-unknown", "shared_buffers", warning},
             {"shared_bufers", "8GB", "parameter-unknown", "shared_buffers", Severity::Problem, 17},
             {"checkpoint_segments", "64", "parameter-unknown", "max_wal_size", Severity::Problem, 17},
             {"old_snapshot_threshold", "1h", "parameter-unknown", "", Severity::Problem, 17},
             {"old_snapshot_threshold", "1h", "", "", Severity::Problem, 16},
             {"novel_setting", "1", "parameter-unknown", "", warning, 21},
             {"wal_level", "quantum", "parameter-value", "", Severity::Problem, 21},
         }) {
        SCOPED_TRACE(testing::Message() << setting.name << ": " << setting.value << ", " << setting.version);
        Project project = completeProject();
        project.postgres.version = setting.version;
        project.packages.source = setting.version == 0 ? PackageSource::Distribution : PackageSource::Pgdg;
        project.postgres.parameters = {{setting.name, setting.value}};
        const std::vector<Finding> found = validate(project);
        if (*setting.rule == '\0') {
            EXPECT_TRUE(found.empty()) << found.front().text.toStdString();
            continue;
        }
        ASSERT_EQ(found.size(), 1U);
        EXPECT_EQ(found[0].rule, setting.rule);
        EXPECT_EQ(found[0].severity, setting.severity);
        EXPECT_EQ(found[0].field, QStringLiteral("postgres.parameters.") + setting.name);
        EXPECT_TRUE(found[0].hint.contains(setting.hint)) << found[0].hint.toStdString();
    }
}

TEST(ParameterTable, EveryLineCanBeRead)
{
    EXPECT_GT(parameterRows().size(), 350U);
    for (const ParameterRow &row : parameterRows()) {
        SCOPED_TRACE(row.name.toStdString());
        EXPECT_GE(row.first, 14);
        EXPECT_GE(row.last, row.first);
        EXPECT_LE(row.least, row.most);
        EXPECT_EQ(row.form.words.size() > 1, row.form.type == "enum");
        EXPECT_EQ(unitsFor(row.form.unit).isEmpty(), row.form.unit.isEmpty());
    }
}

} // namespace
} // namespace howdah::test::parameter_value_test
