#pragma once

#include "core/project/connection_string.h"
#include "ui/document/workspace.h"

#include <QDialog>

class QComboBox;
class QLabel;
class QPlainTextEdit;
class QPushButton;

namespace howdah::ui {

/// The file in which the dialog last saved the CA certificate, if it still exists; otherwise the name that the dialog proposes.
[[nodiscard]] QString savedAuthorityFile(const Project &project);

/// How an application connects: what it is told, its password, and the certificate by which it knows the servers.
class ConnectionDialog final : public QDialog {
    Q_OBJECT

public:
    /// `user`: of postgres.users, to begin with; "" = the owner of the first database.
    explicit ConnectionDialog(Workspace &workspace, QWidget *parent = nullptr, const QString &user = {});

    [[nodiscard]] QString text() const;

private:
    [[nodiscard]] Database database() const;
    [[nodiscard]] ConnectionForm chosenForm() const;
    [[nodiscard]] ConnectionWish wish() const;
    void copyWithPassword() const;
    void followUser();
    void follow();
    void saveCertificate();

    Workspace &workspace_;
    const Project project_;
    QString authority_;
    QComboBox *user_;
    QComboBox *database_;
    QComboBox *access_;
    QComboBox *route_;
    QComboBox *form_;
    QPlainTextEdit *text_;
    QLabel *note_;
    QPushButton *whole_;
    QPushButton *password_;
    QPushButton *certificate_;
};

} // namespace howdah::ui
