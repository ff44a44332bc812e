#pragma once

#include "ui/document/workspace.h"

#include <QWidget>

class QLabel;
class QLineEdit;
class QPushButton;
class QSortFilterProxyModel;
class QTableView;

namespace howdah::ui {

class ParameterModel;

/// The editor of PostgreSQL's parameters. It lists those that a deployment sets, and searches all.
class ParametersCard final : public QWidget {
    Q_OBJECT

public:
    explicit ParametersCard(Workspace &workspace, QWidget *parent = nullptr);

    /// Shows this one; returns what is to have the focus.
    QWidget *find(const QString &name);
    [[nodiscard]] QTableView *table() const { return table_; }

private:
    void showSource();
    void showCurrent();
    void add();

    Workspace &workspace_;
    ParameterModel *model_;
    QSortFilterProxyModel *filtered_;
    QLabel *source_;
    QLineEdit *filter_;
    QPushButton *add_;
    QPushButton *reset_;
    QTableView *table_;
};

} // namespace howdah::ui
