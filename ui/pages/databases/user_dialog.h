#pragma once

#include "core/project/project.h"

#include <QDialog>

class QCheckBox;
class QComboBox;
class QLabel;
class QLineEdit;
class QPlainTextEdit;
class QPushButton;
class QSpinBox;

namespace howdah::ui {

class StateIcon;

/// "Read-only"; "No access" for "".
[[nodiscard]] QString accessTitle(const QString &level);

/// Edits one user. It changes nothing by itself.
class UserDialog final : public QDialog {
    Q_OBJECT

public:
    /// `index`: in postgres.users; their number for a new user.
    UserDialog(Project project, std::size_t index, QWidget *parent = nullptr);

    [[nodiscard]] DatabaseUser user() const;
    /// The user's networks that are to be added to the client networks.
    [[nodiscard]] QStringList addedNetworks() const;

private:
    QWidget *makeAccessRows(const DatabaseUser &user);
    QWidget *makeAdvancedRows(const DatabaseUser &user);
    [[nodiscard]] QStringList outsideNetworks() const;
    void validateInput();

    Project project_;
    const std::size_t index_;
    DatabaseUser original_;
    QLineEdit *name_;
    QMap<QString, QComboBox *> access_; ///< by database
    QLineEdit *networks_;
    QComboBox *authentication_;
    QSpinBox *limit_;
    QPlainTextEdit *settings_;
    QCheckBox *addNetworks_;
    QCheckBox *adopt_;
    StateIcon *state_;
    QLabel *message_;
    QPushButton *accept_;
};

} // namespace howdah::ui
