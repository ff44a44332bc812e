#pragma once

#include "ui/document/secrets/secret_vault.h"

#include <QWidget>

class QLabel;

namespace howdah::ui {

class FileField;

/// Copies a private key file into the vault. The project stores neither the key nor the name of the file.
class PrivateKeyField final : public QWidget {
    Q_OBJECT

public:
    PrivateKeyField(SecretVault &vault, QString secretName, QWidget *parent = nullptr);

private:
    void load();
    void showState();

    SecretVault &vault_;
    const QString secretName_;
    FileField *file_;
    QLabel *state_;
    bool isInvalid_ = false; ///< the named file is not a private key
};

} // namespace howdah::ui
