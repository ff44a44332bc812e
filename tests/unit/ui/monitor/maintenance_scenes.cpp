#include "tests/unit/ui/monitor/scenes.h"

#include "tests/support/ui/samples.h"
#include "tests/unit/plan/member_list.h"
#include "tests/unit/plan/scenarios.h"
#include "tests/unit/ui/monitor/maintenance/dialog_fixture.h"
#include "tests/unit/ui/wizard_review/compared.h"
#include "ui/monitor/maintenance/decommission_dialog.h"
#include "ui/monitor/maintenance/give_back_dialog.h"
#include "ui/monitor/maintenance/remove_host_dialog.h"
#include "ui/monitor/maintenance/secrets_dialogs.h"
#include "ui/monitor/maintenance/update_dialog.h"

namespace howdah::test {

namespace {

QWidget *updateDialog(std::shared_ptr<void> &keep)
{
    const std::shared_ptr<ui::Workspace> workspace = workspaceFor(plainProject());
    keep = workspace;
    auto *dialog = new ui::UpdateDialog(*workspace);
    dialog->setPlan(offeringPostgres("17.10-1"));
    return dialog;
}

template <typename Dialog> Scene previewedScene(const QString &name)
{
    return {name, [](std::shared_ptr<void> &keep) -> QWidget * {
                Simulation cluster = deployedWithCertificates();
                listMembers(cluster.facts, {"pg1", "pg2", "pg3"});
                const std::shared_ptr<ui::Workspace> workspace = workspaceFor(cluster.project);
                keep = workspace;
                auto *dialog = new Dialog(*workspace);
                dialog->setPlan(previewOf(*dialog, cluster));
                return dialog;
            }};
}

} // namespace

std::vector<Scene> maintenanceScenes()
{
    return {
        {"update", updateDialog},
        previewedScene<ui::PasswordsDialog>("passwords"),
        previewedScene<ui::CertificatesDialog>("certificates"),
        previewedScene<ui::AuthorityDialog>("authority"),
        previewedScene<ui::GiveBackDialog>("give-back"),
        previewedScene<ui::RemoveHostDialog>("remove-host"),
        previewedScene<ui::DecommissionDialog>("decommission"),
    };
}

} // namespace howdah::test
