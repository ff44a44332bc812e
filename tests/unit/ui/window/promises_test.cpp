// The settings and recovery copies that earlier releases of the desktop program wrote open with all their content.

#include "core/project/file/project_file.h"
#include "tests/support/promised_fields.h"
#include "tests/support/source_path.h"
#include "ui/document/files/recent_projects.h"
#include "ui/document/files/recovery_copy.h"
#include "ui/start/fresh_switch.h"
#include "ui/theme/preferences.h"
#include "ui/window/read_only_memory.h"

#include <gtest/gtest.h>

#include <QLocale>
#include <QSettings>

namespace howdah::test::promises_test {
namespace {

using namespace ui;

/// The content of the stored sample.
RecentProject storedRecentProject(const QString &release)
{
    RecentProject entry;
    entry.path = "/home/admin/prod.howdah";
    entry.name = "prod";
    entry.software = "3 database hosts, 1 load balancer · PostgreSQL 17";
    entry.hosts = QStringList{"pg1", "192.0.2.11"};
    entry.tags = QStringList{"Monitor only"};
    entry.reachedThrough = "admin@gate.example.net";
    entry.secrets = "keychain";
    entry.state = State::Warning;
    entry.stateText = "Failover is paused";
    entry.when = QDateTime::fromString("2026-01-01T00:00:00Z", Qt::ISODate);
    entry.whenWord = WhenWord::Seen;
    entry.seen = SeenCluster{4,
                             {{"pg1", MemberRole::Leader, {}}, {"pg2", MemberRole::Replica, 8192}},
                             3,
                             2,
                             "full",
                             entry.when.addDays(-1),
                             entry.when.addDays(-7),
                             {"PostgreSQL 17.2"}};
    entry.history = {{81814, State::Problem}, {81815, State::Ok}, {81816, State::Warning}};
    if (release != "9ff8885") {
        entry.software = "PostgreSQL 17";
        entry.counts = HostCounts{3, 1};
        entry.isProduction = true;
    }
    return entry;
}

TEST(Promises, StoredRecentProjectsOpen)
{
    const QLocale previous;
    QLocale::setDefault(QLocale(QLocale::English)); // the stored state text is used only in its own language
    for (const char *release : {"9ff8885", "a35936f"}) {
        const StoredFiles files(release);
        EXPECT_TRUE(RecentProjects(files.path("howdah.conf")).all() == std::vector{storedRecentProject(release)})
            << release;
    }
    QLocale::setDefault(previous);
}

TEST(Promises, StoredSettingsOpen)
{
    const StoredFiles files("a35936f");
    const QSettings sample(files.path("howdah.conf"), QSettings::IniFormat);
    for (const QString &key : sample.allKeys())
        QSettings().setValue(key, sample.value(key));
    EXPECT_TRUE(Preferences::stored() == (Preferences{"de", 125, ThemeChoice::Dark, false, true}));
    EXPECT_TRUE(read_only::isKept(StoredFiles::projectId));
    EXPECT_FALSE(FreshSwitch().isChecked());
    for (const QString &key : sample.allKeys())
        QSettings().remove(key);
}

TEST(Promises, StoredRecoveryCopyOpens)
{
    const StoredFiles files("a35936f");
    const std::vector<RecoveredProject> found = RecoveryCopy::left(files.path("howdah/howdah/recovery"));
    ASSERT_EQ(found.size(), 1U);
    EXPECT_EQ(found[0].path.toStdString(), "/home/admin/prod.howdah");
    EXPECT_TRUE(loadProject(sourcePath("/tests/cases/promises/projects/bucket.howdah")) == found[0].project);
}

} // namespace
} // namespace howdah::test::promises_test
