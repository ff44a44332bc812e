#pragma once

#include "ui/wizard/users/live_access.h"

#include <QWidget>

class QPushButton;
class QTreeWidget;

namespace howdah::ui {

/// The project's users and owners with their sessions, and the buttons that edit them.
class UserTable final : public QWidget {
    Q_OBJECT

public:
    UserTable(Workspace &workspace, LiveAccess &live, QWidget *parent = nullptr);

Q_SIGNALS:
    void reviewRequested();

protected:
    void showEvent(QShowEvent *event) override;

private:
    [[nodiscard]] const DatabaseUser *selected() const;
    [[nodiscard]] bool canLogIn(const QString &login) const;
    [[nodiscard]] QStringList cellsOf(const DatabaseUser &user) const;
    void fill();
    void updateButtons();
    void edit(std::size_t index);
    void change(const QString &step, const DatabaseUser &user);
    void askToRotate(const DatabaseUser &user);
    void askToFinishRotation(const DatabaseUser &user);

    Workspace &workspace_;
    LiveAccess &live_;
    std::vector<DatabaseUser> rows_;
    QTreeWidget *table_;
    QPushButton *add_;
    QPushButton *edit_;
    QPushButton *remove_;
    QPushButton *rotate_;
    QPushButton *connect_;
};

} // namespace howdah::ui
