#pragma once

#include "ui/document/secrets/secret_vault.h"

#include <QTimer>
#include <QWidget>

class QAction;
class QLineEdit;

namespace howdah::ui {

class StateIcon;

/// Takes a secret that only the user knows. The entry goes to the vault and leaves the field. The eye (F8) shows the stored value for a short time.
class SecretField final : public QWidget {
    Q_OBJECT

public:
    enum class Typing { Hidden, Shown };
    /// `name`: as in required_secrets.h. What is typed can be looked at before it is kept; what is no secret by itself is shown from the start.
    SecretField(SecretVault &vault, QString name, Typing typing = Typing::Hidden, QWidget *parent = nullptr);

    [[nodiscard]] QLineEdit *edit() const { return edit_; }

protected:
    void hideEvent(QHideEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    void setRevealed(bool revealed);
    void hideStoredValue();
    void keep();
    void follow();

    SecretVault &vault_;
    QString name_;
    Typing typing_;
    QLineEdit *edit_;
    QAction *eye_;
    StateIcon *missing_;
    QTimer hideTimer_;
    bool showsStored_ = false; ///< the text is the stored value, not an entry
};

} // namespace howdah::ui
