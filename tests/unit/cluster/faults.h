#pragma once

#include "core/project/availability/member_check_names.h"
#include "tests/unit/cluster/live_cluster.h"

#include <QJsonDocument>

namespace howdah::test {

/// A LiveCluster with the links between its members, and the facts that common faults leave.
struct FaultyCluster : LiveCluster {
    FaultyCluster()
    {
        for (const Host *member : project.withRole(Role::Postgres)) {
            HostFacts &host = facts[member->name];
            host.listeners = {{"*", 5432, {}}, {"*", 8008, {}}, {"*", 2379, {}}, {"*", 2380, {}}};
            host.patroni->insert("xlog", QJsonObject{{host.live->inRecovery ? "replayed_location" : "location", 4096}});
            host.patroniConfig = QJsonObject{{"ttl", 30}};
            for (const Host *other : project.withRole(Role::Postgres)) {
                for (const auto &[service, port] :
                     {std::pair("postgres", 5432), {"patroni", 8008}, {"etcd", 2379}, {"etcd-peer", 2380}}) {
                    if (other != member)
                        host.links.push_back({other->name, service, port});
                }
            }
        }
        for (HostFacts &host : facts)
            host.clock = now.toMSecsSinceEpoch();
    }

    /// An empty name or service stands for all.
    void block(const QString &from, const QString &to, const QString &service = {},
               LinkFact::Result result = LinkFact::Result::Silent)
    {
        for (HostFacts &host : facts) {
            for (LinkFact &link : host.links) {
                if ((from.isEmpty() || host.host == from) && (to.isEmpty() || link.host == to)
                    && (service.isEmpty() || link.service == service))
                    link.result = result;
            }
        }
    }

    /// HAProxy has marked it down so many seconds ago.
    void takeOut(const QString &member, qint64 seconds = 5)
    {
        for (ProxyFact &row : *facts["lb1"].proxies) {
            if (row.server == member)
                row = {row.proxy, member, "DOWN", "L4TOUT", 0, 0, seconds};
        }
    }

    /// Its key has expired. Without the leader, the others are in archive recovery.
    void unlist(const QString &name, qint64 seconds = 5)
    {
        setList([&](QJsonObject &member) {
            if (member["name"] == name)
                member = {};
            else if (name == "pg1")
                member["state"] = "in archive recovery";
        });
        takeOut(name, seconds);
    }

    void powerOff(const QString &host)
    {
        lose(host);
        block({}, host);
        unlist(host);
    }

    /// Clients and this computer still reach it.
    void split(const QString &name, qint64 seconds = 5)
    {
        block(name, {});
        block({}, name);
        unlist(name, seconds);
        HostFacts &host = facts[name];
        host.etcdHealth = QJsonObject{{"health", "false"}};
        host.patroniCluster.reset();
        host.patroniConfig.reset();
        host.patroni =
            QJsonObject{{"state", "running"}, {"role", "replica"}, {"xlog", QJsonObject{{"replayed_location", 4096}}}};
        host.live->inRecovery = true;
        host.live->replication.clear();
    }

    void stopEtcd(const QString &name)
    {
        facts[name].etcd.reset();
        facts[name].etcdHealth.reset();
        block({}, name, "etcd", LinkFact::Result::Refused);
        block({}, name, "etcd-peer", LinkFact::Result::Refused);
    }

    void loseQuorum()
    {
        stopEtcd("pg2");
        stopEtcd("pg3");
        facts["pg1"].etcdHealth = QJsonObject{{"health", "false"}};
        for (HostFacts &host : facts) {
            host.patroniCluster.reset();
            host.patroniConfig.reset();
        }
    }

    /// Its queue of connections is full, so the others cannot connect either.
    void hangPatroni(const QString &name)
    {
        facts[name].patroni.reset();
        facts[name].patroniCluster.reset();
        facts[name].patroniConfig.reset();
        block({}, name, "patroni");
        unlist(name);
    }

    void hangDisk(const QString &name)
    {
        const QJsonObject report{{"time", now.toSecsSinceEpoch()},
                                 {"faults", QJsonArray{QJsonObject{{"kind", "disk"}, {"detail", "/data"}}}}};
        facts[name].files[MemberCheckNames{"demo"}.stateFile()].content = Secret(QJsonDocument(report).toJson());
        facts[name].live.reset();
        facts[name].loginFault = LoginFault{LoginFault::Kind::Silent, "no answer"};
    }
};

} // namespace howdah::test
