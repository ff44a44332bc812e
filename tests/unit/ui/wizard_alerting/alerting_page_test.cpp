#include "ui/wizard/alerting/alerting_page.h"

#include "core/project/monitoring/monitoring.h"
#include "tests/support/ui/form_checks.h"
#include "tests/unit/ui/wizard_alerting/scenes.h"
#include "ui/wizard/alerting/alerting_choice.h"
#include "ui/wizard/alerting/alerting_dialogs.h"
#include "ui/wizard/alerting/outcome_list.h"
#include "ui/wizard/alerting/test_alert_run.h"

#include <gtest/gtest.h>

#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QTemporaryDir>

#include <algorithm>
#include <condition_variable>
#include <mutex>

namespace howdah::test {
namespace {

using ui::AlertingChoice;

int shownLabels(const QWidget &widget, const QString &text)
{
    return static_cast<int>(std::ranges::count_if(widget.findChildren<QLabel *>(), [&](const QLabel *label) {
        return label->isVisibleTo(&widget) && (label->text().contains(text) || label->accessibleName().contains(text));
    }));
}

void clickButton(const QWidget &widget, const QString &text)
{
    for (QPushButton *button : widget.findChildren<QPushButton *>()) {
        if (button->text().remove('&') == text) {
            button->click();
            return;
        }
    }
    ADD_FAILURE() << "no button " << text.toStdString();
}

struct ShownAlerting {
    explicit ShownAlerting(const Project &project, const ui::Access &access = noAccess()) : workspace(access)
    {
        furnish(workspace, project);
        storeReceiverSecrets(workspace);
        page.show();
        EXPECT_TRUE(QTest::qWaitForWindowActive(&page));
    }

    [[nodiscard]] const MonitoringSettings &monitoring() const { return workspace.document.project().monitoring; }
    void type(const QString &field, const QString &text)
    {
        ASSERT_TRUE(page.reveal(field));
        QTest::keyClick(page.focusWidget(), Qt::Key_A, Qt::ControlModifier);
        QTest::keyClick(page.focusWidget(), Qt::Key_Delete);
        QTest::keyClicks(page.focusWidget(), text);
        QTest::keyClick(page.focusWidget(), Qt::Key_Return);
    }

    ui::Workspace workspace;
    ui::AlertingPage page{workspace};
    AlertingChoice *choice = page.findChild<AlertingChoice *>();
};

Project projectWithBoth()
{
    Project project = projectWithAlerting();
    project.monitoring.scrapers = QStringList{"192.0.2.50"};
    return project;
}

TEST(AlertingPage, IsOffByDefaultAndPassingEveryChoiceChangesNothing)
{
    ShownAlerting shown(sampleProject());
    EXPECT_EQ(shown.choice->currentIndex(), AlertingChoice::None);
    EXPECT_FALSE(shown.page.reveal("monitoring.email.to"));
    for (const int entry : {AlertingChoice::Deployed, AlertingChoice::Own, AlertingChoice::Both}) {
        QTest::keyClick(shown.choice, Qt::Key_Down);
        EXPECT_EQ(shown.choice->currentIndex(), entry);
    }
    QTest::keyClick(shown.choice, Qt::Key_Home);
    EXPECT_TRUE(shown.workspace.document.project() == sampleProject());
}

TEST(AlertingPage, AChoiceRemovesUnusedSettingsAndReturningRestoresThem)
{
    ShownAlerting shown(projectWithBoth());
    ASSERT_EQ(shown.choice->currentIndex(), AlertingChoice::Both);
    QTest::keyClick(shown.choice, Qt::Key_Up);
    EXPECT_FALSE(shown.monitoring().prometheus || hasReceiver(shown.monitoring()));
    EXPECT_EQ(shown.monitoring().scrapers.size(), 1);
    QTest::keyClick(shown.choice, Qt::Key_Up);
    EXPECT_TRUE(shown.monitoring() == projectWithAlerting().monitoring);
    QTest::keyClick(shown.choice, Qt::Key_Up);
    EXPECT_TRUE(shown.monitoring() == sampleProject().monitoring);
    QTest::keyClick(shown.choice, Qt::Key_End);
    EXPECT_TRUE(shown.monitoring() == projectWithBoth().monitoring);
}

TEST(AlertingPage, UndoRestoresTheChoiceAndAnotherProjectInheritsNothing)
{
    ShownAlerting shown(projectWithAlerting());
    QTest::keyClick(shown.choice, Qt::Key_Down);
    shown.workspace.document.undoStack()->undo();
    EXPECT_EQ(shown.choice->currentIndex(), AlertingChoice::Deployed);
    EXPECT_TRUE(shown.monitoring() == projectWithAlerting().monitoring);

    QTest::keyClick(shown.choice, Qt::Key_Down);
    shown.workspace.reset(sampleProject(), {}, false);
    EXPECT_EQ(shown.choice->currentIndex(), AlertingChoice::None);
    QTest::keyClick(shown.choice, Qt::Key_Down);
    EXPECT_FALSE(hasReceiver(shown.monitoring()));
}

TEST(AlertingPage, TheScrapersFieldStaysWhileItIsEmptied)
{
    ShownAlerting shown(projectWithBoth());
    shown.type("monitoring.scrapers", "");
    EXPECT_EQ(shown.choice->currentIndex(), AlertingChoice::Both);
    EXPECT_EQ(shownLabels(shown.page, "until you enter its address"), 1);
    shown.type("monitoring.scrapers", "192.0.2.7, prometheus");
    EXPECT_EQ(shown.monitoring().scrapers, (QStringList{"192.0.2.7", "prometheus"}));
    EXPECT_EQ(shownLabels(shown.page, "is not an IP address"), 1);
}

TEST(AlertingPage, ADeletedScraperDoesNotReturn)
{
    ShownAlerting shown(projectWithBoth());
    QTest::keyClick(shown.choice, Qt::Key_Up);
    shown.type("monitoring.scrapers", "");
    QTest::keyClick(shown.choice, Qt::Key_End);
    EXPECT_EQ(shown.monitoring().scrapers, QStringList());
}

TEST(AlertingPage, EverySettingIsEditable)
{
    ShownAlerting shown(projectWithBoth());
    QStringList keys = QString("scrapers hosts retain_days retain_mb email.to email.from email.server email.port "
                               "email.user email.tls webhook slack pagerduty heartbeat ca_file ports.node ports.etcd "
                               "ports.haproxy ports.prometheus ports.alertmanager")
                           .split(' ');
    for (QString &key : keys)
        key.prepend("monitoring.");
    expectEditable(shown.page, shown.workspace.document, keys);
}

TEST(AlertingPage, AUrlGoesToTheSecretsAndIsValidated)
{
    ShownAlerting shown(projectWithAlerting());
    shown.type(secret_name::heartbeatUrl, "no-url");
    EXPECT_TRUE(shown.workspace.vault.secrets().value(secret_name::heartbeatUrl) == Secret(QByteArray("no-url")));
    EXPECT_TRUE(shown.workspace.document.project() == projectWithAlerting());
    const std::optional<Error> error = receiverSecretError(secret_name::heartbeatUrl, Secret(QByteArray("no-url")));
    ASSERT_TRUE(error);
    EXPECT_EQ(shownLabels(shown.page, error->what.right(12)), 1);
}

TEST(AlertingPage, NoAlertingIsAChoiceThatTheUserMakes)
{
    Project project = sampleProject();
    project.monitoring = {};
    ShownAlerting shown(project);
    EXPECT_EQ(shown.choice->currentIndex(), -1);
    QTest::keyClick(shown.choice, Qt::Key_Down);
    EXPECT_TRUE(shown.monitoring().isDeclined);
}

TEST(AlertingPage, ReceiversWithoutPrometheusStayEditable)
{
    Project project = projectWithAlerting();
    project.monitoring.prometheus = false;
    project.monitoring.isDeclined = true;
    ShownAlerting shown(project);
    EXPECT_EQ(shownLabels(shown.page, "or remove the receivers"), 1);
    EXPECT_TRUE(shown.page.reveal("monitoring.email.to"));
    QTest::keyClick(shown.choice, Qt::Key_Down);
    EXPECT_TRUE(shown.monitoring() == projectWithAlerting().monitoring);
}

TEST(AlertingPage, AClusterThatHowdahDidNotSetUpHasNoChoice)
{
    Project project = sampleProject();
    project.patroni.foreign.unit = "patroni.service";
    const ShownAlerting shown(project);
    EXPECT_FALSE(shown.choice->isEnabled());
    EXPECT_EQ(shownLabels(shown.page, "Not available"), 1);
}

TEST(AlertingPage, EmailAndHeartbeatFitALaptopScreen)
{
    ShownAlerting shown(projectWithAlerting());
    EXPECT_EQ(scrollRange(shown.page), 0);
}

TEST(AlertingPage, ShowingAProjectChangesNothing)
{
    expectShowingChangesNothing<ui::AlertingPage>();
}

TEST(TestAlert, AnUnreachableHostFailsEveryReceiverUntilASecretChanges)
{
    ShownAlerting shown(projectWithAlerting());
    clickButton(shown.page, "Send a test alert");
    ASSERT_TRUE(waitUntil([&] { return shown.page.testAlert().outcome().has_value(); }));
    EXPECT_EQ(shownLabels(shown.page, "E-mail from lb1: failed"), 1);
    EXPECT_EQ(shownLabels(shown.page, "Heartbeat from lb1: failed"), 1);
    EXPECT_EQ(shownLabels(shown.page, "No response from lb1"), 1);
    shown.workspace.document.edit("Port", {}, [](Project &project) { project.postgres.port = 5433; });
    EXPECT_TRUE(shown.page.testAlert().outcome().has_value());
    shown.type(secret_name::smtpPassword, "corrected");
    EXPECT_EQ(shownLabels(shown.page, "from lb1: failed"), 0);
}

TEST(TestAlert, IsRefusedInReadOnlyModeAndWithIncompleteSettings)
{
    ShownAlerting shown(projectWithAlerting());
    const auto isRefusedWith = [&](const QString &text) {
        shown.page.testAlert().start();
        return !shown.page.testAlert().isRunning()
               && shownLabels(*shown.page.findChild<ui::OutcomeList *>(), text) == 1;
    };
    shown.workspace.setReadOnly(true);
    EXPECT_TRUE(isRefusedWith("Read-only"));
    shown.workspace.setReadOnly(false);
    shown.workspace.vault.set(secret_name::smtpPassword, Secret());
    EXPECT_TRUE(isRefusedWith("Missing: password of SMTP user"));
    shown.type("monitoring.email.server", "");
    EXPECT_TRUE(isRefusedWith("no SMTP server"));
}

TEST(TestAlert, CanBeStopped)
{
    ui::Access access = noAccess();
    access.connect = [](const HostAddress &, std::stop_token stop) -> Result<std::unique_ptr<Transport>> {
        std::mutex mutex;
        std::unique_lock lock(mutex);
        std::condition_variable_any().wait(lock, stop, [] { return false; });
        return fail(ErrorKind::Cancelled, QStringLiteral("cancelled"));
    };
    ShownAlerting shown(projectWithAlerting(), access);
    clickButton(shown.page, "Send a test alert");
    ASSERT_TRUE(shown.page.testAlert().isRunning());
    clickButton(shown.page, "Stop");
    ASSERT_TRUE(waitUntil([&] { return !shown.page.testAlert().isRunning(); }));
    EXPECT_FALSE(shown.page.testAlert().outcome().has_value());
}

TEST(MonitoringExportDialog, WritesTheFilesOrShowsTheCause)
{
    Project project = projectWithBoth();
    project.security.tls = false;
    const auto workspace = workspaceFor(project);
    const QTemporaryDir folder;
    ui::MonitoringExportDialog dialog(*workspace);
    dialog.findChild<QLineEdit *>()->setText(folder.filePath("out"));
    clickButton(dialog, "Export");
    const QFileInfoList files = QDir(folder.filePath("out")).entryInfoList(QDir::Files);
    ASSERT_FALSE(files.isEmpty());
    EXPECT_EQ(shownLabels(dialog, "Saved "), files.size());
    dialog.findChild<QLineEdit *>()->setText(files.first().filePath()); // a file, not a directory
    clickButton(dialog, "Export");
    EXPECT_EQ(shownLabels(dialog, "The export failed"), 1);
}

} // namespace
} // namespace howdah::test
