#include "tests/gallery/main_pages.h"

#include "core/project/availability/effective_patroni.h"
#include "tests/support/ui/scene.h"
#include "tests/unit/plan/scenarios.h"
#include "tests/unit/ui/monitor/history_sample.h"
#include "tests/unit/ui/monitor/tables/table_sample.h"
#include "tests/unit/ui/pages/scenes.h"
#include "tests/unit/ui/run/run_sample.h"
#include "tests/unit/ui/start/scenes.h"
#include "tests/unit/ui/wizard_review/compared.h"
#include "ui/monitor/monitor_page.h"
#include "ui/monitor/tables/table_health_view.h"
#include "ui/window/main_window.h"

#include <QTreeWidget>

namespace howdah::test {

namespace {

using Visit = std::function<void(QWidget &, const QString &)>;

Project galleryProject()
{
    Project project = sampleProject();
    project.postgres.databases = {{"app", "app", project.postgres.extensions}};
    project.patroni = {};
    project.postgres.superuserClients = false;
    return project;
}

/// The cluster runs with the default settings, has had one leader, and archives its WAL.
void calmDown(LiveSample &sample)
{
    const PatroniSettings patroni = effectivePatroni(sample.project);
    for (const Host *member : sample.project.withRole(Role::Postgres)) {
        HostFacts &host = sample.host(member->name);
        host.patroniHistory = QJsonArray();
        host.patroniConfig->insert("synchronous_mode", "quorum");
        host.patroniConfig->insert("ttl", patroni.ttl);
        host.patroniConfig->insert("loop_wait", patroni.loopWait);
        host.patroniConfig->insert("retry_timeout", patroni.retryTimeout);
        if (host.live->inRecovery)
            sample.member(member->name).insert("role", "quorum_standby");
    }
    sample.host("pg1").live->archivedAt = sample.when / 1000 - 14;
}

void visitWizard(QSize size, const Visit &visit)
{
    RecentFixture fixture;
    ui::MainWindow window(noAccess(), fixture.recent);
    window.resize(size);
    window.show();
    visit(window, "start");
    window.begin(galleryProject());
    furnish(window.workspace(), galleryProject());
    answerAll(window.workspace());
    window.workspace().comparison.show(comparedWith(window.workspace(), bareFacts(galleryProject())));
    for (const auto &[step, name] : {std::pair{ui::Step::Hosts, "hosts"},
                                     {ui::Step::Disks, "disks"},
                                     {ui::Step::Postgres, "postgresql"},
                                     {ui::Step::Backups, "backups-step"},
                                     {ui::Step::Network, "network"},
                                     {ui::Step::Alerting, "alerting"},
                                     {ui::Step::Review, "review"}}) {
        window.goTo(step);
        visit(window, name);
    }
    SampleRun run(galleryProject());
    run.runSteps(static_cast<int>(run.compared->plan.steps.size()));
    run.end(RunOutcome::Succeeded);
    window.workspace().deployment.replay(run.compared, run.events, run.proven());
    window.workspace().setUnfinishedDeployment(false);
    window.goTo(ui::Step::Deploy);
    visit(window, "deploy");
}

void visitDailyPages(QSize size, const Visit &visit)
{
    Project project = galleryProject();
    project.postgres.users = {{.name = "bi", .access = {{"app", "read-only"}}}};
    ScriptedCluster cluster(project);
    calmDown(cluster.sample);
    table_sample::expectReading(cluster, true);
    static_cast<void>(keepSampleHistory(project));
    RecentFixture fixture;
    ui::MainWindow window(cluster.workspace->access(), fixture.recent);
    window.resize(size);
    window.show();
    window.begin(project);
    furnish(window.workspace(), project);
    const auto show = [&](ui::Place place, const char *name) {
        window.showPlace(place);
        cluster.sample.showIn(window.workspace());
        if (auto *access = window.findChild<ui::LiveAccess *>(); waitUntil([&] { return !access->isReading(); }))
            access->setReading(sampleAccess(project));
        visit(window, name);
    };
    show(ui::Place::Overview, "monitor");
    window.findChild<ui::MonitorPage *>()->showTab(ui::MonitorTabs::Charts);
    visit(window, "charts");
    show(ui::Place::Backups, "backups");
    show(ui::Place::Parameters, "parameters");
    show(ui::Place::Databases, "databases");
    auto *tables = window.findChild<ui::TableHealthView *>();
    window.showPlace(ui::Place::Tables);
    if (waitUntil([&] { return tables->findChild<QTreeWidget *>()->topLevelItemCount() > 0; }))
        visit(window, "table-health");
}

} // namespace

void visitMainPages(QSize size, const Visit &visit)
{
    visitWizard(size, visit);
    visitDailyPages(size, visit);
}

} // namespace howdah::test
