#include "core/project/repositories.h"
#include "tests/unit/plan/scenarios.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace howdah::test::repositories_test {
namespace {

constexpr auto config = "/etc/pgbackrest.conf";

Project withSftpSecond()
{
    Project project = fullProject();
    project.backup.second.type = RepositoryType::Sftp;
    project.backup.second.sftp = {
        "vault.example.net", 2222, "backup",
        "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGZha2VmYWtlZmFrZWZha2VmYWtlZmFrZWZha2VmYWtl root@vault"};
    project.backup.second.encrypt = true;
    project.backup.second.retainDays = 35;
    return project;
}

Simulation changedTo(Simulation simulation, const Project &project)
{
    simulation.project = project;
    simulation.inputs.secrets.insert(markedInputs(project).secrets);
    return simulation;
}

bool has(const Plan &plan, const char *id)
{
    return std::any_of(plan.steps.begin(), plan.steps.end(), [&](const Step &step) { return step.id == id; });
}

TEST(Repositories, ASecondIsTestedAndCreatedBeforeAnyMemberArchivesToIt)
{
    const Plan plan = changedTo(converged(fullProject()), withSftpSecond()).plan();
    ASSERT_TRUE(plan.blocked.empty());
    for (const QString member : {"pg1", "pg2", "pg3"}) {
        EXPECT_TRUE(waitsFor(plan, "pg1/repository-prepare", member + "/repository-test"));
        EXPECT_TRUE(waitsFor(plan, member + "/patroni", "pg1/repository-prepare"));
        EXPECT_TRUE(waitsFor(plan, "pg1/first-backup-repo2", member + "/patroni"));
    }
    EXPECT_FALSE(has(plan, "pg1/first-backup"));
    for (const Step &step : plan.steps) {
        for (const Change &change : step.changes) {
            EXPECT_TRUE(change.restarts.isEmpty()) << step.id.toStdString();
            for (const Command &command : change.commands)
                EXPECT_FALSE(command.fullText().contains(secretMarker)) << step.id.toStdString();
        }
    }
}

TEST(Repositories, ASecondHasItsOwnKeysAndTimersAndCanBeRemoved)
{
    Simulation simulation = converged(withSftpSecond());
    EXPECT_TRUE(simulation.plan().steps.empty());
    const HostFacts &pg2 = simulation.facts["pg2"];
    for (const char *line : {"repo2-retention-full=35\n", "repo2-cipher-pass=MARKER-backup2/cipher-pass\n",
                             "repo2-sftp-host-key-check-type=strict\n", "repo1-retention-full=7\n"})
        EXPECT_TRUE(contentIn(pg2, config).contains(line)) << line;
    EXPECT_EQ(pg2.file("/etc/pgbackrest-repo2-sftp-key").mode, 0600);
    EXPECT_EQ(
        contentIn(pg2, "/etc/pgbackrest-repo2-known-hosts"),
        "[vault.example.net]:2222 ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGZha2VmYWtlZmFrZWZha2VmYWtlZmFrZWZha2VmYWtl\n");
    const QString timer = repositoryOf(simulation.project, 2).timer(simulation.project.cluster, "full");
    EXPECT_EQ(pg2.unit(timer).active, "active");

    simulation = changedTo(simulation, fullProject());
    EXPECT_FALSE(has(simulation.plan(), "pg1/repository-test")) << "a repository that is down can be removed";
    simulation.run();
    EXPECT_TRUE(simulation.plan().steps.empty());
    EXPECT_FALSE(contentIn(simulation.facts["pg2"], config).contains("repo2"));
    EXPECT_EQ(simulation.facts["pg2"].file("/etc/pgbackrest-repo2-sftp-key").kind, FileKind::Absent);
    EXPECT_NE(simulation.facts["pg2"].unit(timer).active, "active");
}

TEST(Repositories, ANewKeyIsTestedAndANewPassphraseIsRefused)
{
    Simulation simulation = converged(withSftpSecond());
    simulation.inputs.secrets["backup2/sftp-key"] =
        Secret(QStringLiteral("-----BEGIN FAKE KEY----- pasted intoOneLine -----END FAKE KEY-----"));
    EXPECT_TRUE(waitsFor(simulation.plan(), "pg3/patroni", "pg2/repository-test"));
    EXPECT_FALSE(has(simulation.plan(), "pg1/first-backup-repo2"));
    simulation.run();
    EXPECT_EQ(contentIn(simulation.facts["pg1"], "/etc/pgbackrest-repo2-sftp-key"),
              "-----BEGIN FAKE KEY-----\npasted\nintoOneLine\n-----END FAKE KEY-----\n");

    simulation.inputs.secrets["backup2/cipher-pass"] = Secret(QStringLiteral("another"));
    const Plan plan = simulation.plan();
    ASSERT_EQ(plan.blocked.size(), 1U);
    EXPECT_TRUE(plan.blocked.front().hint.contains("backup.second.path"));
}

TEST(Repositories, AMemberGetsTheFormerPassphrasesThatItLacks)
{
    Simulation simulation = converged(fullProject());
    const QByteArray index =
        "repo1%2Fold/cipher.conf:repo1-cipher-pass=former\nrepo1%2Fold/cipher.conf:archive-copy=y\n"
        "repo1/../other/cipher.conf:repo1-cipher-pass=other\n";
    for (const char *member : {"pg1", "pg2"})
        simulation.facts[member].files["/etc/howdah/prod/former/index"] = {.kind = FileKind::File,
                                                                           .content = Secret(index)};
    const Plan plan = simulation.plan();
    ASSERT_EQ(plan.steps.size(), 1U);
    EXPECT_EQ(plan.steps.front().id, "pg3/former-ciphers");
    ASSERT_EQ(plan.steps.front().changes.size(), 1U);
    EXPECT_EQ(plan.steps.front().changes.front().commands.front().input(), "repo1-cipher-pass=former\n");
}

TEST(Repositories, BlockIncrementalAndSftpRequireARecentPgbackrestOnEveryMember)
{
    Simulation simulation = converged(fullProject());
    EXPECT_TRUE(contentIn(simulation.facts["pg1"], config).contains("repo1-block=y\n"));

    simulation.facts["pg3"].installed["pgbackrest"] = "2.45-1";
    ASSERT_EQ(simulation.plan().blocked.size(), 1U);
    EXPECT_TRUE(simulation.plan().blocked.front().what.contains("the cluster's block incremental"));

    simulation.facts["pg3"].installed["pgbackrest"] = "2.47-1";
    const Plan sftp = changedTo(simulation, withSftpSecond()).plan();
    ASSERT_EQ(sftp.blocked.size(), 2U);
    EXPECT_TRUE(sftp.blocked.back().what.contains("an SFTP repository"));

    simulation.facts["pg3"].installed["pgbackrest"] = "2.51-1";
    simulation.run();
    EXPECT_FALSE(contentIn(simulation.facts["pg1"], config).contains("-block="));
}

} // namespace
} // namespace howdah::test::repositories_test
