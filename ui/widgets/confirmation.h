#pragma once

#include <QMessageBox>

namespace howdah::ui {

/// A short question in the frame of the operations' dialogs: plain text, then Cancel, and the action last. Enter and Esc cancel.
class Confirmation final : public QMessageBox {
    Q_OBJECT

public:
    Confirmation(const QString &title, const QString &question, const QString &detail, QWidget *parent);

    QPushButton *addAnswer(const QString &text, bool isDangerous = false);
    /// A further answer, left of Cancel, that loses something.
    QPushButton *addDiscard(const QString &text);
};

} // namespace howdah::ui
