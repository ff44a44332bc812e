#pragma once

#include "tests/unit/ui/monitor/scripted_cluster.h"

namespace howdah::test::table_sample {

inline constexpr auto overview =
    R"({"autovacuum": true, "freeze_max_age": 200000000, "multixact_freeze_max_age": 400000000,
    "databases": [{"name": "crm", "connectable": true}, {"name": "shop", "connectable": true, "xid_age": 91234567}],
    "holders": [{"kind": "session", "name": "4711", "user": "bi", "database": "shop", "seconds": 9000, "age": 2500000}]})";
inline constexpr auto statistics =
    R"({"now": 1800000000, "identity": "1-5", "counts": {"tables": 2, "behind": 1, "disabled": 1},
    "sizes": [[1, 51000000000], [2, 9000000]], "tables": [
    {"id": 1, "name": "public.orders", "bytes": 51000000000, "rows": 310000000, "dead": 12000, "threshold": 62000050,
     "vacuumed": 1799900000, "analyzed": 1799990000, "xid_age": 91234567},
    {"id": 2, "name": "public.\"<b>jobs</b>\"", "bytes": 9000000, "rows": 40, "dead": 250000, "threshold": 58, "xid_age": 2600000,
     "is_behind": true, "is_disabled": true}],
    "indexes": [{"name": "public.orders_note", "table": "public.orders", "state": "unused", "bytes": 800000000, "parts": [3]}]})";
inline constexpr auto indexUse = R"({"counts": true, "since": 1790000000})";

inline std::function<bool(const Command &)> queries(const char *name)
{
    return [name](const Command &command) { return command.input().contains(name); };
}

inline void expectReading(const ScriptedCluster &cluster, bool repeats = false)
{
    cluster.host("pg1").expect({.matches = queries("pg_prepared_xacts"), .out = overview, .repeats = repeats});
    cluster.host("pg1").expect({.matches = queries("pg_stat_file"), .out = statistics, .repeats = repeats});
    for (const char *member : {"pg1", "pg2", "pg3"})
        cluster.host(member).expect({.matches = queries("stats_reset"), .out = indexUse, .repeats = repeats});
}

} // namespace howdah::test::table_sample
