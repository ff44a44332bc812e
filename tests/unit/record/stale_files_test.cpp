#include "core/plan/rotation.h"
#include "core/record/local_origin.h"
#include "core/record/shared_project.h"
#include "core/record/staleness.h"
#include "core/secrets/generate.h"
#include "tests/unit/plan/recorded_cluster.h"
#include "tests/unit/plan/scenarios.h"

#include <gtest/gtest.h>

namespace howdah::test::stale_files_test {
namespace {

const QString appPassword = "database-owner/app_owner";

/// Alice has deployed once, and Bob has a copy of her files.
class StaleFiles : public testing::Test {
protected:
    StaleFiles() { bobsInputs.origin.author = "bob"; }

    static Simulation deployed()
    {
        static const Simulation cluster = converged(fullProject());
        return cluster;
    }

    QString aliceStrengthensTheCluster()
    {
        alice.project.backup.retainDays = 35;
        alice.project.patroni.synchronousMode = SynchronousMode::Strict;
        return recordAs(alice, "alice");
    }

    void aliceRotates(bool finished = true, bool changesRole = true)
    {
        alice.inputs.origin.author = "alice";
        alice.inputs.secrets[appPassword] = Secret(QByteArray("new password"));
        recordAs(alice, "alice", finished);
        if (changesRole)
            alice.run();
    }

    /// The refusal of Bob's plan; `what` is empty if there is none.
    [[nodiscard]] Error refusal() const
    {
        const Plan wanted = plan(bob, alice.facts, bobsInputs);
        const auto found = std::ranges::find_if(wanted.blocked, isAboutStaleFiles);
        return found == wanted.blocked.end() ? Error() : *found;
    }

    Simulation alice = deployed();
    const QString first = recordAs(alice, "alice");
    Project bob = alice.project;
    PlanInputs bobsInputs = alice.inputs;
};

TEST_F(StaleFiles, AnOldCopyIsRefusedWithWhoChangedWhat)
{
    aliceStrengthensTheCluster();
    aliceRotates();
    bob.postgres.parameters["work_mem"] = "9MB";
    const Error error = refusal();
    EXPECT_EQ(error.code, ErrorCode::staleFiles);
    for (const char *text : {"revision 2, by alice@laptop", "backup.retain_days: 35 (your project: default)",
                             "patroni.synchronous_mode: strict", "revision 3", "secret database-owner/app"})
        EXPECT_TRUE(error.evidence.contains(text)) << text << " in " << error.evidence.toStdString();
    EXPECT_FALSE(error.evidence.contains("work_mem"));
    EXPECT_TRUE(error.hint.contains("--with-secrets"));
}

TEST_F(StaleFiles, ACurrentCopyWithAnEditIsAccepted)
{
    aliceStrengthensTheCluster();
    bob = alice.project;
    bob.backup.retainDays = 40;
    bob.postgres.parameters["work_mem"] = "9MB";
    EXPECT_EQ(refusal().what, "");
}

TEST_F(StaleFiles, UsersMayRevertTheirOwnChanges)
{
    aliceStrengthensTheCluster();
    bobsInputs.origin.author = "alice";
    EXPECT_EQ(refusal().what, "");
}

TEST_F(StaleFiles, AChangeThatWasPulledMayBeEditedButAnOldCopyIsStillRefused)
{
    bobsInputs.origin.seenRevision = aliceStrengthensTheCluster();
    EXPECT_EQ(refusal().code, ErrorCode::staleFiles);
    bob = alice.project;
    bob.patroni.synchronousMode = SynchronousMode::Off;
    EXPECT_EQ(refusal().what, "");
}

TEST_F(StaleFiles, ACheckoutFromBeforeARevertIsRefused)
{
    const Project original = alice.project;
    aliceStrengthensTheCluster();
    bob = alice.project;
    bobsInputs.origin.versions = {digestOf(settingsOf(sharedProject(bob))),
                                  digestOf(settingsOf(sharedProject(original)))};
    alice.project = original;
    recordAs(alice, "alice");
    EXPECT_TRUE(refusal().evidence.contains("revision 3"));
}

TEST_F(StaleFiles, AChangeInTheGitHistoryMayBeReverted)
{
    aliceStrengthensTheCluster();
    bobsInputs.origin.versions << digestOf(settingsOf(sharedProject(bob)));
    EXPECT_EQ(refusal().code, ErrorCode::staleFiles);
    bobsInputs.origin.versions.prepend(digestOf(settingsOf(sharedProject(alice.project))));
    EXPECT_EQ(refusal().what, "");
}

TEST_F(StaleFiles, TwoValuesForOneSettingAreAConflict)
{
    alice.project.backup.retainDays = 35;
    recordAs(alice, "alice");
    bob.backup.retainDays = 14;
    bobsInputs.origin.seenRevision = first;
    EXPECT_TRUE(refusal().evidence.contains("35 (conflict: you changed it to 14)"));
    EXPECT_FALSE(refusal().hint.contains("pull"));
}

TEST_F(StaleFiles, OverwritingCoversOnlyTheRevisionsThatWereShown)
{
    aliceStrengthensTheCluster();
    bobsInputs.origin.overwriteUpTo = 2;
    EXPECT_EQ(refusal().what, "");
    aliceRotates();
    EXPECT_EQ(refusal().code, ErrorCode::staleFiles);
    bobsInputs.origin.overwriteUpTo = everyRevision;
    EXPECT_EQ(refusal().what, "");
}

TEST_F(StaleFiles, PersonalSettingsAreNoChange)
{
    alice.project.ssh.key = "/home/alice/key";
    alice.project.hosts[0].clusterAddress = alice.project.hosts[0].memberAddress();
    alice.project.hosts[0].address = "alias";
    alice.project.acceptedWarnings << "no-backups";
    EXPECT_EQ(recordAs(alice, "alice"), first);
}

TEST_F(StaleFiles, AReplacedCaFileIsAChange)
{
    alice.project.backup.s3.caFile = "/home/alice/ca.pem";
    alice.inputs.backupCa = "old";
    recordAs(alice, "alice");
    bob.backup.s3.caFile = "/home/bob/ca.pem";
    bobsInputs.backupCa = "old";
    EXPECT_EQ(refusal().what, "");
    alice.inputs.backupCa = "new";
    recordAs(alice, "alice");
    EXPECT_TRUE(refusal().evidence.contains("backup.s3.ca_file"));
}

TEST_F(StaleFiles, ARotatedPasswordIsRefusedForItsAuthorToo)
{
    aliceRotates();
    bobsInputs.origin.author = "alice";
    EXPECT_TRUE(refusal().what.startsWith("the secrets are out of date"));
}

TEST_F(StaleFiles, OnlyItsAuthorMayAbandonAFailedRotation)
{
    aliceRotates(false);
    EXPECT_TRUE(refusal().evidence.contains("not completed"));
    bobsInputs.origin.author = "alice";
    EXPECT_EQ(refusal().what, "");
}

TEST_F(StaleFiles, ARotationThatNeverChangedTheRoleBlocksNobody)
{
    aliceRotates(false, false);
    EXPECT_EQ(refusal().what, "");
}

TEST_F(StaleFiles, AGeneratedPasswordFromBeforeTheFirstRevisionIsRefused)
{
    bobsInputs.secrets[appPassword] = generatePassword();
    EXPECT_TRUE(refusal().evidence.contains(appPassword));
    bobsInputs.secrets[appPassword] = Secret(QByteArray("chosen by a pipeline"));
    EXPECT_EQ(refusal().what, "");
}

TEST_F(StaleFiles, ANewPasswordIsAccepted)
{
    aliceRotates();
    bobsInputs.secrets[appPassword] = Secret(QByteArray("newer password"));
    EXPECT_EQ(refusal().what, "");
}

TEST_F(StaleFiles, AGeneratedPasswordDoesNotReplaceThatOfAnOwnerWhomAnotherUserAdded)
{
    alice.project.postgres.databases.push_back({"shop", "shop", {}});
    alice.inputs.secrets["database-owner/shop"] = Secret(QByteArray("alice's"));
    recordAs(alice, "alice");
    bob = alice.project;
    bobsInputs.secrets["database-owner/shop"] = generatePassword();
    EXPECT_TRUE(refusal().evidence.contains("database-owner/shop"));
    replaceSecret(bobsInputs.secrets, "database-owner/shop", Secret(QByteArray("rotated")));
    EXPECT_EQ(refusal().what, "");
}

TEST_F(StaleFiles, TheFirstRecordOfAnOlderClusterKnowsThePasswordThatItsDeploymentRotated)
{
    alice = deployed();
    EXPECT_EQ(refusal().what, "");
    replaceSecret(alice.inputs.secrets, appPassword, Secret(QByteArray("new password")));
    recordAs(alice, "alice");
    EXPECT_TRUE(refusal().evidence.contains(appPassword));
}

TEST_F(StaleFiles, AMemberThatIsBehindOrNewIsNoDisagreement)
{
    const HostFacts behind = alice.facts["pg1"];
    aliceStrengthensTheCluster();
    alice.facts["pg1"] = behind;
    alice.facts["pg2"].files.remove(recordFile(bob.cluster));
    EXPECT_EQ(refusal().code, ErrorCode::staleFiles);
}

TEST_F(StaleFiles, HostsThatDisagreeAreRefused)
{
    Simulation other = alice;
    other.project.backup.retainDays = 20;
    recordAs(other, "carol");
    aliceStrengthensTheCluster();
    alice.facts["pg3"] = other.facts["pg3"];
    bob = alice.project;
    EXPECT_EQ(refusal().code, ErrorCode::unusableRecord);
    EXPECT_TRUE(refusal().evidence.contains("pg3: revision 2, by carol@laptop"));
    bobsInputs.origin.overwriteUpTo = everyRevision;
    EXPECT_EQ(refusal().what, "");
}

TEST_F(StaleFiles, ADamagedRecordIsRefused)
{
    putRecord(alice.facts["pg2"], bob.cluster, "{\"format\":");
    EXPECT_EQ(refusal().what, "could not read the deployment record on pg2: it is damaged");
}

TEST_F(StaleFiles, TheRecordDoesNotDecideWhatAPlanDoes)
{
    Simulation recorded = alice;
    recorded.project.backup.retainDays = 35;
    recordAs(recorded, "alice");
    alice.facts = recorded.facts;
    alice.inputs.origin.author = "alice";
    EXPECT_TRUE(alice.plan().isEmpty());
}

} // namespace
} // namespace howdah::test::stale_files_test
