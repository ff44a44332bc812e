#pragma once

#include "ui/document/questions/window_interaction.h"

#include <QWidget>

class QLineEdit;
class QPushButton;

namespace howdah::ui {

class InlineQuestion;

/// A passphrase or a password that a worker waits for.
class SecretCard final : public QWidget {
    Q_OBJECT

public:
    explicit SecretCard(QWidget *parent = nullptr);

    void ask(const SecretQuestion &question, const QString &place);
    void offerOtherAccess(); ///< where user and key can be set

Q_SIGNALS:
    void otherAccessWanted(); ///< it is the wrong user or key that is asked for a secret
    void answered(const std::optional<howdah::Secret> &secret); ///< nullopt = not given

private:
    void give();

    InlineQuestion *card_;
    QLineEdit *field_;
    QPushButton *other_;
};

} // namespace howdah::ui
