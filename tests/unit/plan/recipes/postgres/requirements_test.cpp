// What a host needs before it joins, and what the switchover of an update would lose.

#include "core/facts/member/requirements.h"
#include "core/workflow/update/update.h"
#include "tests/support/local_script.h"
#include "tests/unit/plan/scenarios.h"

#include <gmock/gmock.h>

#include <QDir>
#include <QTemporaryDir>

namespace howdah::test::requirements_test {

using testing::HasSubstr;
using testing::Not;

TEST(Requirements, AreVerifiedOnANewMemberBeforePatroniStarts)
{
    Simulation cluster = converged(plainProject());
    cluster.facts["pg1"].member =
        MemberFacts{{{"library", "$libdir/timescaledb-2.19.2", {}, "database app", "yes"},
                     {"file", "/etc/howdah/" + cluster.project.cluster + "/ca.pem", "other.ca", {}, "yes"},
                     {"file", "/old/push", "archive_command", {}, "yes"},
                     {"file", "/missing/on/the/leader", "krb_server_keyfile", {}, {}}},
                    true};
    EXPECT_TRUE(cluster.plan().isEmpty());
    cluster.project.hosts.push_back(planHost("pg4", "10.0.0.44", {Role::Postgres}));
    cluster.facts["pg4"] = bareHost(cluster.project.hosts.back());
    const Plan plan = cluster.plan();
    const Step *step = plan.find("pg4/requirements");
    ASSERT_NE(step, nullptr);
    EXPECT_TRUE(waitsFor(plan, "pg4/requirements", "pg4/packages"));
    EXPECT_TRUE(waitsFor(plan, "pg4/patroni", "pg4/requirements"));
    EXPECT_EQ(step->changes.front().commands.front().input().split('\n').mid(1),
              (QByteArrayList{"check\tlibrary\t$libdir/timescaledb-2.19.2\t\tdatabase app", ""}));

    cluster.facts["pg1"].member->complete = false;
    ASSERT_FALSE(cluster.plan().blocked.empty());
    EXPECT_EQ(cluster.plan().blocked.front().code, "host-unreadable");
}

TEST(Requirements, TheScriptNamesWhatIsMissing)
{
    const QTemporaryDir root;
    for (const char *folder : {"bin", "lib", "share/tsearch_data"})
        ASSERT_TRUE(QDir(root.path()).mkpath(folder));
    writeProgram(root.filePath("bin"), "id", "exit 1\n"); // no account postgres yet
    writeProgram(root.filePath("lib"), "ext-2.so", "");
    writeProgram(root.filePath("share/tsearch_data"), "here.syn", "");
    const auto run = [&](const std::vector<Requirement> &requirements) {
        const Command command = verifyRequirements(requirements, root.filePath("bin"));
        return runHere(command, command.input(), root.filePath("bin"));
    };
    const ScriptRun met = run({{"library", "$libdir/ext-2", {}},
                               {"dictionary", "here.syn", {}},
                               {"collation", "C", {}},
                               {"log-directory", root.filePath("new"), "log_directory"}});
    EXPECT_EQ(met.status, 0) << met.err.toStdString();
    const ScriptRun unmet = run({{"library", "$libdir/ext-1", {}, "database a b"},
                                 {"dictionary", "gone.syn", {}},
                                 {"locale", "xx_XX.utf8", "lc_time"},
                                 {"directory", root.filePath("$(new)"), "archive_command"}});
    EXPECT_EQ(unmet.status, 1);
    for (const char *text : {"howdah-error libraries-missing library $libdir/ext-1 (database a b)", "gone.syn",
                             "xx_XX.utf8 (lc_time)", "/$(new) (archive_command)"})
        EXPECT_THAT(unmet.err.toStdString(), HasSubstr(text));
}

TEST(Requirements, AnUpdateNamesWhatItsSwitchoverLoses)
{
    Simulation cluster = converged(plainProject());
    for (HostFacts &host : cluster.facts) {
        for (QString &version : host.installed)
            version = "17.9-1";
        host.candidates = host.installed;
        if (!host.patroni)
            continue;
        host.candidates["postgresql-17"] = "17.10-1";
        host.member =
            MemberFacts{{{"dictionary", "shop.syn", {}, "database app", host.host == "pg3" ? "" : "7"}}, true};
    }
    cluster.facts["pg1"].member->unloggedTables << "app.public.basket";
    const Plan plan = planUpdate(cluster.project, cluster.facts, cluster.inputs, false);
    ASSERT_NE(plan.find("pg1/update"), nullptr);
    std::string notes;
    for (const Note &note : plan.find("pg1/update")->notes())
        notes += note.what.toStdString();
    EXPECT_THAT(notes, HasSubstr("app.public.basket"));
    EXPECT_THAT(notes, HasSubstr("pg3 is missing text search file shop.syn"));
    EXPECT_THAT(notes, Not(HasSubstr("pg2")));
}

} // namespace howdah::test::requirements_test
