#include "core/plan/recipes/haproxy/shared_balancer.h"

#include "core/facts/host/haproxy_instance.h"
#include "tests/unit/plan/plan_text.h"
#include "tests/unit/plan/scenarios.h"

#include <gmock/gmock.h>

namespace howdah::test::shared_balancer_test {
namespace {

using testing::HasSubstr;
using testing::Not;

constexpr auto packagedFile = "/etc/haproxy/haproxy.cfg";
constexpr auto ownFile = "/etc/haproxy/haproxy_shop.cfg";

FileFact fileWith(const QByteArray &text)
{
    FileFact file;
    file.kind = FileKind::File;
    file.content = Secret(text);
    return file;
}

std::string refusalOf(const Simulation &simulation)
{
    const Plan plan = simulation.plan();
    return plan.blocked.empty() ? "" : describe(plan.blocked.front()).toStdString();
}

Project shopProject()
{
    Project project = plainProject();
    project.cluster = "shop";
    return project;
}

TEST(HaproxyInstance, the_package_s_instance_is_taken_only_while_it_is_unused)
{
    const auto unitWith = [](const char *path, const FileFact &file, const QStringList &untouched = {}) {
        HostFacts facts;
        facts.files[path] = file;
        facts.untouched = untouched;
        return haproxyInstance("shop", facts).unit.toStdString();
    };
    const FileFact web = fileWith("global\nfrontend web\n    bind *:80\n");
    FileFact link;
    link.kind = FileKind::Link;
    EXPECT_EQ(unitWith(packagedFile, {}), "haproxy.service");
    EXPECT_EQ(unitWith(packagedFile, fileWith("global\n# frontend x\ndefaults\n")), "haproxy.service");
    EXPECT_EQ(unitWith(packagedFile, web, {packagedFile}), "haproxy.service") << "the sample of an RPM package";
    EXPECT_EQ(unitWith(packagedFile, fileWith("# HAProxy of cluster shop.\nlisten primary\n")), "haproxy.service");
    EXPECT_EQ(unitWith(packagedFile, fileWith("# HAProxy of cluster shop2.\n")), "haproxy_shop.service");
    EXPECT_EQ(unitWith(packagedFile, web), "haproxy_shop.service");
    EXPECT_EQ(unitWith(packagedFile, link), "haproxy_shop.service");
    EXPECT_EQ(unitWith("/etc/haproxy/conf.d/web.cfg", web), "haproxy_shop.service");
}

TEST(HaproxyInstance, every_form_of_a_tcp_address_is_read)
{
    HostFacts facts;
    facts.files[packagedFile] = fileWith("global\n stats socket ipv4@127.0.0.1:9 level admin\nlisten a\n"
                                         " bind :1,10.0.0.1:2 ssl\n bind :::3 v4v6\n bind [fd00::1]:4-6\n"
                                         " bind quic4@:7\n# bind :8\n bind /run/a.sock\n");
    QStringList found;
    for (int port = 1; port <= 9; ++port)
        found << haproxyAddressesOn(port, packagedHaproxy(), facts).value(0, "-");
    EXPECT_EQ(found.join(' ').toStdString(), "* 10.0.0.1 :: fd00::1 fd00::1 fd00::1 - - 127.0.0.1");
}

/// Cluster prod runs on lb1, and cluster shop wants the same ports there.
TEST(HaproxyInstance, is_not_taken_from_another_cluster_with_the_same_name)
{
    Project project = plainProject();
    project.security.tls = false;
    const Simulation first = converged(project);
    for (int i = 0; i < 3; ++i)
        project.hosts.at(static_cast<std::size_t>(i)).address = QStringLiteral("198.51.100.%1").arg(i + 1);
    Simulation second(project);
    second.facts["lb1"] = first.facts["lb1"];
    EXPECT_THAT(refusalOf(second), HasSubstr("lb1 is the load balancer of another cluster named prod"));
    second.facts["lb1"].files.remove(packagedFile);
    EXPECT_THAT(refusalOf(second), Not(HasSubstr("another cluster named")));
}

class SharedBalancer : public testing::Test {
protected:
    SharedBalancer() { shop.facts["lb1"] = prod.facts["lb1"]; }
    HostFacts &balancer() { return shop.facts["lb1"]; }
    void deployShop()
    {
        shop.project.haproxy = withFreeHaproxyPorts(shop.project, shop.facts);
        shop.run();
        prod.facts["lb1"] = balancer();
    }

    Simulation prod = converged(plainProject());
    Simulation shop{shopProject()};
};

TEST_F(SharedBalancer, a_clash_names_the_other_cluster_even_while_its_instance_is_stopped)
{
    balancer().listeners = {{"*", 5010, "nginx"}};
    balancer().units["haproxy.service"].active = "inactive";
    EXPECT_THAT(refusalOf(shop), HasSubstr("on lb1 are already in use: 5000, 5001, 7000 by cluster prod"));
    EXPECT_THAT(refusalOf(shop),
                HasSubstr("haproxy.primary_port: 5020, haproxy.replica_port: 5011, haproxy.stats_port: 7010"));
}

TEST_F(SharedBalancer, the_statistics_port_clashes_only_on_the_same_address)
{
    shop.project.haproxy.primaryPort = 6000;
    shop.project.haproxy.replicaPort = 6001;
    EXPECT_THAT(refusalOf(shop), HasSubstr("in use: 7000 by cluster prod"));
    shop.project.haproxy.statsBind = "127.0.0.2";
    EXPECT_EQ(refusalOf(shop), "");
}

TEST_F(SharedBalancer, an_instance_without_a_readable_configuration_is_known_by_its_sockets)
{
    balancer().files[packagedFile] = {};
    balancer().files[packagedFile].kind = FileKind::Link;
    EXPECT_THAT(refusalOf(shop), HasSubstr("5000, 5001 by another HAProxy instance"));
}

TEST_F(SharedBalancer, the_second_cluster_gets_its_own_instance_and_leaves_the_first_alone)
{
    shop.project.haproxy = withFreeHaproxyPorts(shop.project, shop.facts);
    const std::string plan = textOf(shop.plan()).toStdString();
    EXPECT_THAT(plan, HasSubstr("systemctl start haproxy_shop.service"));
    EXPECT_THAT(plan, Not(HasSubstr("haproxy.service")));
    EXPECT_THAT(plan, Not(HasSubstr(packagedFile)));
    deployShop();
    EXPECT_THAT(contentIn(balancer(), ownFile).toStdString(), HasSubstr("stats socket /run/haproxy_shop.sock "));
    EXPECT_TRUE(shop.plan().isEmpty());
    EXPECT_TRUE(prod.plan().isEmpty());

    prod.project.haproxy.replicaPort = 5011;
    EXPECT_THAT(refusalOf(prod), HasSubstr("5011 by cluster shop"));
}

TEST_F(SharedBalancer, a_cluster_keeps_its_own_instance_after_the_first_has_left)
{
    deployShop();
    balancer().files.remove(packagedFile);
    EXPECT_TRUE(shop.plan().isEmpty());
    balancer().files.remove(ownFile);
    EXPECT_EQ(haproxyInstance("shop", balancer()).config, ownFile);
}

TEST_F(SharedBalancer, the_clusters_agree_on_the_files_of_other_updaters)
{
    const QString unattended = "/etc/apt/apt.conf.d/95howdah-unattended";
    balancer().files["/etc/needrestart/conf.d"] = directoryOf("root", "root", 0755, false);
    balancer().files["/usr/bin/unattended-upgrade"] = fileWith("");
    balancer().files[unattended] = fileWith("    \"etcd-server$\";\n    \"postgresql-17-.*$\";\n");
    deployShop();
    EXPECT_THAT(contentIn(balancer(), "/etc/needrestart/conf.d/howdah.conf").toStdString(), HasSubstr("^haproxy_"));
    EXPECT_THAT(contentIn(balancer(), unattended).toStdString(),
                HasSubstr("\"etcd-server$\";\n    \"postgresql-17-.*$\";\n    \"haproxy$\";\n"));
    EXPECT_TRUE(shop.plan().isEmpty());
    EXPECT_TRUE(prod.plan().isEmpty());
}

TEST_F(SharedBalancer, an_upgrade_of_the_system_states_its_effect_on_the_other_cluster)
{
    deployShop();
    shop.project.os.upgrade = true;
    shop.project.os.allowReboot = true;
    balancer().upgradable = 3;
    QStringList notes;
    for (const Note &note : shop.plan().notes())
        notes << note.what;
    EXPECT_THAT(notes.join('\n').toStdString(), HasSubstr("sessions of cluster prod if the haproxy package on lb1"));
    EXPECT_THAT(notes.join('\n').toStdString(), HasSubstr("sessions of cluster prod if lb1 reboots"));
    const std::vector<Note> ofProd = sharedBalancerNotes("prod", balancer(), SharedEffect::PackageRestart);
    ASSERT_EQ(ofProd.size(), 1U);
    EXPECT_EQ(ofProd[0].hint, "run howdahctl update for cluster shop afterwards");
}

} // namespace
} // namespace howdah::test::shared_balancer_test
