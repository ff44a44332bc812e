#include "ui/wizard/postgres/postgres_page.h"

#include "core/project/availability/failover_preset.h"
#include "tests/support/ui/form_checks.h"
#include "tests/support/ui/samples.h"
#include "ui/document/open_checks.h"
#include "ui/widgets/forms/fold.h"

#include <gtest/gtest.h>

#include <QApplication>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSpinBox>
#include <QTableView>
#include <QTest>
#include <QWheelEvent>

namespace howdah::test {
namespace {

using ui::PostgresPage;

struct Shown {
    std::unique_ptr<ui::Workspace> workspace;
    std::unique_ptr<PostgresPage> page;

    explicit Shown(const Project &project) : workspace(workspaceFor(project))
    {
        page = std::make_unique<PostgresPage>(*workspace);
        page->resize(1200, 780);
        page->show();
        static_cast<void>(QTest::qWaitForWindowExposed(page.get()));
    }
    [[nodiscard]] const Project &project() const { return workspace->document.project(); }
    template <typename Editor> [[nodiscard]] Editor *editor(const char *field) const
    {
        for (const ui::Form *form : page->findChildren<ui::Form *>()) {
            if (QWidget *found = form->editor(QLatin1String(field)))
                return qobject_cast<Editor *>(found->focusProxy() != nullptr ? found->focusProxy() : found);
        }
        return nullptr;
    }
    template <typename Button> [[nodiscard]] Button *button(const QString &text) const
    {
        for (Button *one : page->findChildren<Button *>()) {
            if (one->text() == text && one->isVisible())
                return one;
        }
        return nullptr;
    }
    [[nodiscard]] bool says(const QString &text) const
    {
        for (const QLabel *label : page->findChildren<QLabel *>()) {
            if (label->isVisibleTo(page.get()) && label->text().contains(text))
                return true;
        }
        return false;
    }
};

TEST(PostgresPage, TypingAValueIsOneStepOfUndo)
{
    const Shown shown(sampleProject());
    auto *parent = shown.editor<QLineEdit>("postgres.data_parent");
    ASSERT_NE(parent, nullptr);
    parent->selectAll();
    QTest::keyClicks(parent, "/srv");
    EXPECT_EQ(shown.project().postgres.dataParent, "/srv");
    shown.workspace->document.undoStack()->undo();
    EXPECT_EQ(shown.project().postgres.dataParent, "/data1");
    EXPECT_EQ(parent->text(), "/data1");
}

TEST(PostgresPage, APresetSetsItsValuesAndAnEditedValueIsCustom)
{
    const Shown shown(sampleProject());
    auto *preset = shown.editor<QComboBox>("patroni.failover_preset");
    EXPECT_EQ(shown.editor<QSpinBox>("patroni.ttl")->value(), 20) << "the effective value";
    QTest::keyClick(preset, Qt::Key_Down);
    EXPECT_EQ(presetOf(shown.project().patroni), FailoverPreset::Fast);
    EXPECT_TRUE(preset->currentText().contains("15 to 30 s"));
    EXPECT_FALSE(shown.editor<QSpinBox>("patroni.ttl")->isVisible());

    QTest::keyClick(preset, Qt::Key_End);
    EXPECT_EQ(presetOf(shown.project().patroni), FailoverPreset::Fast) << "Custom only opens the values";
    EXPECT_TRUE(shown.editor<QSpinBox>("patroni.ttl")->isVisible());
    QTest::keyClick(preset, Qt::Key_Home);
    shown.editor<QSpinBox>("patroni.primary_start_timeout")->setValue(-1);
    EXPECT_EQ(shown.project().patroni.primaryStartTimeout, std::nullopt);
    EXPECT_EQ(shown.project().patroni.ttl, 20) << "the other times stay as they were shown";
    EXPECT_EQ(preset->currentText(), "Custom");
}

TEST(PostgresPage, TurningSynchronousModeOffClearsWhatRequiresIt)
{
    Project project = sampleProject();
    project.patroni.synchronousMode = SynchronousMode::On;
    project.patroni.quorumCommit = QuorumCommit::On;
    project.patroni.synchronousNodeCount = 2;
    const Shown shown(project);
    expectEditable(*shown.page, shown.workspace->document,
                   {"patroni.quorum_commit", "patroni.synchronous_node_count", "patroni.failsafe_mode"});
    QTest::keyClick(shown.editor<QComboBox>("patroni.synchronous_mode"), Qt::Key_Home);
    EXPECT_EQ(shown.project().patroni.quorumCommit, QuorumCommit::Automatic);
    EXPECT_EQ(shown.project().patroni.synchronousNodeCount, std::nullopt);
}

TEST(PostgresPage, AChangeElsewhereLeavesTheCursorAlone)
{
    const Shown shown(sampleProject());
    auto *parent = shown.editor<QLineEdit>("postgres.data_parent");
    parent->setFocus();
    parent->setText("/orders");
    parent->setCursorPosition(4);
    shown.workspace->document.edit("Port", {}, [](Project &project) { project.postgres.port = 5433; });
    EXPECT_EQ(parent->cursorPosition(), 4);
    QTest::keyClicks(parent, "x");
    EXPECT_EQ(shown.project().postgres.dataParent, "/ordxers");
}

TEST(PostgresPage, ABlankAtTheEndStaysWhileOneTypes)
{
    const Shown shown(sampleProject());
    auto *networks = shown.editor<QLineEdit>("postgres.client_networks");
    ASSERT_NE(networks, nullptr);
    networks->end(false);
    QTest::keyClicks(networks, ", ");
    EXPECT_EQ(networks->text(), "10.2.0.0/16, ");
    QTest::keyClicks(networks, "10.3.0.0/16");
    EXPECT_EQ(shown.project().postgres.clientNetworks, (QStringList{"10.2.0.0/16", "10.3.0.0/16"}));
}

TEST(PostgresPage, AnotherProjectIsShownWhole)
{
    const Shown shown(sampleProject());
    Project other = newProject();
    other.postgres.dataParent = "/other";
    other.patroni.ttl = 45;
    shown.workspace->document.reset(other, {});
    EXPECT_EQ(shown.editor<QLineEdit>("postgres.data_parent")->text(), "/other");
    EXPECT_EQ(shown.editor<QSpinBox>("patroni.ttl")->value(), 45);
}

TEST(PostgresPage, FindingsStandAtTheirFields)
{
    const Shown shown(brokenProject());
    EXPECT_TRUE(shown.says("\"10.2.0.0/33\" is not a valid network"));
    EXPECT_TRUE(shown.says("less than Patroni's minimum"));
}

TEST(PostgresPage, TheDataDirectoryFollowsFromWhatIsKnown)
{
    const Shown shown(sampleProject());
    EXPECT_TRUE(shown.says("Full path: /data1/data_prod"));
    shown.workspace->document.edit("Place", {}, [](Project &project) { project.postgres.dataParent.clear(); });
    EXPECT_TRUE(shown.says("in the home directory of the postgres user"));
    answerAll(*shown.workspace);
    EXPECT_TRUE(shown.says("Full path: /var/lib/postgresql/data_prod"));
}

TEST(PostgresPage, TheRepositorysFieldsAreSeenWithTheirSource)
{
    const Shown shown(sampleProject());
    auto *definition = shown.editor<QPlainTextEdit>("packages.repository.definition");
    EXPECT_FALSE(definition->isVisible());
    shown.workspace->document.edit("Source", {},
                                   [](Project &project) { project.packages.source = PackageSource::Custom; });
    EXPECT_TRUE(definition->isVisible());
}

TEST(PostgresPage, AHostThatIsNoMemberStaysTheFirstLeaderUntilItIsChanged)
{
    Project project = sampleProject();
    project.postgres.firstLeader = "lb1";
    const Shown shown(project);
    auto *leader = shown.editor<QComboBox>("postgres.first_leader");
    EXPECT_EQ(leader->currentData().toString(), "lb1");
    EXPECT_TRUE(shown.says("does not have the postgres role"));
}

TEST(PostgresPage, AFieldIsRevealedByItsName)
{
    const Shown shown(sampleProject());
    shown.page->activateWindow();
    EXPECT_TRUE(shown.page->reveal("postgres.client_networks[1]"));
    EXPECT_TRUE(shown.editor<QLineEdit>("postgres.client_networks")->hasFocus());
    EXPECT_FALSE(shown.page->reveal("haproxy.stats_bind"));
}

TEST(PostgresPage, TheWheelChangesNothingThatIsOnlyPassed)
{
    const Shown shown(sampleProject());
    auto *ttl = shown.editor<QSpinBox>("patroni.ttl");
    ttl->clearFocus();
    QWheelEvent wheel(QPointF(5, 5), ttl->mapToGlobal(QPointF(5, 5)), {}, {0, 120}, Qt::NoButton, Qt::NoModifier,
                      Qt::NoScrollPhase, false);
    QApplication::sendEvent(ttl, &wheel);
    EXPECT_EQ(shown.project().patroni.ttl, 30);
}

TEST(PostgresPage, FitsALaptopScreen)
{
    Project usual = sampleProject();
    usual.postgres.databases.resize(1);
    const Shown shown(usual);
    answerAll(*shown.workspace);
    EXPECT_EQ(scrollRange(*shown.page), 0) << "with PostGIS and TimescaleDB";
    shown.workspace->document.edit("Empty", {}, [](Project &project) { project.postgres = {}; });
    EXPECT_EQ(scrollRange(*shown.page), 0) << "with the messages of a new project";
}

TEST(PostgresPage, AFoldOpensForANonDefaultValueAndOnlyTheUserClosesIt)
{
    const Shown shown(sampleProject());
    ui::ProjectDocument &document = shown.workspace->document;
    const auto *ttl = shown.editor<QSpinBox>("patroni.ttl");
    EXPECT_FALSE(foldTitled(*shown.page, "Advanced settings")->isChecked());
    document.edit("ttl", {}, [](Project &project) { project.patroni.ttl = 45; });
    EXPECT_TRUE(ttl->isVisible());
    EXPECT_FALSE(shown.editor<QLineEdit>("packages.proxy")->isVisible()) << "other topics stay closed";
    document.undoStack()->undo();
    EXPECT_TRUE(ttl->isVisible());
    document.undoStack()->redo();
    foldTitled(*shown.page, "Failover")->click();
    document.edit("Other", {}, [](Project &project) { project.postgres.dataParent = "/srv"; });
    EXPECT_FALSE(ttl->isVisible());
    document.edit("ttl", {}, [](Project &project) { project.patroni.ttl = 5; });
    EXPECT_TRUE(ttl->isVisible()) << "a problem opens it again";
}

TEST(PostgresPage, ARevealedFieldIsUnfoldedAndInView)
{
    const Shown shown(sampleProject());
    shown.page->resize(laptopPage);
    settle();
    ASSERT_TRUE(shown.page->reveal("os.time_sync"));
    settle();
    EXPECT_FALSE(shown.editor<QCheckBox>("os.time_sync")->visibleRegion().isEmpty());
}

TEST(PostgresPage, ShowsTheVersionThatTheHostsWouldInstall)
{
    const Shown shown(sampleProject());
    const auto *version = shown.editor<QComboBox>("postgres.version");
    EXPECT_EQ(version->currentText(), "Automatic");
    answerAll(*shown.workspace);
    EXPECT_EQ(version->currentText(), "17 (automatic)");
    HostFacts older = *shown.workspace->knowledge.facts("pg3");
    older.os.versionId = "12";
    shown.workspace->knowledge.setAnswer("pg3", older);
    EXPECT_EQ(version->currentText(), "Automatic (hosts differ: 17, 15)");
    EXPECT_FALSE(shown.workspace->document.isModified());
}

TEST(PostgresPage, AVersionThatTheDistributionLacksIsFlagged)
{
    Project project = sampleProject();
    project.postgres.version = 15;
    const Shown shown(project);
    const auto isFlagged = [&] {
        return std::ranges::count(ui::findingsWithHosts(*shown.workspace), "package-missing", &Finding::rule) == 1;
    };
    EXPECT_FALSE(isFlagged());
    answerAll(*shown.workspace);
    EXPECT_TRUE(isFlagged());
    shown.workspace->document.edit({}, {}, [](Project &edited) { edited.packages.source = PackageSource::Pgdg; });
    EXPECT_FALSE(isFlagged());
}

TEST(PostgresPage, OffersThePrivateSubnetOfTheHosts)
{
    Project project = sampleProject();
    project.hosts[1].address = "203.0.113.5";
    const Shown shown(project);
    for (const char *host : {"pg1", "pg2"}) {
        HostFacts facts;
        facts.subnets = {"172.17.0.0/16", "10.1.0.0/24", "203.0.113.0/24"};
        shown.workspace->knowledge.setAnswer(host, facts);
    }
    EXPECT_FALSE(shown.workspace->document.isModified());
    auto *offer = shown.button<QPushButton>("Add 10.1.0.0/24");
    ASSERT_NE(offer, nullptr);
    offer->click();
    EXPECT_EQ(shown.editor<QLineEdit>("postgres.client_networks")->text(), "10.2.0.0/16, 10.1.0.0/24");
    EXPECT_FALSE(offer->isEnabled());
}

TEST(PostgresPage, ShowsWhatPostgisCreatesAndLetsTheUserExcludeIt)
{
    const Shown shown(sampleProject());
    shown.button<QAbstractButton>("Advanced settings")->click();
    for (ui::Fold *fold : shown.page->findChildren<ui::Fold *>())
        fold->setChecked(fold->isChecked() || fold->text() == "PostGIS");
    auto *fuzzy = shown.button<QCheckBox>("fuzzystrmatch");
    auto *geocoder = shown.button<QCheckBox>("postgis_tiger_geocoder");
    ASSERT_TRUE(fuzzy != nullptr && geocoder != nullptr);
    fuzzy->click();
    EXPECT_FALSE(geocoder->isChecked());
    EXPECT_EQ(shown.project().postgres.postgisExclude, (QStringList{"fuzzystrmatch", "postgis_tiger_geocoder"}));
    geocoder->click();
    EXPECT_TRUE(fuzzy->isChecked());
    EXPECT_TRUE(shown.project() == sampleProject());
    shown.button<QCheckBox>("PostGIS")->click();
    EXPECT_FALSE(fuzzy->isVisible());
}

TEST(PostgresPage, NamesTheTimescaleEdition)
{
    const Shown shown(sampleProject());
    EXPECT_TRUE(shown.says("Apache 2 Edition"));
    shown.workspace->document.edit("Source", {},
                                   [](Project &project) { project.packages.source = PackageSource::Custom; });
    EXPECT_FALSE(shown.says("Apache 2 Edition"));
}

TEST(PostgresPage, EveryKeyIsEditable)
{
    Project project = sampleProject();
    project.packages.source = PackageSource::Custom;
    project.os.upgrade = true;
    const Shown shown(project);
    expectEditable(*shown.page, shown.workspace->document,
                   QString("postgres.version postgres.first_leader postgres.data_parent postgres.client_networks "
                           "postgres.data_checksums postgres.locale postgres.extensions postgres.postgis_exclude "
                           "packages.source packages.repository.definition packages.repository.key_file "
                           "packages.repository.names packages.repository.bin_dir packages.repository.user "
                           "packages.proxy packages.folder packages.extra patroni.synchronous_mode "
                           "patroni.maximum_lag_on_failover patroni.ttl patroni.loop_wait patroni.retry_timeout "
                           "os.upgrade os.allow_reboot os.time_sync")
                       .split(' '));

    auto *databases = shown.editor<QTableView>("postgres.databases");
    ASSERT_TRUE(shown.page->reveal("postgres.databases"));
    QTest::mouseClick(databases->viewport(), Qt::LeftButton, {},
                      databases->visualRect(databases->model()->index(0, 0)).center());
    ASSERT_NE(databases->findChild<QLineEdit *>(), nullptr) << "one click opens the editor";
}

TEST(PostgresPage, ShowingAProjectChangesNothing)
{
    expectShowingChangesNothing<PostgresPage>();
}

} // namespace
} // namespace howdah::test
