#include "ui/wizard/hosts/host_edits.h"

#include "tests/support/ui/samples.h"

#include "core/project/availability/failover_preset.h"

#include <gtest/gtest.h>

namespace howdah::test {
namespace {

using namespace ui;

TEST(HostEdits, FirstHostsGetTheRolesOfACluster)
{
    Project project = newProject();
    for (int i = 0; i < 5; ++i)
        addHost(project, {{}, QStringLiteral("192.0.2.%1").arg(i + 1), {}, 0});
    QStringList names;
    for (const Host &host : project.hosts)
        names << host.name;
    EXPECT_EQ(names, (QStringList{"pg1", "pg2", "pg3", "lb1", "lb2"}));
    EXPECT_EQ(project.hosts[2].roles, (std::set<Role>{Role::Postgres, Role::Etcd}));
    EXPECT_EQ(project.hosts[3].roles, std::set<Role>{Role::Haproxy});
}

TEST(HostEdits, ANameThatSaysWhatItIsIsBelieved)
{
    const Project project = newProject();
    EXPECT_EQ(likelyRoles(project, "lb1"), std::set<Role>{Role::Haproxy});
    EXPECT_EQ(likelyRoles(project, "prod-haproxy-2"), std::set<Role>{Role::Haproxy});
    EXPECT_EQ(likelyRoles(project, "etcd3"), std::set<Role>{Role::Etcd});
    EXPECT_EQ(likelyRoles(project, "bulbasaur"), (std::set<Role>{Role::Postgres, Role::Etcd}));
    EXPECT_EQ(likelyRoles(sampleProject(), "pg4"), std::set<Role>{Role::Postgres});
}

TEST(HostEdits, WhatAllHostsHaveIsNotRepeated)
{
    Project project = newProject();
    project.ssh.user = "deploy";
    project.ssh.port = 2222;
    addHost(project, {"pg1", "192.0.2.1", "deploy", 2222});
    EXPECT_EQ(project.hosts[0].ssh, SshAccess());
}

TEST(HostEdits, RenamingTakesAlongWhatRefersToTheHost)
{
    Project project = sampleProject();
    project.postgres.firstLeader = "pg2";
    project.disks.allowWipe = {{"pg2", "virtio-pg2-data"}, {"pg1", "virtio-pg1-data"}};
    renameHost(project, 1, "db2");
    EXPECT_EQ(project.postgres.firstLeader, "db2");
    EXPECT_EQ(project.disks.allowWipe[0].host, "db2");
    EXPECT_EQ(project.disks.allowWipe[1].host, "pg1");
}

TEST(HostEdits, MonitoringHostsFollowARenameAndARemoval)
{
    Project project = sampleProject();
    project.monitoring.hosts = QStringList{"pg2", "lb1"};
    renameHost(project, 1, "db2");
    EXPECT_EQ(project.monitoring.hosts, (QStringList{"db2", "lb1"}));
    removeHosts(project, {3});
    EXPECT_EQ(project.monitoring.hosts, QStringList{"db2"});
}

TEST(HostEdits, RemovingLeavesNoPermissionBehind)
{
    Project project = sampleProject();
    project.postgres.firstLeader = "pg2";
    project.disks.allowWipe = {{"pg2", "virtio-pg2-data"}};
    removeHosts(project, {1, 3});
    EXPECT_EQ(project.hosts.size(), 2U);
    EXPECT_TRUE(project.postgres.firstLeader.isEmpty());
    EXPECT_TRUE(project.disks.allowWipe.empty());
}

TEST(HostEdits, RowsThatAreNotThereChangeNothing)
{
    Project project = sampleProject();
    removeHosts(project, {-1, 17});
    renameHost(project, 9, "x");
    setRole(project, -1, Role::Etcd, true);
    setFirstLeader(project, 4);
    EXPECT_EQ(project, sampleProject());
}

TEST(HostEdits, TheFirstLeaderIsADatabaseHost)
{
    Project project = sampleProject();
    setFirstLeader(project, 2);
    EXPECT_EQ(project.firstLeader()->name, "pg3");
    setRole(project, 2, Role::Postgres, false);
    EXPECT_EQ(project.firstLeader()->name, "pg1");
    setFirstLeader(project, 0);
    EXPECT_TRUE(project.postgres.firstLeader.isEmpty());
}

TEST(HostEdits, WhoNeverLeadsIsNotTheFirstLeader)
{
    Project project = sampleProject();
    setFirstLeader(project, 2);
    setNeverLeads(project, 2, true);
    setNeverLeads(project, 0, true);
    EXPECT_EQ(project.firstLeader()->name, "pg2");
    EXPECT_TRUE(project.postgres.firstLeader.isEmpty());
    setRole(project, 2, Role::Postgres, false);
    EXPECT_EQ(project.hosts[2].tags, MemberTags()) << "a load balancer has none";
}

TEST(HostEdits, ANewProjectHasTheAutomaticFailoverPreset)
{
    EXPECT_EQ(presetOf(suggestedProject().patroni), FailoverPreset::Automatic);
}

TEST(HostEdits, AListFillsTheSuggestedRowsByNameAndRole)
{
    Project project = suggestedProject();
    EXPECT_EQ(addHost(project, {"haproxy1", "10.1.0.20", {}, 0}), 3);
    EXPECT_EQ(addHost(project, {"pg3", "10.1.0.13", {}, 0}), 2);
    EXPECT_EQ(addHost(project, {"etcd1", "10.1.0.31", {}, 0}), 4);
    EXPECT_EQ(addHost(project, {{}, "10.1.0.11", {}, 0}), 0);
    EXPECT_EQ(firstEmptyRow(project), 1);
    EXPECT_EQ(project.hosts[3].name, "haproxy1");
    EXPECT_EQ(project.hosts[0].roles, (std::set<Role>{Role::Postgres, Role::Etcd}));
}

TEST(HostEdits, AFourthMemberDoesNotTakeTheRowOfTheLoadBalancer)
{
    Project project = suggestedProject();
    for (const char *name : {"db1", "db2", "db3", "db4"})
        addHost(project, {name, name, {}, 0});
    EXPECT_EQ(project.findHost("db4")->roles, std::set<Role>{Role::Postgres});
    EXPECT_EQ(firstEmptyRow(project), 3);
}

TEST(HostEdits, RemovingTheLastAdoptedHostKeepsTheClusterAdopted)
{
    Project project = sampleProject();
    project.hosts[0].adopt = project.hosts[1].adopt = "/var/lib/postgresql/17/main";
    removeHosts(project, {0, 3});
    EXPECT_FALSE(project.postgres.adopted);
    removeHosts(project, {0});
    EXPECT_TRUE(project.postgres.adopted);
}

} // namespace
} // namespace howdah::test
