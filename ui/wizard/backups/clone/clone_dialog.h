#pragma once

#include "ui/document/workspace.h"

#include <QDialog>

class QComboBox;
class QFormLayout;
class QLabel;
class QLineEdit;

namespace howdah::ui {

class FileField;

/// Makes the open project a clone of another one: sets backup.source, and copies the secrets that read its repository.
class CloneDialog final : public QDialog {
    Q_OBJECT

public:
    explicit CloneDialog(Workspace &workspace, QWidget *parent = nullptr);

    void accept() override;

private:
    [[nodiscard]] TargetKind kind() const;
    [[nodiscard]] int repository() const;
    [[nodiscard]] Result<Project> readSource() const;
    [[nodiscard]] Result<Project> cloneOf(const Project &source) const;
    void followSource();
    void showEffects();
    void followKind();
    void finish(const Project &source, const Result<Secrets> &stored);
    void showError(const Error &error);

    Workspace &workspace_;
    QFormLayout *form_;
    FileField *source_;
    QComboBox *repository_;
    QComboBox *kind_;
    QLineEdit *value_;
    FileField *secrets_;
    QLineEdit *passphrase_;
    QLabel *effects_;
    QLabel *error_;
    Background survey_;
    Background work_; // last: the threads end first
};

} // namespace howdah::ui
