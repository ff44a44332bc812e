// What `howdahctl status -o json` consists of: scripts and monitoring read it.

#include "core/cluster/top_queries.h"
#include "core/tls/cluster_certificates.h"
#include "tests/support/promised_fields.h"
#include "tests/unit/cluster/live_cluster.h"

#include <gtest/gtest.h>

#include <QJsonArray>

namespace howdah::test::promises_test {
namespace {

/// With a certificate, with what the leader sees of a replica, and with one that is ahead.
LiveCluster rich()
{
    LiveCluster cluster;
    cluster.facts["pg1"].files.insert("/etc/howdah/demo/postgres.pem", certificateUntil(cluster.now.addDays(900)));
    cluster.facts["pg1"].etcd->errors = QStringList{"memberID:1 alarm:CORRUPT "};
    cluster.facts["pg1"].live->replication = {{"pg2", "streaming", "async", 4096, 8192, 12}};
    cluster.facts["pg1"].patroni->insert("xlog", QJsonObject{{"location", 4096}});
    cluster.facts["pg3"].patroni->insert("xlog", QJsonObject{{"replayed_location", 8192}});
    return cluster;
}

/// Nobody leads, and nobody tells of the load balancer.
LiveCluster poor()
{
    LiveCluster cluster;
    cluster.lose("pg1");
    cluster.lose("lb1");
    cluster.setList([](QJsonObject &member) { member["role"] = "replica"; });
    return cluster;
}

TEST(Promises, OfTheStatus)
{
    expectPromised("status.txt", {toJson(rich().status()), toJson(poor().status())});
}

TEST(Promises, OfTheAlerts)
{
    LiveCluster cluster;
    const std::vector<Alert> calm = cluster.alerts();
    cluster.lose("pg2");
    const std::vector<Alert> began = cluster.alerts(&calm);
    const std::vector<Alert> atFirstLook = cluster.alerts();
    expectPromised("alerts.txt",
                   {QJsonObject{{"alerts", toJson(began)}}, QJsonObject{{"alerts", toJson(atFirstLook)}}});
}

TEST(Promises, WordsOfTheAlerts)
{
    expectWords<AlertKind>("status.alerts.kind");
    expectWords<AlertLevel>("status.alerts.level");
}

TEST(Promises, TopQueries)
{
    expectPromised("queries.txt", {toJson("pg1", TopQueries{{{"app", "shop", "SELECT $1", 4, 4, 0.5, 1}}, 1})});
}

} // namespace
} // namespace howdah::test::promises_test
