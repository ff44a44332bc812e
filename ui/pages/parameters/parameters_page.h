#pragma once

#include "ui/document/workspace.h"
#include "ui/widgets/page.h"

class QLabel;
class QLineEdit;
class QPushButton;
class QSortFilterProxyModel;
class QTableView;

namespace howdah::ui {

class Form;
class ParameterModel;
class SummaryHead;

/// The editor of PostgreSQL's parameters. It lists those that a deployment sets, and searches all.
class ParametersPage final : public Page {
    Q_OBJECT

public:
    explicit ParametersPage(Workspace &workspace, QWidget *parent = nullptr);

    /// Puts the name into the search field, which gets the focus.
    void find(const QString &name);

private:
    void showSummary();
    void showMessages();
    /// The selected row, or the only one that the filter leaves.
    [[nodiscard]] QModelIndex current() const;
    void showCurrent();
    void add();

    Workspace &workspace_;
    ParameterModel *model_;
    QSortFilterProxyModel *filtered_;
    SummaryHead *head_ = nullptr;
    QLabel *description_;
    QLineEdit *filter_;
    QPushButton *add_;
    QPushButton *reset_;
    QTableView *table_;
    Form *messages_;
};

} // namespace howdah::ui
