#include "tests/unit/plan/recorded_cluster.h"
#include "tests/unit/plan/scenarios.h"

#include <gtest/gtest.h>

namespace howdah::test::shared_directory_test {
namespace {

constexpr auto verification = "pg1/shared-directory";

/// The steps that create the directory.
QStringList creatorsOf(const Plan &plan, const QString &path)
{
    QStringList ids;
    for (const Step &step : plan.steps) {
        for (const Change &change : step.changes) {
            if (!change.commands.empty() && change.commands.front().argv().last() == path)
                ids << step.id;
        }
    }
    return ids;
}

bool isRequired(const Plan &plan)
{
    const Step *step = plan.find(verification);
    EXPECT_TRUE(plan.blocked.empty() && step != nullptr);
    return step != nullptr && !step->optional;
}

void addMember(Simulation &cluster)
{
    cluster.project.hosts.push_back(planHost("pg4", "192.0.2.44", {Role::Postgres}));
    cluster.facts.insert("pg4", bareHost(cluster.project.hosts.back()));
    cluster.inputs.secrets.insert(markedInputs(cluster.project).secrets);
}

void hideStanza(Simulation &cluster, const QString &member)
{
    cluster.facts[member].backupInfo = QJsonArray{QJsonObject{{"name", "prod"}, {"status", QJsonObject{{"code", 1}}}}};
}

TEST(SharedDirectory, IsVerifiedBeforeItIsCreatedOrConfigured)
{
    Simulation cluster(posixProject());
    const Plan plan = cluster.plan();
    EXPECT_TRUE(isRequired(plan));
    EXPECT_EQ(creatorsOf(plan, "/mnt/backup"), QStringList{verification});
    for (const QString member : {"pg1", "pg2", "pg3"})
        EXPECT_TRUE(waitsFor(plan, member + "/patroni-files", verification));
    for (const QString member : {"pg2", "pg3"}) {
        EXPECT_TRUE(waitsFor(plan, member + "/see-marker", "pg1/marker"));
        EXPECT_TRUE(waitsFor(plan, verification, member + "/see-marker"));
    }
    cluster.run();
    EXPECT_TRUE(cluster.plan().isEmpty());
}

TEST(SharedDirectory, ANewPathIsVerifiedBeforeItGetsAStanza)
{
    Simulation cluster = converged(posixProject());
    cluster.project.backup.path = "/mnt/other";
    cluster.project.backup.second.type = RepositoryType::Posix;
    cluster.project.backup.second.path = "/mnt/second";
    cluster.inputs.secrets.insert(markedInputs(cluster.project).secrets);
    const Plan plan = cluster.plan();
    EXPECT_TRUE(isRequired(plan));
    EXPECT_EQ(creatorsOf(plan, "/mnt/second"), QStringList{"pg1/shared-directory-repo2"});
    for (const char *step : {"pg1/repository-prepare", "pg1/patroni", "pg3/patroni"}) {
        EXPECT_TRUE(waitsFor(plan, step, verification)) << step;
        EXPECT_TRUE(waitsFor(plan, step, "pg1/shared-directory-repo2")) << step;
    }
    cluster.run();
    EXPECT_TRUE(cluster.plan().isEmpty());
}

TEST(SharedDirectory, AnAddedMemberIsVerifiedAlsoAfterAFailedDeployment)
{
    Simulation cluster = converged(posixProject());
    recordAs(cluster, "alice");
    addMember(cluster);
    const Plan plan = cluster.plan();
    EXPECT_TRUE(isRequired(plan));
    EXPECT_TRUE(waitsFor(plan, "pg4/patroni-files", verification));
    EXPECT_EQ(plan.find("pg2/see-marker"), nullptr);
    EXPECT_TRUE(creatorsOf(plan, "/mnt/backup").isEmpty());
    recordAs(cluster, "alice", false);
    EXPECT_TRUE(isRequired(cluster.plan()));
}

TEST(SharedDirectory, ARebuiltMemberOnlyGetsAWarning)
{
    Simulation cluster = converged(posixProject());
    addMember(cluster);
    recordAs(cluster, "alice");
    EXPECT_FALSE(isRequired(cluster.plan()));
}

TEST(SharedDirectory, AClusterThatDoesNotShareItIsWarnedAndCanBeRepaired)
{
    Simulation cluster = converged(posixProject());
    hideStanza(cluster, "pg3");
    EXPECT_TRUE(cluster.plan().isEmpty());
    addMember(cluster);
    const Plan plan = cluster.plan();
    EXPECT_FALSE(isRequired(plan));
    EXPECT_TRUE(std::ranges::any_of(
        plan.notes(), [](const Note &note) { return note.what.contains("/mnt/backup") && note.what.contains("pg3"); }));
}

TEST(SharedDirectory, AMissingMountGetsNoStanzaAndDoesNotDelayTheLeader)
{
    Simulation cluster = converged(posixProject());
    cluster.facts["pg1"].files["/mnt/backup"] = directoryOf("root", "root", 0755, true);
    for (const char *member : {"pg1", "pg2", "pg3"})
        hideStanza(cluster, member);
    cluster.facts["pg1"].units["patroni_prod.service"].active = "inactive";
    const Plan plan = cluster.plan();
    EXPECT_TRUE(isRequired(plan));
    EXPECT_EQ(creatorsOf(plan, "/mnt/backup"), QStringList{verification});
    EXPECT_TRUE(waitsFor(plan, "pg1/repository", verification));
    EXPECT_TRUE(waitsFor(plan, "pg1/marker", "pg1/patroni"));
    EXPECT_FALSE(waitsFor(plan, "pg1/patroni", verification));
}

TEST(SharedDirectory, AStartFromItsBackupsOnlyGetsAWarning)
{
    Simulation cluster(posixProject());
    cluster.project.backup.startFromBackup = true;
    EXPECT_TRUE(isRequired(cluster.plan()));
    cluster.facts["pg1"].files["/mnt/backup"] = directoryOf("postgres", "postgres", 0750, false);
    EXPECT_FALSE(isRequired(cluster.plan()));
}

TEST(SharedDirectory, ASingleMemberCreatesItsOwn)
{
    Project project = posixProject();
    project.hosts.resize(1);
    const Plan plan = Simulation(project).plan();
    EXPECT_EQ(plan.find(verification), nullptr);
    EXPECT_EQ(creatorsOf(plan, "/mnt/backup"), QStringList{"pg1/patroni-files"});
}

} // namespace
} // namespace howdah::test::shared_directory_test
