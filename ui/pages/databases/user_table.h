#pragma once

#include "ui/pages/databases/live_access.h"

#include <QWidget>

class QPushButton;
class QTreeWidget;

namespace howdah::ui {

/// The project's users and owners, the other roles of the cluster, their sessions, and the buttons that edit them.
class UserTable final : public QWidget {
    Q_OBJECT

public:
    UserTable(Workspace &workspace, LiveAccess &live, QWidget *parent = nullptr);

Q_SIGNALS:
    void applyRequested(int undoIndex); ///< see ApplyDialog::undoOnCancel()
    void adoptionRequested(const QString &login);

protected:
    void showEvent(QShowEvent *event) override;

private:
    [[nodiscard]] const DatabaseUser *selected() const;
    [[nodiscard]] std::size_t indexInProject(const QString &name) const; ///< their number, if it is no user there
    [[nodiscard]] bool canLogIn(const QString &login) const;
    [[nodiscard]] QStringList cellsOf(const DatabaseUser &user) const;
    [[nodiscard]] QList<QStringList> otherRoles() const;
    [[nodiscard]] bool isAdoptable() const;
    void fill();
    void updateButtons();
    void edit(std::size_t index);
    void applyEdit(const QString &step, const std::function<void(Project &)> &edit);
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
    QPushButton *adopt_;
};

} // namespace howdah::ui
