#include "ui/window/main_window.h"

#include "core/cluster/journal/served_mark.h"
#include "core/project/file/project_file.h"
#include "core/workflow/deploy/deploy_workflow.h"
#include "tests/support/ui/asked_questions.h"
#include "tests/support/ui/samples.h"
#include "tests/unit/ui/window/main_window_fixture.h"
#include "ui/document/files/recent_projects.h"
#include "ui/document/questions/question_stack.h"
#include "ui/monitor/monitor_actions.h"
#include "ui/monitor/monitor_page.h"
#include "ui/start/start_page.h"
#include "ui/widgets/inline_question.h"
#include "ui/wizard/review/review_page.h"

#include <gtest/gtest.h>

#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QMenuBar>
#include <QMessageBox>
#include <QPointer>
#include <QPushButton>
#include <QTabBar>
#include <QTemporaryDir>
#include <QTest>
#include <QToolButton>

#include <thread>

namespace howdah::test {
namespace {

QAbstractButton *discardButton(const QMessageBox &box)
{
    const QList<QAbstractButton *> buttons = box.buttons();
    return *std::ranges::find(buttons, QMessageBox::DestructiveRole, [&](auto *one) { return box.buttonRole(one); });
}

using ui::MainWindow;
using MainWindowTest = MainWindowFixture;

TEST_F(MainWindowTest, BeginsWithoutAProject)
{
    EXPECT_FALSE(window_.hasProject());
    EXPECT_EQ(window_.windowTitle(), "Howdah");
    EXPECT_FALSE(action("Save")->isEnabled());
}

TEST_F(MainWindowTest, OpensAProjectAndShowsItsName)
{
    const QString path = folder_.filePath("prod.howdah");
    ASSERT_TRUE(saveProject(sampleProject(), path));
    window_.openProject(path);
    EXPECT_TRUE(window_.hasProject());
    EXPECT_TRUE(window_.windowTitle().startsWith("prod"));
    EXPECT_FALSE(window_.isWindowModified());
    window_.workspace().document.edit("Port", {}, [](Project &project) { project.postgres.port = 5444; });
    EXPECT_TRUE(window_.isWindowModified());
    action("Undo")->trigger();
    EXPECT_FALSE(window_.isWindowModified());
}

TEST_F(MainWindowTest, AClusterThatWasSeenToRunOpensOnMonitor)
{
    const QString path = folder_.filePath("orders.howdah");
    ASSERT_TRUE(saveProject(sampleProject(), path));
    ui::RecentProject entry = ui::describeProject(sampleProject(), path);
    entry.whenWord = ui::WhenWord::Seen;
    entry.seen = ui::SeenCluster{};
    entry.seen->members = {{"pg1", MemberRole::Leader, {}}};
    recent_.add(entry);
    window_.openProject(path);
    EXPECT_TRUE(window_.findChild<ui::MonitorPage *>()->isVisible());
    EXPECT_EQ(ui::statusOf(ui::Step::Deploy, window_.workspace()).line, "deployed earlier");
}

TEST_F(MainWindowTest, AClusterThatTheCommandLineDeployedOpensOnMonitor)
{
    Project project = sampleProject();
    project.id = newProject().id;
    const QString path = folder_.filePath("orders.howdah");
    ASSERT_TRUE(saveProject(project, path));
    EXPECT_FALSE(isMarkedAsServed(project.id));
    markAsServed(project.id);
    window_.openProject(path);
    EXPECT_TRUE(window_.findChild<ui::MonitorPage *>()->isVisible());
    EXPECT_EQ(ui::statusOf(ui::Step::Deploy, window_.workspace()).line, "deployed earlier");
}

TEST_F(MainWindowTest, AFileThatCannotBeReadIsSaidAndNothingIsLost)
{
    const QString path = folder_.filePath("broken.howdah");
    QFile file(path);
    ASSERT_TRUE(file.open(QIODevice::WriteOnly));
    file.write("format: 1\ncluster: [\n");
    file.close();
    window_.openProject(path);
    EXPECT_FALSE(window_.hasProject());
    EXPECT_TRUE(waitUntil([&] {
        const auto notices = window_.findChildren<ui::InlineQuestion *>();
        return std::any_of(notices.begin(), notices.end(), [](const ui::InlineQuestion *notice) {
            return notice->isVisible() && notice->accessibleName().contains("broken.howdah");
        });
    }));
}

TEST_F(MainWindowTest, UnsavedChangesAreAskedAboutBeforeItCloses)
{
    window_.begin(sampleProject());
    window_.workspace().document.edit("Port", {}, [](Project &project) { project.postgres.port = 5444; });
    window_.close();
    EXPECT_TRUE(window_.isVisible());
    auto *question = window_.findChild<QMessageBox *>();
    ASSERT_NE(question, nullptr);
    question->button(QMessageBox::Cancel)->click();
    EXPECT_TRUE(window_.isVisible());
    window_.close();
    for (QMessageBox *box : window_.findChildren<QMessageBox *>()) {
        if (box->isVisible())
            discardButton(*box)->click();
    }
    EXPECT_TRUE(waitUntil([&] { return !window_.isVisible(); }));
}

TEST_F(MainWindowTest, SavingAsksBeforeItLosesWhatAnotherProgramWrote)
{
    const QString path = folder_.filePath("shop.howdah");
    Project other = sampleProject();
    ASSERT_TRUE(saveProject(other, path));
    window_.openProject(path);
    window_.workspace().document.edit("Port", {}, [](Project &project) { project.postgres.port = 5444; });
    other.postgres.port = 6000;
    ASSERT_TRUE(saveProject(other, path));
    const auto press = [&](QMessageBox::ButtonRole role) {
        action("Save")->trigger();
        auto *question = window_.findChild<QMessageBox *>();
        ASSERT_NE(question, nullptr);
        for (QAbstractButton *button : question->buttons()) {
            if (question->buttonRole(button) == role)
                button->click();
        }
        ASSERT_TRUE(waitUntil([&] { return window_.findChild<QMessageBox *>() == nullptr; }));
    };
    press(QMessageBox::RejectRole);
    EXPECT_EQ(loadProject(path)->postgres.port, 6000);
    press(QMessageBox::DestructiveRole);
    EXPECT_EQ(loadProject(path)->postgres.port, 5444);
}

TEST_F(MainWindowTest, LinesThatNobodyUnderstandsKeepNobodyOutAndAreNotLostUnasked)
{
    const QString path = folder_.filePath("shop.howdah");
    const auto writeFile = [&](const QByteArray &more) {
        QFile file(path);
        ASSERT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(formatProject(sampleProject()) + more);
    };
    writeFile("pooler: {grafana: true}\n");
    window_.openProject(path);
    const ui::ProjectDocument &document = window_.workspace().document;
    EXPECT_EQ(document.project(), sampleProject());
    EXPECT_TRUE(document.hasProblems()) << "it could be deployed";
    action("Save")->trigger();
    auto *question = window_.findChild<QMessageBox *>();
    ASSERT_NE(question, nullptr);
    EXPECT_TRUE(question->informativeText().contains("pooler")) << question->informativeText().toStdString();
    question->button(QMessageBox::Cancel)->click();

    // Corrected in an editor, without a change of the project.
    writeFile({});
    const auto button = [&](const char *text) -> QPushButton * {
        for (QPushButton *one : window_.findChildren<QPushButton *>()) {
            if (one->isVisible() && one->text().remove('&') == text)
                return one;
        }
        return nullptr;
    };
    ASSERT_TRUE(waitUntil([&] { return button("Reload") != nullptr; }));
    button("Reload")->click();
    EXPECT_TRUE(document.passedOver().empty());
}

TEST_F(MainWindowTest, GivingUpChangesCountsForOneClosingOnly)
{
    window_.begin(sampleProject());
    window_.workspace().document.edit("Port", {}, [](Project &project) { project.postgres.port = 5444; });
    window_.close();
    auto *question = window_.findChild<QMessageBox *>();
    ASSERT_NE(question, nullptr);
    discardButton(*question)->click();
    ASSERT_TRUE(waitUntil([&] { return !window_.isVisible(); }));
    window_.show();
    window_.close();
    EXPECT_TRUE(window_.isVisible());
}

TEST_F(MainWindowTest, AProjectWhoseHostsAreStillBeingCheckedClosesWithoutAQuestion)
{
    ui::Access silent = noAccess();
    silent.connect = [](const HostAddress &host, std::stop_token stop) -> Result<std::unique_ptr<Transport>> {
        while (!stop.stop_requested())
            std::this_thread::sleep_for(std::chrono::milliseconds(1));
        return fail(ErrorKind::Cancelled, QStringLiteral("No response from %1").arg(host.name));
    };
    MainWindow window(silent, recent_);
    window.show();
    window.begin(sampleProject());
    window.workspace().check.startFacts(sampleProject());
    ASSERT_TRUE(window.workspace().check.isRunning());
    action(window, "Close project")->trigger();
    EXPECT_TRUE(waitUntil([&] { return !window.hasProject(); }));
    EXPECT_TRUE(window.findChildren<QMessageBox *>().isEmpty());
    EXPECT_FALSE(window.workspace().isBusy());
    EXPECT_FALSE(window.workspace().knowledge.answer("pg1").when.isValid());
}

TEST_F(MainWindowTest, ReadOnlyIsKeptForEachProject)
{
    const auto isOn = [](MainWindow &window) { return window.findChild<QToolButton *>("readOnly")->isChecked(); };
    const Project project = sampleProject();
    window_.begin(project);
    ASSERT_FALSE(isOn(window_));
    window_.findChild<QToolButton *>("readOnly")->click();
    EXPECT_TRUE(isOn(window_));
    MainWindow second(noAccess(), recent_);
    second.begin(project);
    EXPECT_TRUE(isOn(second));
    window_.findChild<QToolButton *>("readOnly")->toggle(); // as a screen reader does
    MainWindow third(noAccess(), recent_);
    third.begin(project);
    EXPECT_FALSE(isOn(third));
}

TEST_F(MainWindowTest, ASecondProjectWantsAWindowOfItsOwn)
{
    window_.begin(sampleProject());
    QString wanted = "none";
    QObject::connect(&window_, &MainWindow::windowWanted, &window_, [&](const QString &path) { wanted = path; });
    window_.openProject("/elsewhere/other.howdah");
    EXPECT_EQ(wanted, "/elsewhere/other.howdah");
}

TEST_F(MainWindowTest, AnotherNewProjectWantsAWindowToo)
{
    window_.begin(sampleProject());
    QList<bool> imports;
    QObject::connect(&window_, &MainWindow::newProjectWanted, &window_, [&](bool import) { imports << import; });
    window_.importProject();
    EXPECT_EQ(imports, QList<bool>{true});
}

TEST_F(MainWindowTest, AFileOpenedReadOnlyIsNotDeployed)
{
    const QString path = folder_.filePath("prod.howdah");
    ASSERT_TRUE(saveProject(sampleProject(), path));
    window_.findChild<ui::StartPage *>()->openReadOnlyRequested(path);
    ASSERT_TRUE(window_.hasProject());
    auto compared = std::make_shared<ui::ComparedPlan>();
    compared->project = window_.workspace().document.project();
    Q_EMIT window_.findChild<ui::ReviewPage *>()->verificationRequested(compared);
    EXPECT_FALSE(window_.workspace().deployment.isRunning());
    EXPECT_EQ(window_.workspace().deployment.compared(), nullptr);
    const auto notices = window_.findChildren<ui::InlineQuestion *>();
    EXPECT_TRUE(std::any_of(notices.begin(), notices.end(), [](const ui::InlineQuestion *notice) {
        return notice->accessibleName().contains("Cannot deploy in read-only mode");
    }));
}

TEST_F(MainWindowTest, AProjectIsAFileBeforeItIsDeployed)
{
    window_.begin(sampleProject());
    auto compared = std::make_shared<ui::ComparedPlan>();
    compared->project = window_.workspace().document.project();
    compared->workflow = std::make_shared<DeployWorkflow>(window_.workspace().vault.store());
    Q_EMIT window_.findChild<ui::ReviewPage *>()->verificationRequested(compared);
    auto *dialog = window_.findChild<QFileDialog *>();
    ASSERT_NE(dialog, nullptr);
    EXPECT_EQ(window_.workspace().deployment.compared(), nullptr);
    const QString path = folder_.filePath("sample.howdah");
    Q_EMIT dialog->fileSelected(path);
    EXPECT_TRUE(QFile::exists(path));
    dialog->close();
}

TEST_F(MainWindowTest, QuestionsOfWorkersAreAnsweredOnEveryPage)
{
    window_.begin(sampleProject());
    AskedQuestions questions(window_.workspace());
    questions.secret("pg1", "sudo password for deploy");
    for (const ui::Step step : ui::allSteps) {
        window_.goTo(step);
        EXPECT_TRUE(waitUntil([&] { return visibleQuestions() == 1; })) << ui::title(step).toStdString();
    }
    window_.showMonitor();
    EXPECT_TRUE(waitUntil([&] { return visibleQuestions() == 1; }));
    for (auto *field : window_.findChildren<QLineEdit *>("secret")) {
        if (field->isVisible()) {
            QTest::keyClicks(field, "tr0ub4dor");
            QTest::keyClick(field, Qt::Key_Return);
        }
    }
    EXPECT_EQ(questions.given(0), Secret(QByteArray("tr0ub4dor")));
    EXPECT_TRUE(waitUntil([&] { return visibleQuestions() == 0; }));
}

TEST_F(MainWindowTest, F6GoesRoundThePanes)
{
    window_.begin(sampleProject());
    window_.goTo(ui::Step::Network);
    ASSERT_TRUE(QTest::qWaitForWindowActive(&window_));
    QSet<QWidget *> seen;
    for (int press = 0; press < 4; ++press) {
        action("Next pane")->trigger();
        seen.insert(window_.focusWidget());
    }
    EXPECT_EQ(seen.size(), 4) << "mode bar, rail, page, footer";
    QWidget *last = window_.focusWidget();
    action("Next pane")->trigger();
    EXPECT_NE(window_.focusWidget(), last);
    action("Previous pane")->trigger();
    EXPECT_EQ(window_.focusWidget(), last);
}

TEST_F(MainWindowTest, ClosingWhileAWorkerAsksHangsNowhere)
{
    std::optional<AskedQuestions> questions;
    {
        MainWindow window(noAccess(), recent_);
        window.begin(sampleProject());
        questions.emplace(window.workspace());
        questions->secret("pg1", "sudo password for deploy");
    }
    EXPECT_EQ(questions->given(0), std::nullopt);
}

} // namespace
} // namespace howdah::test
