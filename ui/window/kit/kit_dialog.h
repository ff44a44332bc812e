#pragma once

#include "core/base/error.h"
#include "ui/document/background.h"

#include <QDialog>

class QFormLayout;
class QLabel;
class QLineEdit;
class QPushButton;
class QDialogButtonBox;

namespace howdah::ui {

/// What the dialogs of the recovery kit share: an introduction, a form, a message, and one action that runs in the background.
class KitDialog : public QDialog {
    Q_OBJECT

public:
    /// Waits for running work: it writes files, and its result must be shown.
    void reject() override;

protected:
    KitDialog(const QString &title, QWidget *parent);

    /// `id` becomes the object name of the input field. An `editor` with a focus proxy may contain it. Row -1 is the end.
    void addRow(const QString &label, QWidget *editor, const char *id, int row = -1);
    QLineEdit *addPassphraseRow(const QString &label, const char *id, int row = -1);
    void showMessage(const QString &text);
    void showError(const Error &error);

    [[nodiscard]] QLabel *introduction() const { return introduction_; }
    [[nodiscard]] QFormLayout *form() const { return form_; }
    [[nodiscard]] QDialogButtonBox *buttons() const { return buttons_; }
    [[nodiscard]] QPushButton *action() const { return action_; }
    [[nodiscard]] Background &work() { return work_; }

private:
    QLabel *introduction_;
    QFormLayout *form_;
    QLabel *message_;
    QDialogButtonBox *buttons_;
    QPushButton *action_;
    Background work_; // last: its thread ends first
};

} // namespace howdah::ui
