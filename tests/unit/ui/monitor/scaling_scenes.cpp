#include "tests/unit/ui/monitor/scenes.h"

#include "tests/support/ui/asked_questions.h"
#include "tests/support/ui/samples.h"
#include "tests/unit/plan/plan_fixture.h"
#include "tests/unit/ui/monitor/live_sample.h"
#include "ui/monitor/scaling/new_host_dialog.h"

#include <QLineEdit>

namespace howdah::test {

namespace {

struct ScalingStage {
    std::unique_ptr<ui::Workspace> workspace = workspaceFor(sampleProject());
    AskedQuestions asked{*workspace};
};

/// `replaced` is empty for Add replica.
Scene scalingScene(const QString &name, const QString &replaced,
                   const std::function<void(ScalingStage &, ui::NewHostDialog &)> &arrange = {})
{
    return {name, [=](std::shared_ptr<void> &keep) -> QWidget * {
                using Task = ui::NewHostDialog::Task;
                const auto stage = std::make_shared<ScalingStage>();
                keep = stage;
                LiveSample(sampleProject()).showIn(*stage->workspace);
                auto *dialog = new ui::NewHostDialog(
                    *stage->workspace, replaced.isEmpty() ? Task::AddReplica : Task::ReplaceHost, replaced);
                dialog->setAttribute(Qt::WA_DeleteOnClose, false);
                if (arrange)
                    arrange(*stage, *dialog);
                return dialog;
            }};
}

void showCheckedHost(ScalingStage &, ui::NewHostDialog &dialog)
{
    qobject_cast<QLineEdit *>(dialog.focusWidget())->setText("10.1.0.14");
    ClusterFacts facts = bareFacts(sampleProject());
    facts.insert("pg4", bareHost(planHost("pg4", "10.1.0.14", {Role::Postgres})));
    dialog.showFacts(facts);
}

} // namespace

std::vector<Scene> scalingScenes()
{
    return {
        scalingScene("add-replica", {}),
        scalingScene("add-replica-host-key", {},
                     [](ScalingStage &stage, ui::NewHostDialog &) { stage.asked.hostKey("pg4", "10.1.0.14"); }),
        scalingScene("add-replica-checked", {}, showCheckedHost),
        scalingScene("replace-host-leader", "pg1"),
        scalingScene("replace-host-running", "pg2", showCheckedHost),
        scalingScene("replace-host-balancer", "lb1"),
    };
}

} // namespace howdah::test
