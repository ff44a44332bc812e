#include "core/record/local_origin.h"

#include "core/project/file/project_file.h"
#include "core/record/project_settings.h"
#include "core/record/shared_project.h"
#include "tests/unit/plan/plan_fixture.h"

#include <gtest/gtest.h>

#include <QDir>
#include <QProcess>
#include <QTemporaryDir>

namespace howdah::test::local_origin_test {
namespace {

class LocalOrigin : public testing::Test {
protected:
    LocalOrigin()
    {
        useHome("alice");
        QDir(folder_.path()).mkpath("repository/clusters");
    }
    void TearDown() override { qputenv("XDG_DATA_HOME", previousHome_); }

    void useHome(const QString &user) const { qputenv("XDG_DATA_HOME", folder_.filePath(user).toUtf8()); }
    [[nodiscard]] QString fileIn(const QString &checkout) const
    {
        return folder_.filePath(checkout + "/clusters/my prod.howdah");
    }
    void git(const QStringList &arguments) const
    {
        const QStringList options{"-C", folder_.filePath("repository"), "-c", "user.name=DBA",
                                  "-c", "user.email=dba@example.net",   "-c", "commit.gpgsign=false"};
        ASSERT_EQ(QProcess::execute("git", options + arguments), 0);
    }
    /// Returns the version's digest.
    QString commitRetention(int days)
    {
        project_.backup.retainDays = days;
        EXPECT_TRUE(saveProject(project_, fileIn("repository")));
        git({"init", "-q"});
        git({"add", "."});
        git({"commit", "-qm", "Change the retention"});
        return digestOf(settingsOf(sharedProject(project_)));
    }

    QTemporaryDir folder_;
    Project project_ = fullProject();
    const QByteArray previousHome_ = qgetenv("XDG_DATA_HOME");
};

TEST_F(LocalOrigin, ARevisionIsRememberedForOneFileInOneHomeDirectory)
{
    const QString file = fileIn("repository");
    ASSERT_TRUE(saveProject(project_, file));
    ASSERT_TRUE(saveProject(project_, file + ".old"));
    rememberRevision(project_.id, file, "seen");
    const ProjectOrigin alice = originOf(project_.id, file);
    EXPECT_EQ(alice.seenRevision, "seen");
    EXPECT_EQ(originOf(project_.id, file + ".old").seenRevision, "");
    EXPECT_EQ(originOf(project_.id, {}).author, alice.author);
    useHome("bob");
    EXPECT_EQ(originOf(project_.id, file).seenRevision, "");
    EXPECT_NE(originOf(project_.id, file).author, alice.author);
}

TEST_F(LocalOrigin, HasEveryCommittedVersion)
{
    const QString older = commitRetention(14);
    const QString newer = commitRetention(35);
    const ProjectOrigin origin = originOf(project_.id, fileIn("repository"));
    EXPECT_EQ(origin.versions, (QStringList{newer, older}));
    EXPECT_NE(origin.author, "pipeline");
}

TEST_F(LocalOrigin, AnUneditedShallowCloneIsAPipeline)
{
    commitRetention(14);
    commitRetention(35);
    git({"clone", "-q", "--depth=1", "file://" + folder_.filePath("repository"), folder_.filePath("run")});
    EXPECT_EQ(originOf(project_.id, fileIn("run")).author, "pipeline");
    project_.backup.retainDays = 2;
    ASSERT_TRUE(saveProject(project_, fileIn("run")));
    EXPECT_NE(originOf(project_.id, fileIn("run")).author, "pipeline");
}

} // namespace
} // namespace howdah::test::local_origin_test
