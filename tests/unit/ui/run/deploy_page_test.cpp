#include "ui/run/deploy_page.h"

#include "core/facts/gather.h"
#include "core/run/journal/journal.h"
#include "core/run/journal/journal_folder.h"
#include "core/workflow/deploy/deploy_workflow.h"
#include "tests/support/source_path.h"
#include "tests/support/ui/samples.h"
#include "tests/support/ui/scene.h"
#include "tests/unit/plan/plan_fixture.h"
#include "tests/unit/ui/run/run_sample.h"
#include "ui/run/failure_card.h"
#include "ui/run/host_log.h"
#include "ui/run/lane_text.h"
#include "ui/run/lane_view.h"
#include "ui/run/log_area.h"
#include "ui/run/result_card.h"
#include "ui/widgets/forms/fold.h"
#include "ui/widgets/viewers/code_view.h"

#include <gtest/gtest.h>

#include <QAccessible>
#include <QCheckBox>
#include <QClipboard>
#include <QFile>
#include <QGuiApplication>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTabWidget>
#include <QTemporaryDir>
#include <QTest>

namespace howdah::test {
namespace {

using namespace howdah::ui;

QByteArray answerOfAFreshHost()
{
    QFile file(sourcePath(QStringLiteral("/tests/cases/facts/hosts/debian12-fresh.out")));
    EXPECT_TRUE(file.open(QIODevice::ReadOnly));
    return file.readAll();
}

/// Tells its facts, and then refuses every command, as a host whose sudo stopped working.
class RefusingTransport final : public Transport {
public:
    Result<CommandOutput> run(const Command &command, std::stop_token, const OutputSink &sink) override
    {
        if (command.label() == "lock the host for this run")
            return CommandOutput{0, "taken\n", {}};
        if (command.label() == "collect host information")
            return CommandOutput{0, answerOfAFreshHost(), {}};
        const QByteArray line("sudo: a password is required\n");
        if (sink)
            sink(Stream::Err, line);
        return CommandOutput{1, {}, line};
    }
    Result<> reconnect(std::chrono::seconds, std::stop_token) override { return {}; }
};

class DeployPages : public testing::Test {
protected:
    DeployPages() : workspace(workspaceFor(sampleProject())), page(*workspace)
    {
        page.resize(1200, 780);
        page.show();
        static_cast<void>(QTest::qWaitForWindowExposed(&page));
    }

    QPushButton *button(const QString &text)
    {
        for (QPushButton *candidate : page.findChildren<QPushButton *>()) {
            if (candidate->isVisibleTo(&page) && candidate->text().remove('&').contains(text))
                return candidate;
        }
        return nullptr;
    }

    bool says(const QString &text)
    {
        const auto labels = page.findChildren<QLabel *>();
        return std::any_of(labels.begin(), labels.end(), [&](const QLabel *label) {
            return label->isVisibleTo(&page) && label->text().contains(text);
        });
    }

    std::unique_ptr<Workspace> workspace;
    DeployPage page;
};

TEST_F(DeployPages, SaysWhatToDoBeforeTheFirstRun)
{
    EXPECT_TRUE(says("No deployment is running"));
    EXPECT_FALSE(page.logs()->isVisible());
    const QSignalSpy review(&page, &DeployPage::reviewRequested);
    ASSERT_NE(button("Go to Review"), nullptr);
    button("Go to Review")->click();
    EXPECT_EQ(review.count(), 1);
}

TEST_F(DeployPages, CountsStepsAndFillsTheLogs)
{
    SampleRun run(workspace->document.project());
    run.runSteps(10);
    workspace->deployment.replay(run.compared, run.events, {});
    EXPECT_TRUE(says(qPrintable(QStringLiteral("10 of %1 steps done").arg(run.compared->plan.steps.size()))));
    EXPECT_TRUE(page.logs()->isVisible());
    EXPECT_TRUE(page.logs()->log("pg1")->view()->visibleText().contains("1 Install packages"));
    EXPECT_GT(page.logs()->merged()->buffer().size(), page.logs()->log("pg1")->view()->buffer().size());
    EXPECT_NE(button("Stop"), nullptr);
}

TEST_F(DeployPages, TheTimeLeftIsToldByEarlierRuns)
{
    Project project = workspace->document.project();
    project.cluster = "measured";
    SampleRun before(project);
    before.runSteps(1'000);
    const QString path = newJournalPath(journalFolder(), project.cluster, QDateTime::currentDateTimeUtc());
    Result<JournalWriter> journal = JournalWriter::open(path);
    ASSERT_TRUE(journal);
    for (const RunEvent &event : before.events)
        journal->write(event);
    SampleRun run(project);
    run.runSteps(10);
    workspace->deployment.replay(run.compared, run.events, {});
    EXPECT_TRUE(waitUntil([&] { return says(" left"); }));
    QFile::remove(path);
    run.compared->project.cluster = "never-measured";
    workspace->deployment.replay(run.compared, run.events, {});
    EXPECT_TRUE(waitUntil([&] { return !says(" left"); })) << "what is not known is not said";
}

TEST_F(DeployPages, StoppingAsksFirstAndNamesWhatIsLeft)
{
    SampleRun run(workspace->document.project());
    run.runSteps(10);
    run.startNext();
    workspace->deployment.replay(run.compared, run.events, {});
    button("Stop")->click();
    ASSERT_NE(button("Keep running"), nullptr);
    EXPECT_TRUE(button("Keep running")->isDefault());
    EXPECT_TRUE(says("steps remaining"));
    EXPECT_TRUE(says("restarts when you resume"));
    button("Keep running")->click();
    EXPECT_EQ(button("Keep running"), nullptr);
    EXPECT_TRUE(button("Stop")->isEnabled());
}

TEST_F(DeployPages, AFailureSaysCauseEvidenceAndFix)
{
    SampleRun run(workspace->document.project());
    run.runSteps(4);
    run.failNext(
        {ErrorKind::RemoteExit, "No repository offers haproxy", "add a repository", "E: Unable to locate package"});
    run.end(RunOutcome::Failed);
    DeploymentEnd end;
    end.run = RunReport{RunOutcome::Failed, 4, 1, 2, 0, {}};
    workspace->deployment.replay(run.compared, run.events, end);
    EXPECT_TRUE(says("No repository offers haproxy"));
    EXPECT_TRUE(says("E: Unable to locate package"));
    EXPECT_TRUE(says("add a repository"));
    const QSignalSpy resume(&page, &DeployPage::resumeRequested);
    ASSERT_NE(button("Resume after the fix"), nullptr);
    button("Resume after the fix")->click();
    EXPECT_EQ(resume.count(), 1);
}

TEST_F(DeployPages, NothingCanBeResumedWhileOtherHostsWork)
{
    SampleRun run(workspace->document.project());
    run.failNext({ErrorKind::RemoteExit, "No", "mend it", {}});
    workspace->deployment.replay(run.compared, run.events, {});
    ASSERT_NE(button("Resume after the fix"), nullptr);
    EXPECT_FALSE(button("Resume after the fix")->isEnabled());
}

TEST_F(DeployPages, WithoutAKnownFixThereIsOnlyARetry)
{
    SampleRun run(workspace->document.project());
    run.failNext({ErrorKind::RemoteExit, "No", {}, {}});
    workspace->deployment.replay(run.compared, run.events, DeploymentEnd{});
    EXPECT_EQ(button("Resume after the fix"), nullptr);
    EXPECT_NE(button("Retry step 1"), nullptr);
    EXPECT_TRUE(says("No known fix for this error"));
}

TEST_F(DeployPages, SeveralFailuresAreTurnedOver)
{
    SampleRun run(workspace->document.project());
    run.failNext({ErrorKind::RemoteExit, "The first", {}, {}});
    run.failNext({ErrorKind::RemoteExit, "The second", {}, {}});
    workspace->deployment.replay(run.compared, run.events, DeploymentEnd{});
    EXPECT_TRUE(says("1 of 2"));
    EXPECT_TRUE(says("The first"));
    EXPECT_EQ(page.failures()->failures().size(), 2U);
}

TEST_F(DeployPages, FailuresAreAnnounced)
{
    SampleRun run(workspace->document.project());
    run.failNext({ErrorKind::RemoteExit, "No memory", {}, {}});
    workspace->deployment.replay(run.compared, run.events, {});
    EXPECT_EQ(page.failures()->announcement(), "The run stopped on pg1: No memory");
    EXPECT_EQ(page.failures()->accessibleName(), page.failures()->announcement());
}

TEST_F(DeployPages, WhileARestartIsPendingSomethingIsLeftToDo)
{
    SampleRun run(workspace->document.project());
    run.runSteps(1'000);
    run.end(RunOutcome::Succeeded);
    DeploymentEnd end = run.proven();
    end.settings.emplace().unmet.push_back({"pg1", "max_connections", "300", "200", UnmetSetting::Why::AwaitsRestart});
    workspace->deployment.replay(run.compared, run.events, end);
    EXPECT_FALSE(says("all hosts match the project"));
    EXPECT_TRUE(says("max_connections"));
}

TEST_F(DeployPages, ADoneRunShowsItsProofsAndLeadsToTheMonitor)
{
    SampleRun run(workspace->document.project());
    run.runSteps(1'000);
    run.end(RunOutcome::Succeeded);
    workspace->deployment.replay(run.compared, run.events, run.proven());
    EXPECT_TRUE(says("prod is running and verified"));
    EXPECT_FALSE(says("192.0.2.20:5000")) << "checks that passed are folded";
    page.findChild<Fold *>()->click();
    EXPECT_TRUE(says("Test write through 192.0.2.20:5000"));
    EXPECT_TRUE(says("WAL archiving is working"));
    EXPECT_TRUE(says("all hosts match the project"));
    EXPECT_EQ(button("Stop"), nullptr);
    EXPECT_TRUE(button("Open Monitor")->isDefault());
}

TEST_F(DeployPages, TheResultNamesTheWorkflowAndItsNextStep)
{
    SampleRun run(workspace->document.project());
    run.compared->workflow = std::make_shared<DeployWorkflow>(nullptr, SecretChanges{.rotateAuthority = true});
    DeploymentEnd end = run.proven();
    end.nextStep = "Step 1 of 3";
    workspace->deployment.replay(run.compared, run.events, end);
    EXPECT_TRUE(says("CA rotation"));
    EXPECT_TRUE(says("Step 1 of 3"));
}

TEST_F(DeployPages, AGiveBackEndsWithItsOwnSummary)
{
    const SampleRun run(workspace->document.project());
    DeploymentEnd end;
    end.run = RunReport{};
    end.summary = "The original servers are running again.";
    workspace->deployment.replay(run.compared, run.events, end);
    EXPECT_TRUE(says("The original servers are running again."));
    EXPECT_FALSE(says("verification is incomplete"));
}

TEST_F(DeployPages, AnIncompleteProofIsNotGreen)
{
    SampleRun run(workspace->document.project());
    run.runSteps(1'000);
    run.end(RunOutcome::Succeeded);
    DeploymentEnd end = run.proven();
    end.left->steps.push_back(run.compared->plan.steps.front());
    workspace->deployment.replay(run.compared, run.events, end);
    EXPECT_FALSE(says("is running and verified"));
    EXPECT_TRUE(says("changes are still pending"));
}

TEST_F(DeployPages, AStoppedRunCanBeResumed)
{
    SampleRun run(workspace->document.project());
    run.runSteps(5);
    run.end(RunOutcome::Cancelled);
    DeploymentEnd end;
    end.run = RunReport{RunOutcome::Cancelled, 5, 0, 0, 1, {}};
    workspace->deployment.replay(run.compared, run.events, end);
    EXPECT_TRUE(says("You stopped the run"));
    const QSignalSpy resume(&page, &DeployPage::resumeRequested);
    button("Resume")->click();
    EXPECT_EQ(resume.count(), 1);
}

TEST_F(DeployPages, ASecondRunStartsWithAnEmptyPage)
{
    SampleRun failed(workspace->document.project());
    failed.failNext({ErrorKind::RemoteExit, "The old failure", {}, {}});
    workspace->deployment.replay(failed.compared, failed.events, DeploymentEnd{});
    SampleRun again(workspace->document.project());
    again.runSteps(2);
    workspace->deployment.replay(again.compared, again.events, {});
    EXPECT_FALSE(says("The old failure"));
    EXPECT_TRUE(says(qPrintable(QStringLiteral("2 of %1 steps done").arg(again.compared->plan.steps.size()))));
}

TEST_F(DeployPages, ARealRunEndsInItsFailure)
{
    SampleRun run(plainProject());
    ComparedPlan &compared = *run.compared;
    for (const Host &host : compared.project.hosts) {
        compared.transports.insert(host.name, std::make_shared<RefusingTransport>());
        compared.facts.insert(host.name, parseFacts(host.name, answerOfAFreshHost()).value());
    }
    compared.plan = plan(compared.project, compared.facts, compared.inputs);
    ASSERT_TRUE(compared.plan.blocked.empty()) << describe(compared.plan.blocked.front()).toStdString();
    workspace->deployment.start(run.compared, {});
    ASSERT_TRUE(waitUntil([&] { return workspace->deployment.end().has_value(); }));
    EXPECT_EQ(workspace->deployment.end()->run.value_or(RunReport()).failed, 4);
    EXPECT_EQ(page.failures()->failures().size(), 4U);
    EXPECT_TRUE(says("1 of 4"));
    EXPECT_GT(page.logs()->log("lb1")->view()->buffer().count(LineLevel::Error), 0);
}

TEST_F(DeployPages, HostsThatChangedSinceTheComparisonAreLeftAlone)
{
    SampleRun run(plainProject()); // compared with hosts that had nothing
    for (const Host &host : run.compared->project.hosts)
        run.compared->transports.insert(host.name, std::make_shared<RefusingTransport>());
    workspace->deployment.start(run.compared, {});
    ASSERT_TRUE(waitUntil([&] { return workspace->deployment.end().has_value(); }));
    EXPECT_FALSE(workspace->deployment.end()->run) << "a step was begun";
    EXPECT_TRUE(says("The hosts have changed since the plan was made"));
}

TEST_F(DeployPages, AnUnwritableJournalIsAFailureOfNoHost)
{
    SampleRun run(workspace->document.project());
    DeploymentEnd end;
    end.error = Error{ErrorKind::Io, "Could not write the run log", "free some space", {}};
    workspace->deployment.replay(run.compared, {}, end);
    EXPECT_TRUE(says("Could not write the run log"));
    EXPECT_EQ(page.failures()->announcement(), "The run stopped: Could not write the run log");
}

TEST_F(DeployPages, TwelveHostsGetTabsAndLowLanes)
{
    SampleRun run(twelveHosts());
    run.runSteps(20);
    workspace->deployment.replay(run.compared, run.events, {});
    EXPECT_EQ(page.logs()->mode(), LogArea::Mode::Tabs);
    EXPECT_TRUE(page.findChild<LaneView *>()->isDense());
}

TEST_F(DeployPages, EveryVisibleLogIsReadableAndDoesNotWrap)
{
    SampleRun run(workspace->document.project());
    run.runSteps(20);
    workspace->deployment.replay(run.compared, run.events, {});
    for (const auto &[size, panes] : {std::pair{QSize(1134, 600), 4},
                                      {QSize(1690, 960), 4},
                                      {QSize(800, 780), 1},
                                      {QSize(3200, 700), 4},
                                      {QSize(1134, 400), 1}}) {
        page.resize(size);
        settle();
        int visible = 0;
        for (const HostLog *log : page.findChildren<HostLog *>()) {
            if (!log->isVisible())
                continue;
            ++visible;
            EXPECT_GE(log->view()->visibleColumns(), 60) << size.width();
            EXPECT_GE(log->view()->rowsVisible(), 6) << size.width();
            EXPECT_FALSE(log->view()->isWrapping());
        }
        EXPECT_EQ(visible, panes) << size.width();
    }
    page.logs()->findChildren<QCheckBox *>().last()->click();
    EXPECT_TRUE(page.logs()->log("pg2")->view()->isWrapping());
}

TEST_F(DeployPages, TheFirstFailedHostComesToTheFrontAndAllAreMarked)
{
    page.resize(800, 780); // too narrow for the grid
    settle();
    SampleRun run(workspace->document.project());
    run.runSteps(3);
    run.fail("lb1/packages", {ErrorKind::RemoteExit, "No package", {}, {}});
    workspace->deployment.replay(run.compared, run.events, {});
    EXPECT_TRUE(page.logs()->log("lb1")->isVisible());

    run.events.clear();
    run.runSteps(17);
    run.fail("pg2/patroni", {ErrorKind::RemoteExit, "No memory", {}, {}});
    Q_EMIT workspace->deployment.events(run.events);
    EXPECT_TRUE(page.logs()->log("lb1")->isVisible());
    const auto *tabs = page.logs()->findChild<QTabWidget *>();
    EXPECT_EQ(tabs->tabText(0), "pg1");
    EXPECT_EQ(tabs->tabText(1), "pg2 (failed)");
    EXPECT_EQ(tabs->tabText(3), "lb1 (failed)");
}

TEST_F(DeployPages, ATimelineBarShowsNoStub)
{
    const QFontMetrics metrics = page.fontMetrics();
    const QString title = "Configure and start Patroni as the first leader";
    EXPECT_EQ(barLabel(title, metrics, metrics.horizontalAdvance("Configure a")), "");
    EXPECT_TRUE(barLabel(title, metrics, metrics.horizontalAdvance(title) - 20).startsWith("Configure and start"));
    EXPECT_EQ(barLabel("waits", metrics, 100), "waits");
}

TEST_F(DeployPages, TheStepsLogIsOneKeyAway)
{
    SampleRun run(workspace->document.project());
    run.runSteps(20);
    workspace->deployment.replay(run.compared, run.events, {});
    page.logs()->showStep("pg1", "1 Install packages");
    EXPECT_TRUE(page.logs()->log("pg1")->view()->visibleText().startsWith("▸ 1 Install packages"));
}

TEST_F(DeployPages, SearchingGoesOnInTheNextHostsLog)
{
    SampleRun run(workspace->document.project());
    run.runSteps(1'000);
    workspace->deployment.replay(run.compared, run.events, {});
    auto *field = page.logs()->findChild<QLineEdit *>();
    QTest::keyClicks(field, "haproxy.service");
    QTest::keyClick(field, Qt::Key_Return);
    ASSERT_TRUE(waitUntil([&] { return page.logs()->log("lb1")->view()->foundLine() >= 0; }));
    field->clear();
    QTest::keyClicks(field, "surely absent");
    QTest::keyClick(field, Qt::Key_Return);
    EXPECT_TRUE(says("not found"));
}

TEST_F(DeployPages, LogsAreSavedInTheBackground)
{
    SampleRun run(workspace->document.project());
    run.runSteps(3);
    workspace->deployment.replay(run.compared, run.events, {});
    const QTemporaryDir folder;
    page.logs()->writeTo(folder.filePath("logs.txt"));
    ASSERT_TRUE(waitUntil([&] { return says("saved") && !says("saving"); }));
    QFile file(folder.filePath("logs.txt"));
    ASSERT_TRUE(file.open(QIODevice::ReadOnly));
    const QByteArray text = file.readAll();
    EXPECT_TRUE(text.startsWith("== pg1\n"));
    EXPECT_TRUE(text.contains("✓ 1 Install packages"));
    page.logs()->writeTo("/nowhere/logs.txt");
    EXPECT_TRUE(waitUntil([&] { return says("not saved:"); }));
}

TEST(ProofList, EvidenceIsATextToKeep)
{
    SampleRun run(sampleProject());
    run.runSteps(1'000);
    run.end(RunOutcome::Succeeded);
    const QString text = evidenceText(run.compared->project, run.proven(), summarize(run.events));
    EXPECT_TRUE(text.contains("Deployment of prod"));
    EXPECT_TRUE(text.contains("read back through 192.0.2.20:5001 from replica 192.0.2.12"));
    EXPECT_TRUE(text.contains("Install packages"));
    EXPECT_FALSE(text.contains(secretMarker));
}

TEST_F(DeployPages, OnALaptopTheResultLeavesTheLogsReadable)
{
    SampleRun run(workspace->document.project());
    run.runSteps(1'000);
    run.end(RunOutcome::Succeeded);
    page.resize(1134, 600);
    workspace->deployment.replay(run.compared, run.events, run.proven());
    settle();
    EXPECT_EQ(page.logs()->mode(), LogArea::Mode::Grid);
    EXPECT_GE(page.logs()->log("pg1")->view()->rowsVisible(), 6);
    const auto *card = page.findChild<ResultCard *>();
    EXPECT_EQ(card->visibleRegion().boundingRect(), card->rect());
}

TEST_F(DeployPages, SqlIsOneHighlightedScriptThatCanBeCopied)
{
    const SampleRun run(workspace->document.project());
    DeploymentEnd end;
    end.summary = "recovered";
    end.details << "Rows: 5";
    end.add({"view\nDROP TABLE t;", "CREATE VIEW v AS\nSELECT 'x';"});
    end.add({"key", "ALTER TABLE t VALIDATE CONSTRAINT k;"});
    workspace->deployment.replay(run.compared, run.events, end);
    EXPECT_TRUE(says("Rows: 5"));
    EXPECT_FALSE(says("CREATE VIEW"));
    ASSERT_EQ(page.findChildren<CodeView *>().size(), 1);
    EXPECT_FALSE(page.findChild<CodeView *>()->spansOf(1).empty());
    page.findChild<QPushButton *>("copySnippet")->click();
    EXPECT_EQ(QGuiApplication::clipboard()->text().toStdString(),
              "-- view DROP TABLE t;\nCREATE VIEW v AS\nSELECT 'x';\n\n-- key\nALTER TABLE t VALIDATE CONSTRAINT k;");
}

} // namespace
} // namespace howdah::test
