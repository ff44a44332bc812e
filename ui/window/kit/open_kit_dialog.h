#pragma once

#include "core/kit/kit.h"
#include "ui/window/kit/kit_dialog.h"

class QCheckBox;
class QComboBox;

namespace howdah::ui {

class FileField;

/// First decrypts a recovery kit, and then creates its project: for the running cluster, or for a rebuild on new hosts.
class OpenKitDialog final : public KitDialog {
    Q_OBJECT

public:
    explicit OpenKitDialog(std::shared_ptr<SecretStore> store, QWidget *parent = nullptr);

    void accept() override;
    /// The second step.
    void showKit(const Kit &kit);

Q_SIGNALS:
    void created(const QString &projectFile, bool isRebuild);

private:
    void unlock();
    void addRebuildFields();
    void followRebuild();
    [[nodiscard]] Result<Kit> chosenKit() const;
    [[nodiscard]] bool unlockStore();
    void create();
    void askForStorePassphrase();

    const std::shared_ptr<SecretStore> store_;
    std::optional<Kit> kit_;
    FileField *file_;
    QLineEdit *passphrase_ = nullptr;
    QLineEdit *projectFile_ = nullptr;
    QLineEdit *sshUser_ = nullptr;
    QLineEdit *sshKey_ = nullptr;
    QCheckBox *rebuild_ = nullptr;
    QList<QWidget *> rebuildRows_;
    QList<QLineEdit *> addresses_; ///< in the order of the hosts
    QComboBox *repository_ = nullptr;
    QCheckBox *oldHostsOff_ = nullptr;
    QLineEdit *storePassphrase_ = nullptr; ///< only if this computer has no keychain
    QLineEdit *storeAgain_ = nullptr;
};

} // namespace howdah::ui
