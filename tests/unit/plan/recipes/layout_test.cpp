#include "tests/unit/plan/simulation.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace howdah::test::layout_test {
namespace {

using testing::HasSubstr;

constexpr auto dataDirectory = "/data1/data_prod";

Project layoutProject()
{
    Project project = fullProject();
    project.postgres.walParent = "/wal";
    project.postgres.tempParent = "/nvme";
    project.postgres.tablespaces = {{"fast", "/nvme"}};
    project.etcd.dataParent = "/dcs";
    return project;
}

Simulation deployed(const Project &project)
{
    Simulation simulation(project);
    simulation.run();
    return simulation;
}

std::string refusals(const Simulation &simulation)
{
    std::string text;
    for (const Error &error : simulation.plan().blocked)
        text += describe(error).toStdString() + "\n";
    return text;
}

/// pg3 is a new host, and the leader pg1 has this link to a disk of its own.
Simulation growingWith(const DataLink &link)
{
    Simulation simulation = deployed(fullProject());
    HostFacts &leader = simulation.facts["pg1"];
    leader.control[dataDirectory].links = {link};
    leader.mounts.push_back({"/dev/vdc", "/manual", "xfs", "rw"});
    simulation.facts["pg3"].control.clear();
    return simulation;
}

} // namespace

TEST(Layout, every_member_has_the_directories_before_a_tablespace_is_created)
{
    Simulation simulation(layoutProject());
    const Plan first = simulation.plan();
    EXPECT_TRUE(waitsFor(first, "pg1/tablespaces", "pg3/layout"));
    EXPECT_TRUE(waitsFor(first, "pg1/patroni", "pg1/layout"));
    EXPECT_TRUE(waitsFor(first, "pg2/patroni", "pg1/tablespaces"));
    simulation.run();
    EXPECT_TRUE(simulation.plan().isEmpty());
    const HostFacts &host = simulation.facts["pg2"];
    EXPECT_TRUE(contentIn(host, "/etc/patroni_prod.yml").contains("waldir"));
    EXPECT_TRUE(contentIn(host, "/etc/patroni_prod.yml").contains("temp_tablespaces"));
    EXPECT_TRUE(contentIn(host, "/etc/default/etcd").contains("ETCD_DATA_DIR=/dcs/prod.etcd\n"));
    EXPECT_TRUE(contentIn(host, "/etc/systemd/system/patroni_prod.service")
                    .contains("\nRequiresMountsFor=/wal/wal_prod /nvme/tablespace_prod_fast "));
}

TEST(Layout, a_tablespace_is_added_without_a_restart)
{
    Simulation simulation = deployed(fullProject());
    simulation.project.postgres.tablespaces = {{"fast", "/nvme"}};
    const Plan adding = simulation.plan();
    EXPECT_TRUE(waitsFor(adding, "pg1/tablespaces", "pg2/layout"));
    for (const Step &step : adding.steps) {
        for (const Change &change : step.changes)
            EXPECT_EQ(change.restarts, QStringList()) << change.summary.toStdString();
    }
    simulation.run();
    EXPECT_TRUE(simulation.plan().isEmpty());
}

TEST(Layout, moving_a_tablespace_or_etcd_is_refused)
{
    Simulation simulation = deployed(layoutProject());
    simulation.project.postgres.tablespaces.front().parent = "/other";
    EXPECT_THAT(refusals(simulation), HasSubstr("does not move tablespaces"));
    simulation.project = layoutProject();
    simulation.project.etcd.dataParent.clear();
    EXPECT_THAT(refusals(simulation), HasSubstr("mv -T /dcs/prod.etcd /var/lib/etcd/prod.etcd"));
}

TEST(Layout, a_disk_that_is_not_mounted_is_refused)
{
    Simulation simulation = deployed(layoutProject());
    FileFact &fstab = simulation.facts["pg2"].files["/etc/fstab"];
    fstab.content = Secret(fstab.content.value_or(Secret()).reveal() + "/dev/vdc /wal xfs defaults 0 0\n");
    EXPECT_THAT(refusals(simulation), HasSubstr("/wal, which is not mounted on pg2"));
}

TEST(Layout, a_member_with_a_lost_tablespace_is_refused)
{
    Simulation simulation = deployed(fullProject());
    simulation.facts["pg2"].control[dataDirectory].links = {{"pg_tblspc/16385", "/manual/ts", "/manual/ts", false}};
    EXPECT_THAT(refusals(simulation), HasSubstr("/manual/ts, which is missing, empty or unreadable"));
}

TEST(Layout, the_wal_of_an_earlier_cluster_is_refused)
{
    Simulation simulation(layoutProject());
    simulation.facts["pg1"].files["/wal/wal_prod"] = directoryOf("postgres", "postgres", 0700, false);
    EXPECT_THAT(refusals(simulation), HasSubstr("/wal/wal_prod on pg1 is not empty"));
}

TEST(Layout, a_new_member_needs_the_wal_disk_of_the_leader)
{
    Simulation simulation = growingWith({"pg_wal", "/manual/wal", "/manual/wal", true});
    EXPECT_THAT(refusals(simulation), HasSubstr("/manual is not mounted on pg3"));
    simulation.facts["pg3"].mounts.push_back({"/dev/vdc", "/manual", "xfs", "rw"});
    EXPECT_THAT(refusals(simulation), testing::Not(HasSubstr("/manual")));
}

TEST(Layout, a_link_of_the_leader_cannot_choose_a_directory_of_root)
{
    const auto isRefused = [](const DataLink &link) {
        return std::ranges::count(growingWith(link).plan().blocked, QString("path-conflict"), &Error::code) > 0;
    };
    EXPECT_FALSE(isRefused({"pg_tblspc/16385", "/srv/ts", "/srv/ts", true}));
    EXPECT_TRUE(isRefused({"pg_tblspc/16385", "/etc/ts", "/etc/ts", true, false}));
    EXPECT_TRUE(isRefused({"pg_tblspc/16385", "/tmp/a/../../etc/ts", "/tmp/etc/ts", true}));
}

} // namespace howdah::test::layout_test
