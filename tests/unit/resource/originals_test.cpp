// The commands that keep and restore original files, run for real in a temporary directory.

#include "core/resource/files.h"
#include "core/resource/originals.h"
#include "core/tools/host_script.h"
#include "tests/support/local_script.h"

#include <gtest/gtest.h>

#include <QFileInfo>
#include <QTemporaryDir>

namespace howdah::test::originals_test {
namespace {

constexpr auto ours = "# Written by Howdah.\nfirst\n";
constexpr QFile::Permissions unusualMode = QFile::ReadOwner | QFile::WriteOwner | QFile::ReadGroup;

class Originals : public testing::Test {
protected:
    void run(const Command &command) const
    {
        QStringList argv = command.argv();
        argv.replaceInStrings("/var/lib/howdah", folder_.filePath("state"));
        const ScriptRun done = runHere(Command::program(argv), command.input());
        EXPECT_EQ(done.status, 0) << done.err.toStdString();
    }
    [[nodiscard]] Change change(const QByteArray &content, const QString &writer = "root") const
    {
        return std::get<Change>(Files{{{file, Secret(content), ownUser(), ownGroup(), 0600}}, writer}.check(facts));
    }
    void deploy(const QByteArray &content, const QString &writer = "root") const
    {
        for (const Command &command : change(content, writer).commands)
            run(command);
    }
    void restore(const QStringList &except = {}) const
    {
        run(Command::script(hostScript("restore_originals.sh") + "restore_originals \"$@\"\n", except));
    }
    void edit(const QByteArray &content) const
    {
        QFile out(file);
        ASSERT_TRUE(out.open(QIODevice::WriteOnly));
        out.write(content);
        out.setPermissions(unusualMode);
    }
    [[nodiscard]] static bool hasUnusualMode(const QString &path)
    {
        return (QFile::permissions(path) & ~(QFile::ReadUser | QFile::WriteUser)) == unusualMode;
    }

    QTemporaryDir folder_;
    const QString file = folder_.filePath("a file.conf");
    const QString kept = folder_.filePath("state/originals") + file;
    HostFacts facts; ///< without the file, as when a package installs it after the plan was made
};

TEST_F(Originals, survive_later_deployments_and_are_restored_with_their_mode)
{
    edit("passphrase\n");
    deploy("without a header\n");
    deploy(ours);
    EXPECT_EQ(contentOf(kept), "passphrase\n");
    EXPECT_TRUE(hasUnusualMode(kept));
    EXPECT_FALSE(QFile::permissions(folder_.filePath("state/originals")) & (QFile::ExeGroup | QFile::ExeOther));
    EXPECT_EQ(contentOf(kept + ".~1~"), "<absent>") << "Howdah's own versions are not kept";
    restore({file});
    EXPECT_EQ(contentOf(file), ours);
    edit("passphrase\n");
    deploy(ours);
    restore();
    EXPECT_EQ(contentOf(file), "passphrase\n");
    EXPECT_TRUE(hasUnusualMode(file));
    EXPECT_EQ(contentOf(kept + ".howdah"), ours);
    restore();
}

TEST_F(Originals, are_not_overwritten_by_later_edits)
{
    edit("one\n");
    deploy(ours);
    edit(QByteArray(ours) + "repo2-cipher-pass=x\n");
    deploy(ours);
    EXPECT_EQ(contentOf(kept), "one\n");
    EXPECT_EQ(contentOf(kept + ".howdah"), QByteArray(ours) + "repo2-cipher-pass=x\n");
    edit("two\n");
    deploy(ours);
    EXPECT_EQ(contentOf(kept), "two\n");
    EXPECT_EQ(contentOf(kept + ".~1~"), "one\n");
    edit("three\n");
    restore();
    EXPECT_EQ(contentOf(file), "three\n");
    EXPECT_EQ(contentOf(kept), "two\n");
}

TEST_F(Originals, include_symbolic_links)
{
    ASSERT_TRUE(QFile::link("/nonexistent/target", file));
    deploy(ours);
    restore();
    EXPECT_EQ(QFileInfo(file).symLinkTarget(), "/nonexistent/target");
}

TEST_F(Originals, are_named_in_the_plan_and_kept_by_root_for_another_writer)
{
    edit("auto\n");
    facts.files[file].kind = FileKind::File;
    facts.files[file].content = Secret(QByteArray("auto\n"));
    const Change planned = change("manual\n", "postgres");
    EXPECT_TRUE(planned.summary.contains("/var/lib/howdah/originals"));
    EXPECT_EQ(planned.commands.front().user(), "root");
    deploy("manual\n", "postgres");
    EXPECT_EQ(contentOf(kept), "auto\n");
}

} // namespace
} // namespace howdah::test::originals_test
