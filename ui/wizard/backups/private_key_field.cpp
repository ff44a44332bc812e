#include "ui/wizard/backups/private_key_field.h"

#include "core/base/home_path.h"
#include "ui/widgets/forms/file_field.h"
#include "ui/widgets/text.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QLabel>
#include <QLineEdit>
#include <QVBoxLayout>

namespace howdah::ui {

PrivateKeyField::PrivateKeyField(SecretVault &vault, QString secretName, QWidget *parent)
    : QWidget(parent),
      vault_(vault),
      secretName_(std::move(secretName)),
      file_(new FileField(tr("Private key for the SFTP server"), tr("All files (*)"))),
      state_(textLabel())
{
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(2);
    column->addWidget(file_);
    column->addWidget(state_);
    state_->setForegroundRole(QPalette::PlaceholderText);
    file_->edit()->setAccessibleName(tr("Private key file"));
    setFocusProxy(file_->edit());
    // A path that is being typed may pass through the name of another key, which must not be stored.
    connect(file_->edit(), &QLineEdit::editingFinished, this, &PrivateKeyField::load);
    connect(file_->edit(), &QLineEdit::textChanged, this, [this] {
        if (!file_->edit()->isModified())
            load();
    });
    connect(&vault_, &SecretVault::changed, this, &PrivateKeyField::showState);
    showState();
}

void PrivateKeyField::load()
{
    constexpr qint64 largestKey = 32768;
    const QString path = expandHome(file_->edit()->text().trimmed());
    QFile file(path);
    const QByteArray key =
        QFileInfo(path).isFile() && file.open(QIODevice::ReadOnly) ? file.read(largestKey) : QByteArray();
    const bool isKey = key.trimmed().endsWith("PRIVATE KEY-----");
    isInvalid_ = !path.isEmpty() && !isKey;
    if (isKey)
        vault_.set(secretName_, Secret(key));
    showState();
}

void PrivateKeyField::showState()
{
    state_->setText(isInvalid_ ? tr("The file cannot be read, or is not a private key.")
                    : vault_.secrets().value(secretName_).isEmpty()
                        ? tr("Choose a key without a passphrase that is used only for backups.")
                        : tr("A key is stored in the secrets."));
}

} // namespace howdah::ui
