#include "core/import/ansible/group_meaning.h"

#include <QRegularExpression>

namespace howdah::importing {

namespace {

/// Takes what a part such as "pghosts" says, if it is made of known words alone: "redis" is none, and its master is no master of ours.
bool takeWords(const QString &part, GroupMeaning &meaning)
{
    static const QRegularExpression form(
        QStringLiteral(R"(\A(?:(?<postgres>postgres(?:ql)?|pgsql|psql|pg|patroni|databases?|dbs?))"
                       R"(|(?<leader>masters?|primary|primaries|leaders?))"
                       R"(|(?<replica>replicas?|slaves?|standbys?|standbies|secondary|secondaries|followers?))"
                       R"(|(?<etcd>etcd|dcs)|(?<haproxy>haproxy|(?<balancer>(?:load)?balancers?|lbs?)))"
                       R"(|hosts?|nodes?|servers?|clusters?|members?|instances?|groups?|vms?|ha|all|load|[0-9]+)+\z)"));
    const QRegularExpressionMatch match = form.match(part);
    if (!match.hasMatch())
        return false;
    const auto says = [&](const char *word) { return match.capturedStart(QLatin1String(word)) >= 0; };
    meaning.postgres = meaning.postgres || says("postgres");
    meaning.leader = meaning.leader || says("leader");
    meaning.replica = meaning.replica || says("replica");
    meaning.etcd = meaning.etcd || says("etcd");
    meaning.haproxy = meaning.haproxy || says("haproxy");
    meaning.balancer = meaning.balancer || says("balancer");
    return true;
}

/// Software that has masters, replicas or an etcd of its own, or that lives around a database.
bool isForeign(const QString &part)
{
    static const QRegularExpression software(QStringLiteral(
        "\\A(kube|k8s|k3s|redis|valkey|mysql|maria|galera|mongo|cassandra|scylla|kafka|zookeeper|elastic|opensearch|"
        "rabbit|"
        "jenkins|gitlab|hadoop|hdfs|spark|mesos|nomad|consul|vault|ceph|gluster|minio|salt|puppet|docker|swarm|nginx|"
        "apache|tomcat|ldap|dns|mail|mssql|oracle|clickhouse|memcache|influx|monitor|grafana|prometheus|zabbix|icinga|"
        "nagios|exporter|backup|barman|(pg)?backrest|(pg)?bouncer|pgpool|pgadmin|bastion|jump)"));
    return part.contains(software);
}

} // namespace

GroupMeaning meaningOf(const QString &group)
{
    static const QRegularExpression separator(QStringLiteral("[^a-z0-9]+"));
    GroupMeaning meaning;
    QStringList rest;
    for (const QString &part : group.toLower().split(separator, Qt::SkipEmptyParts)) {
        if (takeWords(part, meaning))
            continue;
        rest << part;
        meaning.foreign = meaning.foreign || isForeign(part);
    }
    meaning.cluster = rest.join(QLatin1Char('_'));
    return meaning;
}

} // namespace howdah::importing
