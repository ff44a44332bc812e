#pragma once

#include "core/secrets/sealed_box.h"
#include "ui/document/workspace.h"
#include "ui/window/kit/kit_dialog.h"

namespace howdah::ui {

/// Saves the recovery kit and the runbook of the window's project.
class SaveKitDialog final : public KitDialog {
    Q_OBJECT

public:
    explicit SaveKitDialog(const Workspace &workspace, QWidget *parent = nullptr, SealCost cost = {});

    void accept() override;
    /// As PDF if the name ends in .pdf, and otherwise as HTML.
    void saveRunbook(const QString &path);

Q_SIGNALS:
    void saved();

private:
    void finish(const Result<QStringList> &notIncluded, const QString &path);

    const Project project_;
    const std::shared_ptr<SecretStore> store_;
    const SealCost cost_;
    QLineEdit *file_ = nullptr;
    QLineEdit *passphrase_ = nullptr;
    QLineEdit *again_ = nullptr;
};

} // namespace howdah::ui
