#pragma once

#include "ui/document/workspace.h"

#include <QScrollArea>

class QGridLayout;

namespace howdah::ui {

class HostRow;

/// The hosts of the project as rows of ordinary controls. Tab visits all addresses first, then the other controls row by row.
class HostTable final : public QScrollArea {
    Q_OBJECT

public:
    explicit HostTable(Workspace &workspace, QWidget *parent = nullptr);
    ~HostTable() override;

    /// Starts following the project. Call it when the table is in its page; `previous` precedes it in the tab order.
    void attach(QWidget *previous);
    [[nodiscard]] int currentRow() const { return current_; }
    void setCurrentRow(int row);
    void focusAddress(int row);
    [[nodiscard]] QWidget *optionsButton(int row) const;
    /// The height at which this many rows need no scrolling.
    [[nodiscard]] int heightForRows(int rows) const;

Q_SIGNALS:
    void rowSelected();
    void lastAddressEntered();
    void optionsRequested(int row);
    void removalRequested(int row);
    void listPasted();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void follow();
    void addRow();
    void orderTabs();

    Workspace &workspace_;
    QWidget *content_;
    QGridLayout *grid_;
    QWidget *previous_ = nullptr;
    QStringList aliases_;
    QList<HostRow *> rows_;
    int rowHeight_;
    int current_ = 0;
};

} // namespace howdah::ui
