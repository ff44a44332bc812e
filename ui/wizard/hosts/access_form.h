#pragma once

#include "ui/document/project_document.h"

#include <QWidget>

class QGridLayout;
class QLineEdit;
class QToolButton;

namespace howdah::ui {

/// The cluster name and the SSH settings for all hosts, in one row. The focus goes to the name.
class AccessForm final : public QWidget {
    Q_OBJECT

public:
    explicit AccessForm(ProjectDocument &document, QWidget *parent = nullptr);

    /// Selects the key file if one is set, otherwise the user.
    void focusLogin();
    [[nodiscard]] QWidget *lastField() const; ///< in the tab order

private:
    void addColumn(const QString &field, const QString &label, QLineEdit *line, QWidget *editor, int stretch);
    void addJumpHost();

    QGridLayout *grid_;
    QLineEdit *cluster_;
    QLineEdit *user_;
    QLineEdit *key_;
    QLineEdit *jumpHost_;
    QToolButton *fold_;
    int columns_ = 0;
};

} // namespace howdah::ui
