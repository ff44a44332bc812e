#pragma once

#include "ui/document/workspace.h"

#include <QMap>
#include <QObject>

class QCheckBox;
class QGridLayout;
class QKeyEvent;
class QLineEdit;
class QPushButton;
class QToolButton;

namespace howdah::ui {

class ChipLabel;
class ElidedLabel;

/// The controls of one row of the HostTable. It shows whichever host is at its index. The name and the address are stored when the
/// field is left or Enter is pressed, so that the project never holds half an address.
class HostRow final : public QObject {
    Q_OBJECT

public:
    enum Column { Name, Address, Postgres, Etcd, Haproxy, Backup, Options, System, Status, Remove };

    /// Adds its widgets to the grid, below the title row.
    HostRow(Workspace &workspace, int index, QGridLayout &grid, const QStringList &aliases, QObject *parent);

    void refresh();
    /// Hides the widgets now and deletes everything later: one of them may be handling a click.
    void discard();
    [[nodiscard]] QWidget *widget(Column column) const { return widgets_.at(column); }

Q_SIGNALS:
    void selected();
    void addressEntered();
    void optionsRequested();
    void removalRequested();
    void listPasted();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    [[nodiscard]] const Host *host() const;
    void store();
    bool handleKey(QLineEdit *line, const QKeyEvent &key);

    Workspace &workspace_;
    int index_;
    QLineEdit *name_;
    QLineEdit *address_;
    QMap<Role, QCheckBox *> roles_;
    QPushButton *options_;
    ElidedLabel *system_;
    ChipLabel *status_;
    QToolButton *remove_;
    QList<QWidget *> widgets_;
    QString storedName_; ///< the project's values when the fields were last filled
    QString storedAddress_;
};

} // namespace howdah::ui
