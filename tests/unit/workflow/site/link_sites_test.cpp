#include "core/workflow/site/link_sites.h"

#include "core/plan/site/site_digests.h"
#include "core/plan/summary/plan_summary.h"
#include "core/project/connection_string.h"
#include "core/workflow/pull/merge_secrets.h"
#include "tests/unit/plan/plan_text.h"
#include "tests/unit/plan/recorded_cluster.h"
#include "tests/unit/workflow/site/two_sites.h"

#include <gmock/gmock.h>

namespace howdah::test::link_sites_test {
namespace {

using testing::HasSubstr;
using testing::Not;

class LinkSites : public testing::Test, protected TwoSites {
protected:
    [[nodiscard]] Plan deploy(const SiteFiles &site) const
    {
        ClusterFacts own = facts;
        own.removeIf([&](const ClusterFacts::iterator &host) { return site.project.findHost(host.key()) == nullptr; });
        return plan(site.project, own, inputsOf(site));
    }
    [[nodiscard]] bool agree() const
    {
        const SiteDigests ofEast = siteDigests(east.project, inputsOf(east));
        const SiteDigests ofWest = siteDigests(west.project, inputsOf(west));
        return ofEast.own == ofWest.peer && ofEast.peer == ofWest.own;
    }
    void link(bool beforeDeployment)
    {
        const LinkedSites linked = linkSites(east, west, facts, beforeDeployment).value();
        east = linked.own;
        west = linked.peer;
    }
};

TEST_F(LinkSites, TheStandbyGetsTheDataSettingsAndPasswordsButNoKeys)
{
    EXPECT_TRUE(west.project.postgres.databases == east.project.postgres.databases);
    EXPECT_EQ(west.project.postgres.version, 17);
    EXPECT_TRUE(west.secrets.value(secret_name::superuser) == east.secrets.value(secret_name::superuser));
    EXPECT_FALSE(west.secrets.value(secret_name::restApi) == east.secrets.value(secret_name::restApi));
    EXPECT_THAT(
        west.secrets.keys().filter("peer/"),
        testing::ElementsAre("peer/backup/cipher-pass", "peer/backup/s3-key", "peer/backup/s3-key-secret", "peer/ca"));
    EXPECT_TRUE(agree());
}

TEST_F(LinkSites, ANewStandbyLacksOnlyAddressesAndTheLinkChangesNothingInIt)
{
    const SiteFiles primary{deployed().project, deployed().inputs.secrets};
    SiteFiles standby = newStandbySite("north", primary, facts).value();
    EXPECT_NE(standby.project.id, primary.project.id);
    EXPECT_FALSE(standby.secrets.contains(secret_name::authority) || standby.secrets.contains(secret_name::restApi));
    for (const RequiredSecret &required : requiredSecrets(standby.project))
        EXPECT_TRUE(required.generated || standby.secrets.contains(required.name)) << required.name.toStdString();
    int number = 0;
    for (Host &host : standby.project.hosts) {
        host.address = QStringLiteral("10.9.1.%1").arg(++number);
        facts[host.name] = bareHost(host);
    }
    Secrets generated = markedInputs(standby.project).secrets;
    generated.insert(secret_name::authority, Secret(QByteArray("CA of north\n")));
    generated.insert(standby.secrets);
    standby.secrets = generated;
    EXPECT_TRUE(deploy(standby).blocked.empty()) << siteStepsOf(deploy(standby));
    const Result<LinkedSites> linked = linkSites(standby, primary, facts, false);
    ASSERT_TRUE(linked) << describe(linked.error()).toStdString();
    EXPECT_TRUE(linked->own.project == standby.project);
    EXPECT_TRUE(linked->own.secrets == standby.secrets);
}

TEST_F(LinkSites, ANewPasswordIsCopiedOnlyAfterTheRoleHasIt)
{
    east.secrets.insert(secret_name::superuser, Secret(QByteArray("fake new password")));
    link(true);
    EXPECT_FALSE(agree());
    link(false);
    EXPECT_TRUE(agree());
}

TEST_F(LinkSites, SettingsFollowTheRoleInTheDcs)
{
    west.project.postgres.databases.clear();
    promoteWest(false);
    demoteEast();
    link(false);
    EXPECT_TRUE(east.project.postgres.databases.empty());
}

TEST_F(LinkSites, RefusesSitesThatDoNotBelongTogether)
{
    SiteFiles other = west;
    other.project.id = "7f1e5b28-3c90-4d47-b6a2-9e0d4c8f1a63";
    EXPECT_FALSE(linkSites(east, other, facts, false));
    other = west;
    other.secrets.insert(secret_name::authority, east.secrets.value(secret_name::authority));
    EXPECT_FALSE(linkSites(east, other, facts, false));
    other = east;
    other.project.peerSite = {};
    EXPECT_EQ(linkSites(other, west, facts, false).error().code, "site-role");
    demoteEast();
    EXPECT_EQ(linkSites(east, west, facts, false).error().code, "site-role");
}

TEST_F(LinkSites, ASiteWithoutDataAlwaysStartsAsTheStandby)
{
    facts.insert(bareFacts(east.project));
    const Plan fresh = deploy(east);
    ASSERT_TRUE(fresh.blocked.empty()) << siteStepsOf(fresh);
    EXPECT_TRUE(waitsFor(fresh, "pg1/patroni", "pg1/site-check"));
    EXPECT_THAT(textOf(fresh, NewFiles::Whole).toStdString(), HasSubstr("standby_cluster:"));
    EXPECT_THAT(siteStepsOf(fresh), Not(HasSubstr("databases")));
    EXPECT_THAT(summarizePlan(east.project, facts, fresh).headline.toStdString(), HasSubstr("west"));
}

TEST_F(LinkSites, ADeploymentNeverWritesTheRoleOfARunningSite)
{
    const auto dynamicConfig = [this] {
        QByteArray all;
        for (const Step &step : deploy(east).steps) {
            for (const Command &command : commandsOf(step))
                all += command.argv().contains("edit-config") ? command.input() : QByteArray();
        }
        return all.toStdString();
    };
    EXPECT_THAT(dynamicConfig(), HasSubstr("10.9.0.14/32"));
    EXPECT_THAT(dynamicConfig(), Not(testing::ContainsRegex("standby_cluster|howdah_site:")));
    setState(east, {{"alone", true}});
    EXPECT_THAT(dynamicConfig(), testing::AllOf(HasSubstr("pg_hba"), Not(HasSubstr("10.9.0.14/32"))));
}

TEST_F(LinkSites, ARepairOfSettingsNeverAdmitsASiteThatHasDiverged)
{
    facts["pg2"].postgres = {};
    facts["pg2"].patroni = QJsonObject{{"state", "start failed"}, {"role", "replica"}};
    const auto request = [this] {
        const Plan planned = deploy(east);
        const Step *repair = planned.find("pg2/repair-settings");
        return repair != nullptr ? commandsOf(*repair).front().input().toStdString() : std::string();
    };
    EXPECT_THAT(request(), HasSubstr("10.9.0.14/32"));
    setState(east, {{"alone", true}});
    EXPECT_THAT(request(), testing::AllOf(HasSubstr("replicator"), Not(HasSubstr("10.9.0.14/32"))));
    for (HostFacts &host : facts)
        host.patroniConfig.reset();
    EXPECT_THAT(request(), testing::AllOf(HasSubstr(R"("hba":[])"), Not(HasSubstr("10.9.0.14/32"))));
}

TEST_F(LinkSites, AProjectFromBeforeTheLinkCannotRemoveARunningSite)
{
    const SiteFiles stale{deployed().project, deployed().inputs.secrets};
    facts["pg1"].files.insert(
        "/etc/pgbackrest-peer.conf",
        {.kind = FileKind::File, .content = Secret(QByteArray("[west]\npg1-path=/data1/data_prod\n"))});
    EXPECT_THAT(siteStepsOf(deploy(stale)), HasSubstr("pg1/site-removal"));
    report(east, {{"peer_members", QJsonObject{{"pg4", "streaming"}}}});
    EXPECT_EQ(siteStepsOf(deploy(stale)), "site-role");
    report(east, {});
    demoteEast();
    EXPECT_EQ(siteStepsOf(deploy(stale)), "site-role");
}

TEST_F(LinkSites, AnOldCopyOfTheOtherSitesCaIsRefusedAndPullDropsIt)
{
    Simulation alice(east.project, facts);
    alice.inputs = inputsOf(east);
    recordAs(alice, "alice");
    alice.inputs.secrets.insert(secret_name::peerAuthority, Secret(QByteArray("new CA of west\n")));
    recordAs(alice, "alice");
    facts = alice.facts;
    EXPECT_EQ(siteStepsOf(deploy(east)), "stale-files");

    Pulled pulled;
    pulled.project = east.project;
    pulled.record = recordIn(facts, "prod").record;
    EXPECT_TRUE(mergeSecrets(pulled, alice.inputs.secrets).value().secrets.contains(secret_name::peerAuthority));
    EXPECT_TRUE(mergeSecrets(pulled, east.secrets).value().secrets.keys().filter("peer/").isEmpty());
}

TEST_F(LinkSites, ConnectionStringsNameBothSites)
{
    const QString uri = connectionString(east.project, ConnectionForm::Uri, {firstDatabase(east.project)});
    EXPECT_THAT(uri.toStdString(), HasSubstr("10.1.0.20:5000,10.9.0.14:5432,10.9.0.15:5432/"));
    EXPECT_THAT(uri.toStdString(), HasSubstr("target_session_attrs=read-write"));
}

} // namespace
} // namespace howdah::test::link_sites_test
