#pragma once

#include "core/project/project.h"

namespace howdah::test {

/// The cluster that tests/cases/monitoring/rule_tests.py simulates. It has every optional rule.
inline Project rulesSample()
{
    Project project;
    project.cluster = "demo";
    const auto add = [&](const char *name, const char *address, const std::set<Role> &roles) {
        Host &host = project.hosts.emplace_back();
        host.name = name;
        host.address = address;
        host.roles = roles;
    };
    add("pg1", "10.1.0.11", {Role::Postgres, Role::Etcd});
    add("pg2", "10.1.0.12", {Role::Postgres, Role::Etcd});
    add("pg3", "fd00::13", {Role::Postgres, Role::Etcd});
    add("lb1", "10.1.0.21", {Role::Haproxy});
    project.patroni.synchronousMode = SynchronousMode::Strict;
    project.backup.type = RepositoryType::Posix;
    project.backup.test.schedule = "Sun *-*-* 05:00:00";
    project.backup.restoreObjectiveMinutes = 60;
    project.peerSite.cluster = "west";
    project.pooler.enabled = true;
    project.haproxy.virtualIp = "10.1.0.50";
    project.monitoring.scrapers = QStringList{"10.1.0.5"};
    return project;
}

} // namespace howdah::test
