#pragma once

#include "core/project/project.h"
#include "core/workflow/restore/table/extract_order.h"

#include <QObject>

class QComboBox;
class QFormLayout;
class QLineEdit;
class QPushButton;
class QWidget;

namespace howdah::ui {

/// The rows of the restore dialog that select a table or database, and its destination.
class ExtractFields final : public QObject {
    Q_OBJECT

public:
    /// Appends the rows to the form, hidden.
    ExtractFields(const Project &project, QFormLayout &form, QWidget *parent);

    void setShown(bool shown);
    [[nodiscard]] bool hasDestination() const;
    [[nodiscard]] Result<ExtractOrder> order() const;

Q_SIGNALS:
    void changed();

private:
    [[nodiscard]] bool isDump() const;

    QFormLayout &form_;
    QWidget *sourceRow_;
    QWidget *destinationRow_;
    QComboBox *database_;
    QLineEdit *table_;
    QComboBox *kind_;
    QLineEdit *destination_;
    QPushButton *browse_;
};

} // namespace howdah::ui
