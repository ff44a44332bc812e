#include "ui/window/kit/kit_flow.h"

#include "core/kit/kit_status.h"
#include "ui/window/kit/open_kit_dialog.h"
#include "ui/window/kit/save_kit_dialog.h"

namespace howdah::ui {

KitFlow::KitFlow(Workspace &workspace, QWidget *window) : QObject(window), workspace_(workspace), window_(window)
{
    const auto request = [this] {
        due_ = true;
        check();
    };
    connect(&workspace, &Workspace::wasReset, this, request);
    connect(&workspace.deployment, &Deployment::finished, this, request);
    connect(&workspace.vault, &SecretVault::statusChanged, this, &KitFlow::check);
}

void KitFlow::save()
{
    auto *dialog = new SaveKitDialog(workspace_, window_);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &SaveKitDialog::saved, &workspace_.protection, &ProtectionWatch::refresh);
    dialog->open();
}

void KitFlow::saveFirst()
{
    if (!kitStatus(workspace_.document.project()).saved.isValid())
        save();
}

void KitFlow::open()
{
    auto *dialog = new OpenKitDialog(workspace_.vault.store(), window_);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &OpenKitDialog::created, this, &KitFlow::created);
    dialog->open();
}

void KitFlow::check()
{
    if (!due_ || work_.isRunning() || workspace_.vault.status() != SecretVault::Status::Open)
        return;
    due_ = false;
    if (workspace_.document.path().isEmpty())
        return;
    work_.start([project = workspace_.document.project(), secrets = workspace_.vault.secrets()](
                    const std::stop_token &) { return compareKitSecrets(project, secrets); },
                [this](const KitStatus &) {
                    workspace_.protection.refresh();
                    check();
                });
}

} // namespace howdah::ui
